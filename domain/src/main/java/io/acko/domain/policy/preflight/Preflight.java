package io.acko.domain.policy.preflight;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.BreakerHalfOpenState;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonObject;
import io.acko.domain.manifest.DefaultSecurityContext;
import io.acko.domain.manifest.PreflightPodManifest;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.TemplateResolution;
import io.acko.domain.plan.Manifest;
import io.acko.domain.policy.Computation;
import io.acko.domain.policy.ComputationCache;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.dynamicconfig.ConfigUpdate;
import io.acko.domain.state.topology.DesiredRevision;
import io.acko.domain.state.topology.PodSpecHash;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.state.topology.RemovedRacks;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The test of one revision that no StatefulSet has yet. It has no stored state: while it runs, the
 * pod shows the result, and afterwards the hashes of the StatefulSet show that it is done.
 *
 * @param rack the first rack that would get the revision
 */
public record Preflight(ObservedCluster observed, Rack rack, Manifest manifest) {

  /** The start of the message of a failed preflight. */
  private static final String FAILED = "Preflight failed, change not applied: ";

  /** Returns the preflights that the spec needs, one per distinct pod. The spec must be valid. */
  public static List<Preflight> of(ObservedCluster observed, ComputationCache cache) {
    ClusterResource resource = observed.resource();
    if (!resource.lifecycle().hasPreflight()
        || resource.template() instanceof TemplateResolution.Unavailable) {
      return List.of();
    }
    RackTopology topology = RackTopology.of(observed);
    // A removed rack gets the change too, and the racks that replace it test it.
    boolean replacesRacks =
        RemovedRacks.of(observed).stream().anyMatch(rack -> isUntested(observed, topology, rack));
    Map<String, Preflight> byName = new LinkedHashMap<>();
    for (Rack rack : resource.spec().racks()) {
      if (topology.forRack(rack.id()).isPresent()
          ? isUntested(observed, topology, rack)
          : replacesRacks) {
        Manifest pod =
            cache.get(
                new Computation.PreflightPod(
                    resource.withoutObservedState(),
                    rack,
                    DefaultSecurityContext.of(observed, rack)));
        byName.putIfAbsent(pod.ref().name(), new Preflight(observed, rack, pod));
      }
    }
    return byName.isEmpty() || isBroken(observed, topology)
        ? List.of()
        : List.copyOf(byName.values());
  }

  /** Returns the existing racks whose pods must be protected from the spec. It may be invalid. */
  static List<Rack> untestedRacks(ObservedCluster observed) {
    RackTopology topology = RackTopology.of(observed);
    List<Rack> racks =
        observed.spec().racks().stream()
            .filter(rack -> isUntested(observed, topology, rack))
            .toList();
    return racks.isEmpty() || isBroken(observed, topology) ? List.of() : racks;
  }

  /** Returns whether the spec would restart pods of the rack with a revision that never ran. */
  private static boolean isUntested(ObservedCluster observed, RackTopology topology, Rack rack) {
    Optional<ObservedObject> set =
        topology.forRack(rack.id()).filter(one -> one.replicas() > 0).map(RackStatefulSet::object);
    if (set.isEmpty()) {
      return false;
    }
    ClusterResource resource = observed.resource();
    DesiredRevision current = DesiredRevision.of(set.get());
    DesiredRevision next = DesiredRevision.of(resource, rack, set.get());
    if (next.hasPodSpecOf(current)
        && (next.configHash().equals(current.configHash()) || isDynamic(observed, rack))) {
      return false;
    }
    return !wasApplied(resource, rack.id(), next)
        && observed.pods().stream()
            .noneMatch(pod -> pod.ready() && next.restartReason(pod).isEmpty());
  }

  private static boolean isDynamic(ObservedCluster observed, Rack rack) {
    if (!ConfigUpdate.mayAvoidRestart(observed.spec())) {
      return false;
    }
    ClusterResource resource = observed.resource();
    List<ObservedPod> pods =
        observed.pods().stream().filter(pod -> pod.rack() == rack.id()).toList();
    Collection<ConfigUpdate> updates =
        ConfigUpdate.of(resource, resource.spec(), rack, pods).values();
    return !updates.isEmpty() && updates.stream().allMatch(ConfigUpdate::avoidsRestart);
  }

  private static boolean wasApplied(ClusterResource resource, int id, DesiredRevision revision) {
    return resource
        .appliedSpec()
        .flatMap(
            applied ->
                applied
                    .rack(id)
                    .filter(
                        rack -> PodSpecHash.digest(applied, rack).equals(revision.podSpecHash()))
                    .map(rack -> ServerConfig.of(applied, rack).hash()))
        .filter(revision.configHash()::equals)
        .isPresent();
  }

  /**
   * Returns whether no server runs and the StatefulSets have no revision that is known to work.
   * There is nothing to protect then, and the change may be the cure. A cluster that is only down
   * for a moment, such as a single pod during a drain, keeps its protection.
   */
  private static boolean isBroken(ObservedCluster observed, RackTopology topology) {
    ClusterResource resource = observed.resource();
    return observed.pods().stream().noneMatch(ObservedPod::isServerReady)
        && (!resource.hasEverFormed()
            || (observed.pods().stream().anyMatch(pod -> pod.problem().isPresent())
                && topology.statefulSets().stream()
                    .noneMatch(
                        set -> wasApplied(resource, set.id(), DesiredRevision.of(set.object())))));
  }

