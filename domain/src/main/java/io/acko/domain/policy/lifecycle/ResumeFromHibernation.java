package io.acko.domain.policy.lifecycle;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.MinClusterSize;
import io.acko.domain.failure.LastResort;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.StartFailures;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.state.topology.HibernationProgress;
import io.acko.domain.state.topology.PendingPods;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.status.HibernationState;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tracks a cluster whose pods start again after hibernation, until all its Aerospike nodes form one
 * stable cluster. If a pod cannot return, the user can allow data loss to resume without it.
 */
record ResumeFromHibernation(ReconcileContext context, HibernationState hibernation) {
  /**
   * How long the resume waits for a starting pod that reports no problem, even if the user has
   * allowed data loss.
   */
  private static final Duration STARTING = Duration.ofMinutes(10);

  private static final Duration RECHECK = Duration.ofMinutes(1);

  /** The pod failures that the user can fix during a resume without losing the pod's records. */
  private static final Set<Reason> CURABLE =
      Set.of(
          Reason.OPEN_FILE_LIMIT_TOO_LOW,
          Reason.NAME_NOT_RESOLVED,
          Reason.INDEX_EXCEEDS_MEMORY,
          Reason.OOM_KILLED,
          Reason.VOLUME_OUT_OF_SPACE,
          Reason.VOLUME_NOT_WRITABLE,
          Reason.METADATA_DAMAGED,
          Reason.DATA_FILE_IN_USE,
          Reason.IMAGE_PULL_FAILED);

  PolicyResult evaluate() {
    List<String> missing = HibernationProgress.missing(context.observed(), hibernation);
    boolean back =
        context.topology().statefulSets().stream().allMatch(ResumeFromHibernation::isScaledUp);
    return back
            && (hibernation.memberPods().isEmpty() || isStable(missing) || mayGoWithout(missing))
        ? done()
        : waiting(missing);
  }

  private boolean isStable(List<String> missing) {
    return missing.isEmpty() && context.isStable();
  }

  private boolean mayGoWithout(List<String> missing) {
    List<String> awaited = HibernationProgress.awaited(context.observed(), hibernation);
    boolean isAboutToForm = awaited.isEmpty() && !missing.isEmpty();
    return !isAboutToForm && mayLose() && awaited.stream().noneMatch(this::isStarting);
  }

  private boolean mayLose() {
    return context.safety().acceptsInAllNamespaces(Loss.onlyOn(givenUp()));
  }

  /**
   * Returns the pods whose records a resume would give up. A pod that is still starting keeps its
   * records.
   */
  private List<String> givenUp() {
    return HibernationProgress.awaited(context.observed(), hibernation).stream()
        .filter(pod -> !isStarting(pod))
        .toList();
  }

  private boolean isStarting(String name) {
    return context
        .observed()
        .pod(name)
        .map(pod -> !pod.terminating() && !pod.isFailing() && isNew(pod))
        .orElseGet(() -> isAboutToBeCreated(name));
  }

  private boolean isNew(ObservedPod pod) {
    return pod.readiness()
        .notReadySince()
        .filter(since -> !since.plus(STARTING).isAfter(context.now()))
        .isEmpty();
  }

  private boolean isAboutToBeCreated(String name) {
    return context.topology().forPod(name).filter(set -> !set.isObserved()).isPresent();
  }

  private static boolean isScaledUp(RackStatefulSet set) {
    return set.replicas() >= set.retainedReplicas();
  }

  /**
   * Describes the wait once all members are back, with advice for a pod that cannot be scheduled.
   * Such a pod keeps the cluster from becoming stable, even if it was not a member before the
   * hibernation.
   */
  private Obstacle unstable() {
    String message = "All members are back, waiting for the cluster to become stable";
    return context.observed().pods().stream()
        .filter(pod -> pod.awaitsNode() && pod.isFailing())
        .findFirst()
        .map(
            pod ->
                Obstacle.of(
                    message + "; " + PendingPods.remedy(pod),
                    PendingPods.offerToIgnore(pod.name())))
        .orElse(Obstacle.of(message));
  }

