package io.acko.domain.state.topology;

import io.acko.domain.observation.Leftovers;
import io.acko.domain.observation.NodeOutage;
import io.acko.domain.observation.ObjectLookup;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedEvent;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.observation.UnwatchedResourceQuery;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Uid;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Explains why pods do not run, naming the object and the cause.
 *
 * <p>Kubernetes reports some causes only in Events. They are read for one pod per StatefulSet, and
 * only while that pod is missing or has no IP address, so a running cluster causes no requests.
 */
public final class PendingPods {

  /** The StatefulSet controller reports these too, but they end without any action. */
  private static final Pattern TEMPORARY = Pattern.compile("is being deleted|already exists");

  /** Scheduler messages that refer to a PVC without naming it or the cause. */
  private static final Pattern UNBOUND = Pattern.compile("PersistentVolumeClaims|VolumeBinding");

  private static final String ERROR = " failed error: ";

  private final ObservedCluster observed;
  private final RackTopology topology;

  /** Why one pod does not run. */
  public record Cause(String pod, String text) {}

  public PendingPods(ObservedCluster observed) {
    this.observed = observed;
    this.topology = RackTopology.of(observed);
  }

  /** Returns the action that lets a failing pod start. */
  public static String remedy(ObservedPod pod) {
    return (pod.awaitsNode() ? "provide a Kubernetes node and volumes for " : "fix ") + pod.name();
  }

  /** Adds the pods and Events that can explain a wait. No watch reports their changes. */
  public UnwatchedResourceQuery addTo(UnwatchedResourceQuery query) {
    if (observed.resource().deleting()) {
      return query;
    }
    TreeSet<ObjectRef> objects = new TreeSet<>(query.objects());
    List<Uid> events = new ArrayList<>(query.eventsOf());
    for (RackStatefulSet set : topology.statefulSets()) {
      nextToCreate(set)
          .filter(_ -> set.isObserved())
          .ifPresent(
              name -> {
                objects.add(new ObjectRef(ObjectKind.POD, name));
                events.add(set.object().uid());
              });
      set.pods().stream()
          .flatMap(name -> observed.pod(name).stream())
          .flatMap(
              pod ->
                  pod.isCreating()
                      ? Stream.of(pod.uid())
                      : unboundPvc(set, pod).map(ObservedObject::uid).stream())
          .findFirst()
          .ifPresent(events::add);
    }
    return new UnwatchedResourceQuery(
        objects,
        query.listNodes(),
        query.volumes(),
        events,
        query.nodeAddresses(),
        query.healthOf());
  }

  /** Returns whether the cause of a wait may appear or change without a watch event. */
  public boolean needsPolling() {
    return !addTo(UnwatchedResourceQuery.NOTHING).isEmpty();
  }

  /** Returns the known causes. A pod that is starting normally has none. */
  public List<Cause> causes() {
    TreeMap<String, String> causes = new TreeMap<>();
    observed
        .pods()
        .forEach(
            pod -> pod.problem().ifPresent(text -> causes.put(pod.name(), withRemedy(pod, text))));
    observed.pods().forEach(pod -> unreadNode(pod).ifPresent(text -> causes.put(pod.name(), text)));
    for (RackStatefulSet set : topology.statefulSets()) {
      nextToCreate(set)
          .ifPresent(name -> notCreated(set, name).ifPresent(text -> causes.put(name, text)));
      set.pods().stream()
          .flatMap(name -> observed.pod(name).stream())
          .forEach(pod -> notStarted(set, pod).ifPresent(text -> causes.put(pod.name(), text)));
    }
    // Last, because the kubelet's and the scheduler's messages are outdated or less precise.
    String namespace = observed.resource().key().namespace();
    NodeOutage.of(observed).forEach(one -> causes.put(one.pod().name(), one.describe(namespace)));
    return causes.entrySet().stream().map(one -> new Cause(one.getKey(), one.getValue())).toList();
  }