  /** Returns the name of the pod. */
  public String name() {
    return manifest.ref().name();
  }

  boolean needsPod() {
    return observed.preflight().pod(name()).isEmpty() && skipReason().isEmpty();
  }

  boolean hasPassed() {
    return pod().filter(ObservedPod::ready).isPresent();
  }

  /** Returns why the change proceeds untested, if the pod cannot give a result. */
  public Optional<String> skipReason() {
    if (observed.preflight().pod(name()).isEmpty()) {
      return observed.preflight().quotaRejection();
    }
    return problem()
        .filter(problem -> lacksRoom(problem) || isInconclusive(problem))
        .map(Preflight::describe);
  }

  /** Returns why the scheduler has found no Kubernetes node for the pod. */
  Optional<String> schedulerRejection() {
    return pod().filter(ObservedPod::awaitsNode).flatMap(ObservedPod::problem);
  }

  /** Returns the Kubernetes node that the scheduler has chosen. */
  Optional<String> node() {
    return pod().flatMap(ObservedPod::nodeName);
  }

  /** The kubelet rejects a pod with a reason such as {@code OutOfmemory} if its node is full. */
  private boolean lacksRoom(PodProblem problem) {
    return pod().filter(ObservedPod::awaitsNode).isPresent() || problem.text().startsWith("OutOf");
  }

  /**
   * Returns whether the problem may not be caused by the change. A container that the database pods
   * already run may need their data, labels or ordinal.
   */
  private boolean isInconclusive(PodProblem problem) {
    ClusterResource resource = observed.resource();
    Optional<JsonObject> container = userContainer(resource.spec(), problem.container());
    boolean isUnchanged =
        container.isPresent()
            && container.equals(
                resource.appliedSpec().flatMap(spec -> userContainer(spec, problem.container())));
    return (isUnchanged && problem.reason() == FailureReason.CONTAINER_CRASHED)
        || isInjected(problem.container())
        || (problem.reason() == FailureReason.IMAGE_PULL_FAILED && lacksImageRewrite())
        || (problem.reason() != FailureReason.IMAGE_PULL_FAILED
            && PreflightPodManifest.lacksVolumes(resource, rack, problem));
  }

  /** Returns whether mutating admission added the container. It is not part of the change. */
  private boolean isInjected(String container) {
    JsonObject spec = manifest.body().map("spec");
    return !container.isEmpty()
        && Stream.of("initContainers", "containers")
            .flatMap(list -> spec.list(list).maps().stream())
            .noneMatch(one -> one.has("name", container));
  }

  /** Returns whether admission moves the StatefulSet to another registry, but not this pod. */
  private boolean lacksImageRewrite() {
    ClusterResource resource = observed.resource();
    Optional<ClusterResource> applied = resource.status().appliedSpec().map(resource::withSpec);
    return pod().filter(pod -> pod.revision().image().equals(resource.spec().image())).isPresent()
        && applied.isPresent()
        && RackTopology.of(observed).statefulSets().stream()
            .filter(set -> set.hasTemplateOf(applied.get()))
            .map(set -> DesiredRevision.of(set.object()).image())
            .anyMatch(image -> !image.startsWith(applied.get().spec().image()));
  }

  private static Optional<JsonObject> userContainer(ClusterSpec spec, String name) {
    return Stream.concat(spec.pod().initContainers().stream(), spec.pod().sidecars().stream())
        .filter(container -> container.has("name", name))
        .findFirst();
  }

  /** Returns the failure of the pod, unless an earlier reconcile has already recorded it. */
  Optional<Failure> failure(Instant now) {
    return problemAt(now)
        .filter(_ -> skipReason().isEmpty() && !isReported(now))
        .map(problem -> new Failure.PodFailed(problem.reason(), FAILED + describe(problem)));
  }

  /**
   * Returns whether the status has recorded the result, so that the next attempt needs a new pod. A
   * pod that waits for an image or a volume is kept during the backoff, because the kubelet
   * retries.
   */
  boolean isReported(Instant now) {
    return switch (observed.status().breaker().state()) {
      case BreakerOpenState _ -> true;
      case BreakerHalfOpenState _ -> false;
      case BreakerClosedState closed ->
          closed.nextAttempt().filter(now::isBefore).isPresent()
              && skipReason().isEmpty()
              && problem()
                  .filter(problem -> problem.reason() != FailureReason.IMAGE_PULL_FAILED)
                  .isPresent();
    };
  }

  /** A preflight container is never restarted. */
  private static String describe(PodProblem problem) {
    return problem.text().replaceFirst("^CrashLoopBackOff: ", "");
  }

  private Optional<PodProblem> problemAt(Instant now) {
    return pod().flatMap(pod -> pod.problemAt(now)).filter(this::endsPreflight);
  }

  private Optional<PodProblem> problem() {
    return pod().flatMap(pod -> pod.containers().problem()).filter(this::endsPreflight);
  }

  /** A server that is still starting may yet reject the configuration. */
  private boolean endsPreflight(PodProblem problem) {
    return !isInconclusive(problem)
        || pod().filter(pod -> pod.server() == ServerContainerState.RUNNING).isEmpty();
  }

  private Optional<ObservedPod> pod() {
    return observed.preflight().pod(name()).filter(pod -> !pod.terminating());
  }
}
