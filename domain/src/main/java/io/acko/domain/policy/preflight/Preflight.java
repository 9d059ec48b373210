package io.acko.domain.policy.preflight;

import io.acko.domain.aerospike.config.ConfigValidator;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.BreakerHalfOpenState;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonObject;
import io.acko.domain.manifest.AgentImage;
import io.acko.domain.manifest.DefaultSecurityContext;
import io.acko.domain.manifest.PreflightPodManifest;
import io.acko.domain.manifest.PreflightPods;
import io.acko.domain.manifest.SchedulingConstraints;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ConfigRejections;
import io.acko.domain.observation.InheritedLabels;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.observation.TemplateResolution;
import io.acko.domain.observation.UnwatchedResourceQuery;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.Computation;
import io.acko.domain.policy.ComputationCache;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.dynamicconfig.ConfigUpdate;
import io.acko.domain.state.topology.DesiredRevision;
import io.acko.domain.state.topology.PodSpecHash;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.state.topology.RemovedRacks;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A preflight: a short-lived pod that tests a new image, configuration or pod spec before any
 * StatefulSet gets it. Nothing about it is stored. While it runs, the pod shows the result.
 * Afterwards, the hashes on the StatefulSet show that the change needs no further test.
 *
 * <p>There may be no room for an extra pod, so the pod has several variants with different
 * resources, called sizes. The operator creates the first size that the API server admits. If the
 * full-size pod is admitted but cannot be scheduled, a small pod runs the test. The full-size pod
 * stays Pending, so that {@link PodPlacement} can read the scheduler's reason and an autoscaler can
 * add a node.
 *
 * @param rack the rack whose change is tested; the first one if several racks need the same
 *     preflight pod
 */
public record Preflight(ObservedCluster observed, Rack rack, PreflightPods sizes) {

  /** The start of the message of a failed preflight. */
  private static final String FAILED = "Preflight failed, change not applied: ";

  /** The admission errors after which a preflight pod of another size might still be admitted. */
  private static final Set<FailureReason> REFUSALS =
      Set.of(
          FailureReason.QUOTA_EXCEEDED,
          FailureReason.QUOTA_REQUIRES_RESOURCES,
          FailureReason.LIMIT_RANGE_VIOLATED,
          FailureReason.OBJECT_INVALID,
          FailureReason.POD_SECURITY_VIOLATED,
          FailureReason.WEBHOOK_DENIED,
          FailureReason.UNRECOGNIZED_REJECTION);

  /**
   * The age at which a preflight pod that found no room may be replaced: see {@link #podsToKeep}.
   */
  private static final Duration RETRY_AGE = Duration.ofMinutes(1);

  /** Returns the preflights that the spec needs, one per distinct pod. The spec must be valid. */
  public static List<Preflight> of(ObservedCluster observed, ComputationCache cache) {
    List<Preflight> all = ofUntested(observed, cache);
    return all.isEmpty() || hasNeverServed(observed) ? List.of() : all;
  }

  /**
   * Extends the query with the objects that determine the labels of a preflight pod. Nothing is
   * added unless a change is untested, or a {@link RestartPreflight} or an {@link AgentImageTrial}
   * is due.
   */
  public static UnwatchedResourceQuery addTo(
      UnwatchedResourceQuery query, ObservedCluster observed) {
    ClusterResource resource = observed.resource();
    boolean testsChange =
        resource.lifecycle().hasPreflight()
            && !resource.appliedSpec().equals(Optional.of(resource.spec()))
            && !(untestedRacks(observed).isEmpty() && RemovedRacks.of(observed).isEmpty());
    return testsChange
            || RestartPreflight.isDue(observed)
            || AgentImageTrial.dueImage(observed).isPresent()
        ? InheritedLabels.addTo(query, resource.spec())
        : query;
  }

  /**
   * Returns why the spec is applied although a preflight has not passed; empty if all preflights
   * have passed.
   */
  public static Optional<String> skipReason(ObservedCluster observed, ComputationCache cache) {
    List<Preflight> all = ofUntested(observed, cache);
    if (!all.isEmpty() && hasNeverServed(observed)) {
      return Optional.of("No server is running, and the cluster has never formed");
    }
    return all.stream().flatMap(one -> one.skipReason().stream()).findFirst();
  }

