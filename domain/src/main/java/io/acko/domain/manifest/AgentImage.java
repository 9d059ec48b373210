package io.acko.domain.manifest;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.InheritedLabels;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.Manifest;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses the image from which new database pods copy their agent; see {@link AgentRuntime}.
 *
 * <p>A new cluster takes the operator's image. An existing cluster keeps what it has until a test
 * pod has started a server with that image in its Kubernetes namespace. Otherwise the next drain
 * could end in {@code ImagePullBackOff}.
 */
public final class AgentImage {
  /** Stands for the image in a pod template that is only inspected, and never written. */
  public static final String UNKNOWN = "acko";

  private static final String ANNOTATION = PersistedKey.AGENT_IMAGE.key();

  private AgentImage() {}

  /** Returns the image that is known to work for this cluster, or that a new cluster takes. */
  public static Optional<String> of(ObservedCluster observed) {
    return offered(observed)
        .filter(image -> needsNoTest(observed, image) || hasPassedTest(observed, image))
        .or(() -> recorded(observed));
  }

  /** Returns the image for a pod template that must be built now, even if none has been tested. */
  public static String forNewTemplate(ObservedCluster observed) {
    return of(observed).or(() -> offered(observed)).orElse(UNKNOWN);
  }

  /** Returns the operator's image if the pod templates cannot have it yet. */
  public static Optional<String> untested(ObservedCluster observed) {
    return offered(observed).filter(image -> !needsNoTest(observed, image));
  }

  /** Returns the test pod in each of its sizes, smallest first. The spec must be valid. */
  public static List<Manifest> testPods(ObservedCluster observed, String image) {
    Rack rack = observed.spec().racks().getFirst();
    return PreflightPodManifest.ofAgent(
        observed.resource().withoutObservedState(),
        rack,
        DefaultSecurityContext.of(observed, rack),
        InheritedLabels.ofPreflight(observed),
        image);
  }

  /** Returns the annotations with which a StatefulSet and its ConfigMap record {@link #of}. */
  public static JsonObject annotations(ObservedCluster observed) {
    return JsonObject.build().putText(ANNOTATION, of(observed)).build();
  }

  private static Optional<String> offered(ObservedCluster observed) {
    return observed.kubernetes().operatorImage();
  }

  private static boolean needsNoTest(ObservedCluster observed, String image) {
    boolean isNew =
        !observed.resource().hasEverFormed()
            && observed.pods().stream().noneMatch(ObservedPod::isServerStarted)
            && (recorded(observed).isPresent() || records(observed).findAny().isEmpty());
    return isNew
        || ofKind(observed, ObjectKind.STATEFUL_SET)
            .anyMatch(set -> set.annotation(ANNOTATION).equals(Optional.of(image)));
  }

  private static boolean hasPassedTest(ObservedCluster observed, String image) {
    return observed.preflight().pods().stream()
        .filter(pod -> pod.containers().hasRoomForAgent())
        .filter(pod -> pod.ready() || lacksOnlyVolumes(observed, pod))
        .anyMatch(pod -> pod.name().startsWith(testPodPrefix(observed.names(), image)));
  }

  /** Such a pod has run the agent, because it has got as far as the containers with the volumes. */
  private static boolean lacksOnlyVolumes(ObservedCluster observed, ObservedPod pod) {
    Rack rack = observed.spec().racks().getFirst();
    return pod.containers()
        .problem()
        .filter(problem -> PreflightPodManifest.lacksVolumes(observed.resource(), rack, problem))
        .isPresent();
  }

  /** The name of a test pod shows its image, whatever else the spec has given that pod. */
  static String testDigest(String image, String digestOfPod) {
    return JsonDigest.of(JsonValue.of(image)).substring(0, 10) + digestOfPod.substring(0, 6);
  }

  private static String testPodPrefix(ObjectNames names, String image) {
    String name = names.preflightPod(testDigest(image, "000000")).name();
    return name.substring(0, name.length() - 6);
  }

  private static Optional<String> recorded(ObservedCluster observed) {
    return records(observed).flatMap(object -> object.annotation(ANNOTATION).stream()).findFirst();
  }

  /** If the StatefulSets were deleted, the ConfigMaps show what they had. */
  private static Stream<ObservedObject> records(ObservedCluster observed) {
    boolean hasSets = ofKind(observed, ObjectKind.STATEFUL_SET).findAny().isPresent();
    return ofKind(observed, hasSets ? ObjectKind.STATEFUL_SET : ObjectKind.CONFIG_MAP);
  }

  private static Stream<ObservedObject> ofKind(ObservedCluster observed, ObjectKind kind) {
    return observed.objects().values().stream().filter(object -> object.ref().kind() == kind);
  }
}
