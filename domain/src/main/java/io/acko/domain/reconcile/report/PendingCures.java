package io.acko.domain.reconcile.report;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.capacity.NodeMemory;
import io.acko.domain.disruption.facts.StalledMigrations;
import io.acko.domain.failure.Advice;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.RequestLimit;
import io.acko.domain.observation.SchedulingRoom;
import io.acko.domain.observation.ServiceFault;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.storage.OversizedStorage;
import io.acko.domain.state.topology.PodFailures;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.Category;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Gives the advice that replaces the advice to edit the spec once the user has made that edit. The
 * problem lasts until the edit has reached the servers, and the user must not think that another
 * edit is needed.
 */
final class PendingCures {
  private static final String IN_SPEC = "the spec already has a change for this, but ";

  private static final String STALLED =
      IN_SPEC + "the migrations make no progress, because a node has no free block; ";

  /** How long a change may wait before the advice names what it waits for. */
  private static final Duration NO_PROGRESS = Duration.ofMinutes(1);

  private static final Set<Category> STOPPING_CATEGORIES =
      Set.of(Category.BREAKER_OPEN, Category.BLOCKED, Category.RETRYING, Category.DYNAMIC_CONFIG);

  private static final Set<Reason> STOPPING_REASONS =
      Set.of(
          Reason.DISRUPTION_OVERDUE,
          Reason.VOLUME_EXPANSION_FAILED,
          Reason.PDB_DENIED,
          Reason.CLUSTER_NOT_FORMING,
          Reason.CLUSTER_INCOMPLETE,
          Reason.FOREIGN_NODE);

  private PendingCures() {}

  /**
   * Returns the advice for the problems of running servers whose edit {@link #isInSpec}. It says
   * that the edit is being applied, or what holds it up.
   *
   * @param others the other problems of the cluster
   */
  static Advice ofServers(StatusInput input, List<Problem> others) {
    if (input.observed().spec().paused()) {
      return resume(input.observed()).after(IN_SPEC);
    }
    return others.stream()
        .filter(problem -> holdsUpChange(input, problem))
        .min(Problem.BY_URGENCY)
        .map(obstacle -> heldUpBy(obstacle).after(IN_SPEC))
        .orElseGet(
            () ->
                StalledMigrations.needRoomWithoutRestart(input.facts().ofCurrentSpec())
                    ? addPod(input.observed())
                    : lastingWait(input, others).orElse(Advice.AWAIT_CHANGE));
  }

  /**
   * Says what the change waits for and how to end that, once it has made no progress for {@link
   * #NO_PROGRESS}. A pod that is being restarted is progress, because its server can take long to
   * load its records.
   */
  private static Optional<Advice> lastingWait(StatusInput input, List<Problem> others) {
    Instant limit = input.now().minus(NO_PROGRESS);
    boolean isLasting =
        input.operatorState().journal().started().isEmpty()
            && input
                .before()
                .trueCondition(ConditionType.DISRUPTION_BLOCKED)
                .filter(wait -> !wait.lastTransitionTime().isAfter(limit))
                .isPresent()
            && input.before().migration().stream()
                .noneMatch(one -> one.lastChecked().isAfter(limit));
    return others.stream()
        .filter(problem -> isLasting && problem.is(Category.WAITING))
        .filter(problem -> input.before().problems().stream().anyMatch(problem::isSameAs))
        .findFirst()
        .map(
            wait ->
                wait.advice()
                    .withLastResorts(List.of())
                    .after(IN_SPEC + "it makes no progress. " + wait.message() + "; "));
  }

  /**
   * Returns the advice for pods that fail with an earlier spec; empty if the spec has no edit for
   * that failure.
   */
  static Optional<Advice> ofPod(
      Reason failure, List<String> pods, ObservedCluster observed, StatusInput input) {
    if (failure == Reason.CONTAINER_CRASHED && nowFitsDataLimit(pods, input)) {
      return Optional.of(
          Advice.of(
              IN_SPEC
                  + "the server has not started with it yet; wait for the kubelet's next attempt, which can take five minutes"));
    }
    // The user's latest spec, which the operator may not have accepted.
    ClusterSpec requested = input.observed().spec();
    boolean isEdited =
        pods.stream()
            .flatMap(name -> observed.pod(name).stream())
            .anyMatch(
                pod ->
                    isEdited(failure, pod, observed, requested)
                        && !PodFailures.hasRevision(pod, requested, observed.names()));
    if (!isEdited) {
      return Optional.empty();
    }
    return Optional.of(
        ofHalt(input, IN_SPEC)
            .orElse(
                Advice.of(
                    IN_SPEC
                        + "the pod does not have it yet; wait for the pod's replacement, unless another problem holds it up")));
  }

  /**
   * Returns what makes the operator apply the spec again, if a pause, the circuit breaker or a
   * blocked change has stopped it. Waiting for the operator is then in vain.
   */
  static Optional<Advice> ofHalt(StatusInput input, String introduction) {
    if (input.observed().spec().paused()) {
      return Optional.of(resume(input.observed()).after(introduction));
    }
    return ChangeProblems.failure(input)
        .filter(failure -> failure.is(Category.BREAKER_OPEN))
        .or(() -> input.firstWait().filter(wait -> wait.is(Category.BLOCKED)))
        .map(obstacle -> heldUpBy(obstacle).after(introduction));
  }