  /**
   * Returns whether the failure is an admission error that a preflight pod of another size might
   * avoid.
   */
  public static boolean isRefusal(Failure failure) {
    return REFUSALS.contains(failure.reason());
  }

  /**
   * If admission has refused the step's preflight pod, adds to the error how to skip the preflight.
   */
  public static StepOutcome withAdvice(WriteStep step, StepOutcome outcome) {
    if (!(step instanceof WriteStep.Apply
        && ObjectNames.isPreflightPod(step.target())
        && outcome instanceof StepOutcome.Failed(Failure failure)
        && isRefusal(failure))) {
      return outcome;
    }

    return new StepOutcome.Failed(new Failure.Inconclusive(failure.reason(), failure.message()));
  }

  private static List<Preflight> ofUntested(ObservedCluster observed, ComputationCache cache) {
    ClusterResource resource = observed.resource();
    if (!resource.lifecycle().hasPreflight()
        || resource.template() instanceof TemplateResolution.Unavailable) {
      return List.of();
    }
    RackTopology topology = RackTopology.of(observed);
    // A rack that was removed from the spec also gets the change while it has pods. The preflights
    // of the new racks test the change on behalf of the removed rack.
    boolean replacesRacks =
        RemovedRacks.of(observed).stream().anyMatch(rack -> isUntested(observed, topology, rack));
    Map<String, Preflight> byName = new LinkedHashMap<>();
    for (Rack rack : resource.spec().racks()) {
      if (topology.forRack(rack.id()).isPresent()
          ? isUntested(observed, topology, rack)
          : replacesRacks) {
        Preflight preflight = ofRack(observed, rack, cache);
        byName.putIfAbsent(preflight.sizes().fullSize().ref().name(), preflight);
      }
    }
    return List.copyOf(byName.values());
  }

  static Preflight ofRack(ObservedCluster observed, Rack rack, ComputationCache cache) {
    PreflightPods sizes =
        cache.get(
            new Computation.PreflightPod(
                observed.resource().withoutObservedState(),
                rack,
                DefaultSecurityContext.of(observed, rack),
                InheritedLabels.ofPreflight(observed),
                AgentImage.forNewTemplate(observed)));
    return new Preflight(observed, rack, sizes);
  }

  /**
   * Returns the existing racks whose pods the spec would restart with an untested revision. The
   * spec does not have to be valid.
   */
  static List<Rack> untestedRacks(ObservedCluster observed) {
    RackTopology topology = RackTopology.of(observed);
    List<Rack> racks =
        observed.spec().racks().stream()
            .filter(rack -> isUntested(observed, topology, rack))
            .toList();
    return racks.isEmpty() || hasNeverServed(observed) ? List.of() : racks;
  }

  /** Returns whether the spec would restart pods of the rack with a revision that never ran. */
  private static boolean isUntested(ObservedCluster observed, RackTopology topology, Rack rack) {
    // If a user has scaled the StatefulSet to zero, the operator restores its pods. They would all
    // start with the change at once, so the change still needs its test.
    Optional<ObservedObject> set =
        topology
            .forRack(rack.id())
            .filter(one -> one.replicas() > 0 || one.stableReplicas() > 0)
            .map(RackStatefulSet::object);
    if (set.isEmpty()) {
      return false;
    }
    if (restartsNoPod(observed, rack, set.get())) {
      return false;
    }
    // A revision that has run without the agent says nothing about the agent's image.
    if (KeptTemplate.awaitsAgent(observed, set.get())) {
      return true;
    }
    DesiredRevision next = DesiredRevision.of(observed.resource(), rack, set.get());
    return !wasApplied(observed.resource(), rack.id(), next)
        && observed.pods().stream()
            .noneMatch(pod -> pod.ready() && next.restartReason(pod).isEmpty());
  }

