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
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.Volume;
import io.acko.domain.spec.VolumeSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses the image from which new database pods copy their agent; see {@link AgentRuntime}.
 * Without an image, they run the scripts.
 *
 * <p>A new cluster takes the operator's image. An existing cluster keeps what it has until a test
 * pod has started a server with that image in its Kubernetes namespace. Otherwise the next drain
 * could end in {@code ImagePullBackOff}.
 */
public final class AgentImage {
  private static final String ANNOTATION = PersistedKey.AGENT_IMAGE.key();

  private AgentImage() {}

  /** Returns the image for the pod templates of all racks. */
  public static Optional<String> of(ObservedCluster observed) {
    return offered(observed)
        .filter(image -> needsNoTest(observed, image) || hasPassedTest(observed, image))
        .or(() -> recorded(observed).filter(_ -> hasRoomForCopy(observed)));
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

  /**
   * Returns the annotations with which a StatefulSet, its pods and its ConfigMap record an image.
   */
  public static JsonObject annotations(Optional<String> image) {
    return JsonObject.build().putText(ANNOTATION, image).build();
  }

  private static Optional<String> offered(ObservedCluster observed) {
    return observed.kubernetes().operatorImage().filter(_ -> hasRoomForCopy(observed));
  }

  /** Only the pods show the limit that a LimitRange has added. */
  private static boolean hasRoomForCopy(ObservedCluster observed) {
    return observed.pods().stream().allMatch(pod -> pod.containers().hasRoomForAgent())
        && observed.spec().racks().stream().allMatch(rack -> hasRoomForCopy(observed, rack));
  }

  private static boolean hasRoomForCopy(ObservedCluster observed, Rack rack) {
    ClusterSpec spec = observed.spec();
    List<JsonObject> resources =
        Stream.concat(
                Stream.of(
                    ServerResources.of(observed.names(), spec, rack),
                    spec.monitoring().resources()),
                Stream.concat(spec.pod().sidecars().stream(), spec.pod().initContainers().stream())
                    .map(container -> container.map("resources")))
            .toList();
    // The user has chosen the limit for the content of such a volume.
    boolean isLimitTaken =
        AgentRuntime.storageLimits(resources.stream()).findAny().isPresent()
            && spec.storageOf(rack).volumes().stream().anyMatch(AgentImage::isEmptyDir);
    return !isLimitTaken && AgentRuntime.fitsIn(resources.stream());
  }

  private static boolean isEmptyDir(Volume volume) {
    return volume.source() instanceof VolumeSource.PassedThrough source
        && source.field().equals("emptyDir");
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