  /** Names the node even if the operator may not read it. */
  private Optional<String> unreadNode(ObservedPod pod) {
    return pod.nodeName()
        .filter(_ -> pod.server() == ServerContainerState.UNKNOWN)
        .flatMap(
            node ->
                Optional.ofNullable(observed.kubernetes().unwatched().nodeHealth().get(node))
                    .flatMap(health -> health.unknownReason())
                    .map(
                        why ->
                            "Kubernetes node %s does not report on the pod, and the operator cannot read the Node (%s); check it with: kubectl describe node %s"
                                .formatted(node, why, node)));
  }

  private String withRemedy(ObservedPod pod, String problem) {
    return pod.server() == ServerContainerState.ABSENT
            && pod.awaitsNode()
            && !topology.isSurplus(pod.name())
        ? problem + "; " + remedy(pod)
        : problem;
  }

  /** Returns the pods that the API server has refused to create. */
  List<Cause> rejections() {
    return topology.statefulSets().stream()
        .flatMap(
            set ->
                nextToCreate(set)
                    .flatMap(name -> creationError(set, name).map(text -> new Cause(name, text)))
                    .stream())
        .filter(cause -> !TEMPORARY.matcher(cause.text()).find())
        .toList();
  }

  /** Returns each pod that is not ready, with the step that it has reached. */
  public List<String> progress() {
    return topology.statefulSets().stream()
        .flatMap(
            set ->
                set.pods().stream()
                    .filter(name -> observed.pod(name).filter(PendingPods::isReady).isEmpty())
                    .map(
                        name ->
                            name
                                + " "
                                + observed
                                    .pod(name)
                                    .map(pod -> step(set, pod))
                                    .orElseGet(() -> awaitedCreation(set, name))))
        .toList();
  }

  private String awaitedCreation(RackStatefulSet set, String name) {
    return nextToCreate(set).equals(Optional.of(name))
        ? "has not been created by StatefulSet " + set.name()
        : "is created after the pods before it";
  }

  private String step(RackStatefulSet set, ObservedPod pod) {
    String node = pod.nodeName().orElse("");
    if (pod.terminating()) {
      return pod.server() == ServerContainerState.UNKNOWN
          ? "is terminating on the unreachable Kubernetes node " + node
          : "is terminating";
    }
    if (pod.awaitsNode()) {
      return unboundPvc(set, pod)
          .map(pvc -> "waits for PVC " + pvc.ref().name())
          .orElse("is not scheduled");
    }
    return switch (pod.server()) {
      case ABSENT -> pod.awaitsAddresses() ? "waits for its access addresses" : initialization(pod);
      case ENDED -> "is restarting its server";
      case RUNNING -> "is starting its server or loading data";
      case JOINING -> "is joining the cluster or receiving data";
      case READY ->
          pod.waitsForGate()
              ? "is joining the cluster or receiving data"
              : "waits for a sidecar or a readiness gate";
      case UNKNOWN -> "is on the unreachable Kubernetes node " + node;
    };
  }

  /** The controller creates pods in order and stops at the first error. */
  private Optional<String> nextToCreate(RackStatefulSet set) {
    boolean ordered =
        set.object().body().text("spec", "podManagementPolicy").equals(Optional.of("OrderedReady"));
    return set.pods().stream()
        .filter(name -> observed.pod(name).filter(pod -> !ordered || isReady(pod)).isEmpty())
        .findFirst()
        .filter(name -> observed.pod(name).isEmpty());
  }

  private static boolean isReady(ObservedPod pod) {
    return pod.ready() && !pod.terminating();
  }

  private Optional<String> notCreated(RackStatefulSet set, String name) {
    return podWithSameName(name)
        .filter(pod -> !pod.owner().equals(Optional.of(set.object().uid())))
        .map(
            pod ->
                Leftovers.waitFor(observed.resource(), pod.ref(), pod.body())
                    .orElse(
                        "a pod of this name exists but does not belong to StatefulSet "
                            + set.name()
                            + "; if this lasts, check its owner and labels"))
        .or(() -> terminatingPvc(set, name))
        .or(() -> creationError(set, name));
  }