  /** Returns whether the spec differs from the rack's StatefulSet at most in dynamic settings. */
  static boolean restartsNoPod(ObservedCluster observed, Rack rack, ObservedObject set) {
    DesiredRevision current = DesiredRevision.of(set);
    DesiredRevision next = DesiredRevision.of(observed.resource(), rack, set);
    return next.hasPodSpecOf(current)
        && (next.configHash().equals(current.configHash()) || isDynamic(observed, rack));
  }

  private static boolean isDynamic(ObservedCluster observed, Rack rack) {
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
                    .map(rack -> ServerConfig.of(applied, rack).hash(resource.names())))
        .filter(revision.configHash()::equals)
        .isPresent();
  }

  /**
   * Returns whether the cluster has never formed and no server is ready, so that there is nothing
   * to protect. A cluster that has formed is tested in an outage too, because its pods may recover
   * with the spec that they have.
   */
  private static boolean hasNeverServed(ObservedCluster observed) {
    return !observed.resource().hasEverFormed()
        && observed.pods().stream().noneMatch(ObservedPod::isServerReady)
        && !listsMembersWithData(observed);
  }

  /** The ConfigMaps show that a cluster has formed, even if its status was lost. */
  private static boolean listsMembersWithData(ObservedCluster observed) {
    return RackTopology.of(observed).statefulSets().stream()
        .anyMatch(
            set -> observed.configMapEntry(set.id(), StartupFiles.MEMBERS_HAVE_DATA).isPresent());
  }

  /**
   * Returns the name of the preflight pod that decides the result. If no such pod exists yet,
   * returns the name of the pod to create next.
   */
  public String name() {
    return manifest().ref().name();
  }

  /** Returns the manifest of the pod that {@link #name} refers to. */
  Manifest manifest() {
    List<Manifest> created = created();
    return created.stream()
        .filter(one -> !lacksRoom(one))
        .findFirst()
        .or(() -> created.reversed().stream().findFirst())
        .or(this::nextPod)
        .orElse(sizes.fullSize());
  }

  /** Returns the manifests of the variants whose pods exist. */
  List<Manifest> created() {
    return sizes.inOrder().stream()
        .filter(one -> observed.preflight().pod(one.ref().name()).isPresent())
        .toList();
  }

  /**
   * Returns the preflight pod to create next, if any. If admission has refused the full-size pod
   * for another reason than a quota, that pod is returned anyway. The attempt to create the pod
   * then fails, and the operator reports the rejection as a failed write.
   */
  Optional<Manifest> nextPod() {
    Manifest fullSize = sizes.fullSize();
    List<Manifest> created = created();
    boolean needsSmallPod =
        sizes.startsAtFullSize() && created.equals(List.of(fullSize)) && lacksRoom(fullSize);
    if (!created.isEmpty() && !needsSmallPod) {
      return Optional.empty();
    }

    if (rejection(fullSize).isPresent() && quotaRejection(fullSize).isEmpty()) {
      return Optional.of(fullSize);
    }
    return sizes.inOrder().stream()
        .filter(one -> !created.contains(one) && rejection(one).isEmpty())
        .findFirst();
  }

  boolean hasPassed() {
    // Without room for the agent, the kubelet evicts the pod a moment after it has become ready.
    return pod().filter(pod -> pod.ready() && pod.containers().hasRoomForAgent()).isPresent()
        // Its machine may have the image from another pod. Only the test pod always pulls it.
        && !KeptTemplate.wouldLoseWorkingTemplate(observed, rack);
  }

  /** Returns why the pod cannot run in any size that the API server admits. */
  Optional<String> shortage() {
    if (nextPod().isPresent()) {
      return Optional.empty();
    }
    if (created().isEmpty()) {
      return sizes.inOrder().reversed().stream()
          .filter(one -> !one.equals(sizes.fullSize()))
          .flatMap(one -> quotaRejection(one).stream())
          .findFirst()
          .or(() -> quotaRejection(sizes.fullSize()));
    }
    return roomProblem(manifest())
        .map(
            problem ->
                problem.reason() == FailureReason.OOM_KILLED
                    ? problem.text()
                        + ", with the lower memory limit that a quota or a LimitRange admits"
                    : problem.text());
  }

  /**
   * Returns why the change proceeds although the preflight has not passed. There are two cases. In
   * the first, the preflight's server is ready, and the pod's problem may be unrelated to the
   * change. In the second, the preflight has no room or no clear result, and a broken database pod
   * need not wait for it: see {@link UntestedRepair}.
   */
  Optional<String> skipReason() {
    Optional<String> inconclusive = problem().filter(this::isInconclusive).map(Preflight::describe);
    if (inconclusive.isPresent() && pod().filter(ObservedPod::isServerReady).isPresent()) {
      return Optional.of("The preflight pod gave no result: " + inconclusive.get());
    }
    return inconclusive
        .map("gave no result: "::concat)
        .or(() -> shortage().map("has no room: "::concat))
        .flatMap(
            obstacle ->
                new UntestedRepair(observed, rack, sizes.fullSize())
                    .reason()
                    .map(why -> why + ", and the preflight pod " + obstacle));
  }

  /**
   * Returns the names of the preflight pods to keep. A pod that found no room is omitted after
   * {@link #RETRY_AGE} in two cases, so that it is deleted and a new pod is tried. Either the
   * kubelet has stopped it and will not retry, or admission may by now accept a smaller pod.
   */
  List<String> podsToKeep(Instant now) {
    if (isReported(now)) {
      return List.of();
    }
    boolean isDue =
        shortage().isPresent()
            && pod()
                .filter(pod -> !pod.awaitsNode() || couldAskForLess())
                .flatMap(ObservedPod::creationTime)
                .filter(time -> now.isAfter(time.plus(RETRY_AGE)))
                .isPresent();
    return created().stream()
        .map(one -> one.ref().name())
        .filter(name -> !(isDue && name.equals(name())))
        .toList();
  }

  private boolean couldAskForLess() {
    Manifest current = manifest();
    SchedulingConstraints pod = SchedulingConstraints.read(current.body().map("spec"));
    return !(sizes.startsAtFullSize() && current.equals(sizes.fullSize()))
        && pod.request("cpu").add(pod.request("memory")).signum() > 0;
  }

  /** Returns why the scheduler has found no Kubernetes node for the full-size pod. */
  Optional<String> schedulerRejection() {
    return pod(sizes.fullSize()).filter(ObservedPod::awaitsNode).flatMap(ObservedPod::problem);
  }

  /** Returns the Kubernetes node that the scheduler has chosen for the full-size pod. */
  Optional<String> node() {
    return pod(sizes.fullSize()).flatMap(ObservedPod::nodeName);
  }

  Optional<Failure> rejection(Manifest size) {
    return Optional.ofNullable(observed.preflight().rejections().get(size.ref().name()));
  }

  private Optional<String> quotaRejection(Manifest size) {
    return rejection(size)
        .filter(failure -> failure.reason() == FailureReason.QUOTA_EXCEEDED)
        .map(Failure::message);
  }

  private boolean lacksRoom(Manifest size) {
    return roomProblem(size).isPresent();
  }

  /** Returns a problem that only shows a lack of room. */
  private Optional<PodProblem> roomProblem(Manifest size) {
    return pod(size)
        .flatMap(
            pod ->
                pod.containers()
                    .problem()
                    .filter(
                        problem ->
                            pod.awaitsNode()
                                || problem.showsFullNode()
                                || (problem.reason() == FailureReason.OOM_KILLED
                                    && sizes.hasLowerLimits(size))));
  }

  /**
   * Returns whether the preflight pod's problem may be unrelated to the change. For example, an
   * unchanged sidecar may crash only because it needs the data, labels or ordinal of a database
   * pod.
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
        || (problem.container().equals(ObjectNames.AGENT_CONTAINER)
            && KeptTemplate.of(observed, rack).isPresent())
        || (problem.reason() == FailureReason.IMAGE_PULL_FAILED && lacksImageRewrite())
        || (problem.reason() != FailureReason.IMAGE_PULL_FAILED
            && PreflightPodManifest.lacksVolumes(resource, rack, problem));
  }

  /** Returns whether mutating admission added the container. It is not part of the change. */
  private boolean isInjected(String container) {
    JsonObject spec = sizes.fullSize().body().map("spec");
    return !container.isEmpty()
        && Stream.of("initContainers", "containers")
            .flatMap(list -> spec.list(list).maps().stream())
            .noneMatch(one -> one.has("name", container));
  }

  /**
   * Returns whether mutating admission rewrites the image registry in the StatefulSet, but has not
   * done so in the preflight pod. The preflight pod may then fail to pull an image that the
   * database pods could pull.
   */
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
        .map(this::failureOf);
  }

  private Failure failureOf(PodProblem problem) {
    boolean isUnproven =
        problem.reason() == FailureReason.REJECTED_BY_AEROSPIKE
            && !ConfigRejections.isProven(problem, pod().orElseThrow(), observed, rack);
    FailureReason reason = isUnproven ? FailureReason.CONTAINER_CRASHED : problem.reason();
    Failure failure =
        isInconclusive(problem)
            ? new Failure.Inconclusive(reason, FAILED + describe(problem))
            : new Failure.PodFailed(reason, FAILED + describe(problem));
    return switch (problem.cause()) {
      case OPEN_FILE_LIMIT_TOO_LOW -> tooManyFiles(failure);
      // Skipping the preflight is no way out, because a database pod would fail too.
      case NAME_NOT_RESOLVED, POD_REFUSED ->
          new Failure.Explained(failure, failure.message(), problem.cause().advice());
      default -> failure;
    };
  }

  /**
   * Names the setting that exceeds the limit of open files. The failure stays transient, because
   * that limit belongs to the Kubernetes node.
   */
  private Failure tooManyFiles(Failure failure) {
    ClusterSpec spec = observed.spec();
    int index = spec.racks().indexOf(rack);
    String setting = "service.proto-fd-max";
    String field = index < 0 ? setting : ConfigValidator.path(spec, index, setting);
    String value =
        ServerConfig.of(spec, rack)
            .document()
            .flatMap(config -> config.text("service", "proto-fd-max"))
            .orElse("at its default");
    return new Failure.Explained(
        failure,
        "%s is %s, which exceeds the container's limit of open files; lower it. %s"
            .formatted(field, value, failure.message()),
        Reason.OPEN_FILE_LIMIT_TOO_LOW.advice().or(failure.advice().lastResorts()));
  }

  /**
   * Returns whether the status has recorded the result, so that the next attempt needs a new pod. A
   * pod that waits for an image, a volume or a Secret is kept during the backoff, because the
   * kubelet retries.
   */
  private boolean isReported(Instant now) {
    return switch (observed.status().breaker().state()) {
      case BreakerOpenState _ -> true;
      case BreakerHalfOpenState _ -> false;
      case BreakerClosedState closed ->
          closed.nextAttempt().filter(now::isBefore).isPresent()
              && skipReason().isEmpty()
              && problem()
                  .filter(problem -> problem.reason() != FailureReason.IMAGE_PULL_FAILED)
                  .filter(problem -> !problem.namesMissingObject())
                  .isPresent();
    };
  }

  /**
   * Describes the problem without "CrashLoopBackOff", because a preflight container is never
   * restarted.
   */
  private static String describe(PodProblem problem) {
    return problem.state().equals(PodProblem.CRASH_LOOP) ? problem.detail() : problem.text();
  }

  private Optional<PodProblem> problemAt(Instant now) {
    return pod().flatMap(pod -> pod.problemAt(now)).filter(this::endsPreflight);
  }

  private Optional<PodProblem> problem() {
    return pod().flatMap(pod -> pod.containers().problem()).filter(this::endsPreflight);
  }

  /**
   * Returns whether the problem is the final result. A lack of room is never final. A problem that
   * may be unrelated to the change is not final while the server is still starting, because the
   * server may yet reject the configuration.
   */
  private boolean endsPreflight(PodProblem problem) {
    return !lacksRoom(manifest())
        && (!isInconclusive(problem)
            || pod().filter(pod -> pod.server() == ServerContainerState.RUNNING).isEmpty());
  }

  Optional<ObservedPod> pod() {
    return pod(manifest());
  }

  private Optional<ObservedPod> pod(Manifest size) {
    return observed.preflight().pod(size.ref().name()).filter(pod -> !pod.terminating());
  }
}