  /** The last resorts stay with the obstacle, because only its message names what they lose. */
  private static Advice heldUpBy(Problem obstacle) {
    return obstacle
        .advice()
        .withLastResorts(List.of())
        .after(obstacle.reason().text() + " holds it up; for that problem, ");
  }

  /** Returns whether the ConfigMaps have an edit that ends the pods' {@link OversizedStorage}. */
  private static boolean nowFitsDataLimit(List<String> pods, StatusInput input) {
    ObservedCluster observed = input.inEffect();
    return observed.status().appliedSpec().stream()
            .map(applied -> observed.withResource(observed.resource().withSpec(applied)))
            .anyMatch(before -> !OversizedStorage.withSpec(before).among(pods).pods().isEmpty())
        && OversizedStorage.now(observed).among(pods).pods().isEmpty();
  }

  private static boolean isEdited(
      Reason failure, ObservedPod pod, ObservedCluster observed, ClusterSpec requested) {
    // The pod is compared with the spec that it was created from, if the status still has that
    // spec.
    ClusterSpec earlier =
        observed
            .status()
            .lastValidSpec()
            .map(observed.spec()::version)
            .filter(spec -> PodFailures.hasRevision(pod, spec, observed.names()))
            .or(observed.resource()::appliedSpec)
            .orElse(requested);
    boolean addsMemory = isRaised(NodeMemory.limitIn(earlier), NodeMemory.limitIn(requested));
    boolean editsConfig = !earlier.aerospikeConfig().equals(requested.aerospikeConfig());
    return switch (failure) {
      case OOM_KILLED -> addsMemory;
      case INDEX_EXCEEDS_MEMORY -> addsMemory || editsConfig;
      case OPEN_FILE_LIMIT_TOO_LOW, NAME_NOT_RESOLVED, REJECTED_BY_AEROSPIKE -> editsConfig;
      case IMAGE_PULL_FAILED -> !pod.revision().image().equals(requested.image());
      case RESTART_FAILED -> true;
      default -> false;
    };
  }

  private static Advice addPod(ObservedCluster observed) {
    int size = observed.spec().size();
    int missing = observed.schedulingRoom().missingNodes(size, size + 1);
    return Advice.of(STALLED + SchedulingRoom.afterProviding(missing, "add a pod"));
  }

  private static Advice resume(ObservedCluster observed) {
    ClusterKey key = observed.resource().key();
    return Advice.of(
        "the cluster is paused; resume it",
        "acko resume %s -n %s".formatted(key.name(), key.namespace()));
  }

  private static boolean holdsUpChange(StatusInput input, Problem problem) {
    if (problem.needsPerson()) {
      return problem.concernsPod()
          || STOPPING_CATEGORIES.contains(problem.reason().category())
          || STOPPING_REASONS.contains(problem.reason());
    }
    // Any restart has short waits. Only those that may last are named.
    return input.firstWait().filter(problem::isSameAs).isPresent()
        && problem.is(Category.EXPECTED_WAIT);
  }

  /** Returns whether the spec has an edit that ends this problem of the running servers. */
  static boolean isInSpec(ObservedCluster observed, Problem problem) {
    if (problem.lacksRoom()) {
      return RoomAdvice.isInSpec(observed, problem);
    }
    if (problem.reason() == Reason.DATA_LIMIT_EXCEEDED) {
      return OversizedStorage.withSpec(observed).pods().keySet().stream()
          .allMatch(pod -> RackTopology.of(observed).isSurplus(pod));
    }
    List<ServiceFault> faults =
        observed.aerospike().service().faults().stream()
            .filter(
                fault ->
                    fault.reason() == problem.reason()
                        && fault.namespace().equals(problem.subject()))
            .toList();
    return !faults.isEmpty() && faults.stream().allMatch(fault -> isInSpec(observed, fault));
  }

  /** Returns whether the spec relaxes a parameter with which the server refuses requests. */
  private static boolean isInSpec(ObservedCluster observed, ServiceFault fault) {
    AerospikeNodeInfo node = observed.aerospike().service().readings().get(fault.pod());
    Optional<Rack> rack =
        observed.pod(fault.pod()).flatMap(pod -> observed.spec().rack(pod.rack()));
    if (node == null || rack.isEmpty()) {
      return false;
    }
    return RequestLimit.of(fault.reason(), fault.namespace()).stream()
        .anyMatch(
            limit ->
                limit.isRelaxedBy(
                    ServerConfig.of(observed.spec(), rack.get())
                        .withoutSeeds(observed.names(), observed.spec()),
                    node.service().config()));
  }

  /** Compares two limits, of which 0 means no limit. */
  private static boolean isRaised(double from, double to) {
    return from > 0 && (to == 0 || to > from);
  }
}