  private Optional<ObservedObject> podWithSameName(String pod) {
    return observed.kubernetes().unwatched().of(new ObjectRef(ObjectKind.POD, pod))
            instanceof ObjectLookup.Found(ObservedObject found)
        ? Optional.of(found)
        : Optional.empty();
  }

  /** A failure is outdated once the pod exists or a later attempt has succeeded. */
  private Optional<String> creationError(RackStatefulSet set, String name) {
    return ObservedEvent.latest(
            events(set.object().uid())
                .filter(event -> event.message().contains("Pod " + name + " in ")))
        .filter(event -> event.reason().equals("FailedCreate") && podWithSameName(name).isEmpty())
        .map(ObservedEvent::message)
        .map(
            text ->
                text.contains(ERROR) ? text.substring(text.indexOf(ERROR) + ERROR.length()) : text)
        .map(error -> "StatefulSet " + set.name() + " cannot create it: " + error);
  }

  private Optional<String> notStarted(RackStatefulSet set, ObservedPod pod) {
    if (!pod.awaitsNode()) {
      return kubeletWarning(pod);
    }
    boolean hasOtherCause = pod.problem().filter(text -> !UNBOUND.matcher(text).find()).isPresent();
    return terminatingPvc(set, pod.name())
        .or(
            () ->
                unboundPvc(set, pod)
                    .filter(_ -> !hasOtherCause)
                    .flatMap(pvc -> notBound(pod, pvc)));
  }

  /** Returns the last warning about a pod whose volumes or network are not set up yet. */
  Optional<String> kubeletWarning(ObservedPod pod) {
    return ObservedEvent.latest(
            events(pod.uid())
                .filter(event -> event.warning() && !event.reason().equals("FailedScheduling")))
        .filter(_ -> pod.isCreating() && pod.problem().isEmpty())
        .map(ObservedEvent::text);
  }

  /** Prefers a warning, because a provisioner records a normal Event before each attempt. */
  private Optional<String> notBound(ObservedPod pod, ObservedObject pvc) {
    String state =
        "PVC " + pvc.ref().name() + " is " + pvc.body().text("status", "phase").orElse("Pending");
    return ObservedEvent.latest(events(pvc.uid()).filter(ObservedEvent::warning))
        .or(() -> ObservedEvent.latest(events(pvc.uid())))
        .map(event -> state + ": " + event.text())
        .or(() -> pod.problem().map(_ -> state));
  }

  private Optional<String> terminatingPvc(RackStatefulSet set, String pod) {
    return pvcs(set, pod)
        .filter(ObservedObject::terminating)
        .findFirst()
        .map(
            pvc ->
                "PVC " + pvc.ref().name() + " is being deleted" + Leftovers.finalizers(pvc.body()));
  }

  private Optional<ObservedObject> unboundPvc(RackStatefulSet set, ObservedPod pod) {
    return pod.awaitsNode()
        ? pvcs(set, pod.name())
            .filter(pvc -> !pvc.body().text("status", "phase").equals(Optional.of("Bound")))
            .findFirst()
        : Optional.empty();
  }

  private Stream<ObservedObject> pvcs(RackStatefulSet set, String pod) {
    return set.pvcTemplateNames()
        .flatMap(volume -> observed.object(ObjectNames.pvc(volume, pod)).stream());
  }

  private Stream<ObservedEvent> events(Uid object) {
    return observed.kubernetes().unwatched().events().getOrDefault(object, List.of()).stream();
  }

  private String initialization(ObservedPod pod) {
    boolean mustReachMember =
        observed
            .object(observed.resource().names().configMap(pod.rack()))
            .flatMap(map -> map.body().text("data", StartupFiles.MEMBERS))
            .filter(members -> !members.contains(pod.name() + "."))
            .isPresent();
    return mustReachMember
        ? "is initializing, and must reach the heartbeat port of a member to start"
        : "is initializing";
  }
}