  private PolicyResult waiting(List<String> missing) {
    Obstacle what =
        missing.isEmpty()
            ? unstable()
            : remedy(missing)
                .after(
                    "The cluster accepts clients only after all pods are back. Waiting for: "
                        + missing.stream().map(this::describe).collect(Collectors.joining(", ")));
    return mayLose()
        ? PolicyResult.waitFor(Reason.RESUMING, what, RECHECK)
        : PolicyResult.waitFor(Reason.RESUMING, what);
  }

  private Obstacle remedy(List<String> missing) {
    List<ObservedPod> failing =
        missing.stream()
            .flatMap(name -> context.observed().pod(name).stream())
            .filter(ObservedPod::isFailing)
            .toList();
    if (failing.isEmpty()) {
      return Obstacle.of("");
    }
    String repair = "; " + PendingPods.remedy(failing.getFirst());
    if (mayLose()) {
      return Obstacle.of(
          repair
              + "; the cluster resumes without %s once the other pods have started"
                  .formatted(String.join(", ", givenUp())));
    }
    DataLossOverride override = DataLossOverride.of(context.resource());
    // To allow data loss, the user needs a change ID that only this message shows. If the
    // annotation already has a value, the user is trying to allow the loss, so the message always
    // includes the ID.
    if (override.value().isEmpty() && !mayNeedDataLoss(missing)) {
      return Obstacle.of(repair);
    }
    LastResort consent =
        override.offer(ServerConfig.namespaceNames(context.spec()), Loss.onlyOn(givenUp()));
    String cost =
        "the cluster resumes without the records of "
            + String.join(", ", givenUp())
            + MinClusterSize.outageWithout(context.safety(), givenUp());
    return Obstacle.of(repair, new LastResort(consent.step(), consent.command(), cost));
  }

  /**
   * Returns whether the status should propose to resume without the failing pods. Such a resume
   * gives up the records of all failing pods. It is not proposed in two cases:
   *
   * <ul>
   *   <li>The user can fix one of the failing pods.
   *   <li>The cluster has several members and all of them fail, so they probably share one cause.
   *       This case does not apply if they all have damaged storage.
   * </ul>
   */
  private boolean mayNeedDataLoss(List<String> missing) {
    // A crash still counts while the kubelet restarts the container, so that the message does not
    // keep changing.
    List<Reason> causes =
        missing.stream()
            .flatMap(name -> context.observed().pod(name).stream())
            .filter(pod -> !PendingPods.isCured(context.observed(), pod))
            .flatMap(pod -> pod.containers().problem().stream())
            .map(PodProblem::cause)
            .toList();
    if (causes.stream().anyMatch(CURABLE::contains)) {
      return false;
    }
    int members = hibernation.memberPods().size();
    return members == 1
        || causes.size() < members
        || causes.stream().allMatch(StartFailures::includes);
  }

  private String describe(String name) {
    return context
        .observed()
        .pod(name)
        .filter(pod -> !PendingPods.isCured(context.observed(), pod))
        .flatMap(ObservedPod::problem)
        .map(problem -> name + " (" + problem + ")")
        .orElse(name);
  }

  /**
   * Ends the resume. Until now min-cluster-size required all members, so it is lowered on the ready
   * servers. {@code MinClusterSizePolicy} takes over afterwards, and corrects the value on the
   * other servers. If too few servers are ready, it corrects all of them.
   */
  private PolicyResult done() {
    List<AerospikeEndpoint> servers = context.observed().servers();
    int size = MinClusterSize.outsideHibernation(context.safety()).size();
    List<WriteStep> steps =
        hibernation.memberPods().size() > 1 && servers.size() >= size
            ? List.of(setMinClusterSize(context, servers, size))
            : List.of();
    PersistedOperatorState resumed = context.operatorState().withHibernation(Optional.empty());
    return new PolicyResult.Apply(
        steps, Optional.of(context.operatorState()), Optional.of(resumed));
  }

  /** Returns the step that sets min-cluster-size on running nodes. */
  static WriteStep setMinClusterSize(
      ReconcileContext reconcileContext, List<AerospikeEndpoint> servers, int minClusterSize) {

    return new WriteStep.SendInfoCommands(
        reconcileContext.names().self(),
        servers,
        List.of(AdminCommand.setMinClusterSize(minClusterSize)));
  }
}
