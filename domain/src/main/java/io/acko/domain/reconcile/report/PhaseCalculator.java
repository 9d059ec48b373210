package io.acko.domain.reconcile.report;

import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.BreakerHalfOpenState;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.disruption.facts.ForeignNodes;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.BootstrapState;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.state.topology.HibernatedSpec;
import io.acko.domain.state.topology.PendingPods;
import io.acko.domain.status.Category;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.OperationState;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes the phase of a cluster and the reason for it.
 *
 * @param quoted the problems whose messages are already at the start of {@code reason}
 */
record PhaseCalculator(ClusterPhase phase, String reason, List<Problem> quoted) {
  private PhaseCalculator(ClusterPhase phase, String reason) {
    this(phase, reason, List.of());
  }

  /**
   * Computes the phase. In every phase, the reason also names failing pods, missing members, and
   * any Aerospike node that is not a pod of this cluster (a foreign node).
   */
  static PhaseCalculator of(
      StatusInput input, ClusterHealth health, List<Problem> podProblems, Advisor advisor) {
    PhaseCalculator main = compute(input, health, advisor);
    // While the servers form no cluster, every wait is only a consequence of that.
    List<Problem> notForming =
        podProblems.stream().filter(one -> one.reason() == Reason.CLUSTER_NOT_FORMING).toList();
    if (!notForming.isEmpty()) {
      return new PhaseCalculator(
          main.phase, Problem.describe(notForming) + ". " + main.reason, main.quoted);
    }

    // The message about a wrong cluster size already names the foreign node.
    Stream<String> foreignNode =
        main.quoted.stream().anyMatch(wait -> wait.reason() == Reason.CLUSTER_SIZE_MISMATCH)
            ? Stream.empty()
            : ForeignNodes.detect(input.observed(), input.operatorState(), input.now()).stream();
    List<Problem> pods =
        podProblems.stream().filter(problem -> !main.mentions(problem, input, health)).toList();
    String waitingEdits = HibernatedSpec.describeWaitingEdits(input.observed().resource());
    return new PhaseCalculator(
        main.phase,
        Stream.concat(
                foreignNode,
                Stream.of(main.reason, Problem.describe(advisor.advise(pods)), waitingEdits))
            .filter(text -> !text.isEmpty())
            .collect(Collectors.joining("; ")),
        main.quoted);
  }

  /**
   * Returns whether the problem or its cause is reported already, so that the reason need not
   * repeat it.
   */
  private boolean mentions(Problem problem, StatusInput input, ClusterHealth health) {
    if (problem.is(Category.MEMBER)) {
      return health.podProblems().stream()
          .anyMatch(cause -> cause.subject().equals(problem.subject()));
    }
    // The message of an open breaker, or of the wait for a lost pod, already includes the problem
    // of that pod.
    return quoted.stream().anyMatch(problem::isSameAs)
        || quoted.stream()
            .filter(one -> one.subject().equals(problem.subject()))
            .anyMatch(
                one ->
                    one.is(Category.BREAKER_OPEN)
                        || ChangeProblems.lostPod(input).filter(one::isSameAs).isPresent());
  }

  /**
   * Returns the value of the condition {@code Ready}. A hibernated cluster is Ready, because it
   * matches its spec and tools wait for that condition. A paused cluster is Ready if it would be
   * Ready without the pause.
   */
  boolean isReady(StatusInput input, ClusterHealth health, Advisor advisor) {
    if (phase == ClusterPhase.PAUSED) {
      return !pauseDelaysChange(input)
          && progress(input, health, advisor).withBootstrap(input).isReady(input, health, advisor);
    }
    return phase == ClusterPhase.HIBERNATED
        ? input.unfinishedBootstrap().isEmpty()
        : phase == ClusterPhase.COMPLETED && !health.rejectsWrites();
  }

  /**
   * Returns whether a change is waiting for the pause to end. {@link ClusterHealth} cannot show
   * that, because it compares a paused cluster with the last valid spec.
   */
  private static boolean pauseDelaysChange(StatusInput input) {
    // Find the spec that the cluster has reached. Normally there is none while the status has an
    // accepted spec, because that spec is still being rolled out. A hibernated cluster is the
    // exception: its applied spec remains the spec with which it stopped.
    Optional<JsonObject> reached =
        ClusterHealth.isHibernated(input.observed()) || input.before().acceptedSpec().isEmpty()
            ? input.before().lastValidSpec()
            : Optional.empty();
    return input.breaker().opening().isPresent()
        || reached.filter(input.observed().spec()::equalsExceptForPause).isEmpty();
  }

  /**
   * Returns whether the status should show the last failure. After the backoff has passed without a
   * new failure, it shows the progress instead.
   */
  static boolean isRetrying(StatusInput input) {
    return input.breaker().state() instanceof BreakerClosedState closed
        && (closed.nextAttempt().filter(input.now()::isBefore).isPresent()
            || input.mode() instanceof ReconcileMode.BreakerBlocked);
  }

  /**
   * Keeps the phase from being {@code Completed} until the restore of {@code spec.bootstrap} has
   * ended.
   */
  PhaseCalculator withBootstrap(StatusInput input) {
    Optional<BootstrapState> bootstrap = input.unfinishedBootstrap();
    if (bootstrap.isEmpty() || phase != ClusterPhase.COMPLETED) {
      return this;
    }

    boolean failed = bootstrap.get().stage() == BootstrapState.Stage.FAILED;
    return new PhaseCalculator(
        failed ? ClusterPhase.ERROR : ClusterPhase.IN_PROGRESS, bootstrap.get().message());
  }

  private static PhaseCalculator compute(StatusInput input, ClusterHealth health, Advisor advisor) {
    if (input.mode() instanceof ReconcileMode.Deleting(List<WaitReason> waits)) {
      return new PhaseCalculator(ClusterPhase.DELETING, waits.getFirst().message());
    }
    if (input.mode() instanceof ReconcileMode.Paused) {
      return new PhaseCalculator(ClusterPhase.PAUSED, "Paused by spec.paused");
    }
    return switch (input.breaker().state()) {
      case BreakerOpenState open ->
          new PhaseCalculator(
              ClusterPhase.BACKOFF_ACTIVE,
              open.message(),
              ChangeProblems.failure(input).stream().toList());
      case BreakerHalfOpenState(BreakerOpenState opened) ->
          new PhaseCalculator(
              ClusterPhase.BACKOFF_ACTIVE, "Running a trial reconcile after: " + opened.message());
      case BreakerClosedState closed when isRetrying(input) ->
          new PhaseCalculator(
              ClusterPhase.IN_PROGRESS,
              "Retrying after: "
                  + input.retries().problem().map(Problem::message).orElse(closed.message()));
      case BreakerClosedState _ -> progress(input, health, advisor);
    };
  }

  /**
   * Computes the phase from the remaining work, without regard to a deletion, a pause or the
   * circuit breaker.
   */
  private static PhaseCalculator progress(
      StatusInput input, ClusterHealth health, Advisor advisor) {
    ClusterPhase busy = activity(input, health);
    Optional<Problem> wait =
        input.retries().problem().or(() -> ChangeProblems.lostPod(input)).or(input::firstWait);
    if (wait.isPresent()) {
      return new PhaseCalculator(busy, wait.get().message(), List.of(wait.get()));
    }
    if (input.changedObjects()) {
      return new PhaseCalculator(busy, "Applying the desired state");
    }
    if (ClusterHealth.isHibernated(input.observed())) {
      return new PhaseCalculator(
          ClusterPhase.HIBERNATED,
          "All pods are stopped and their PVCs are kept. Remove "
              + "spec.lifecycle.hibernated to resume");
    }
    if (!health.podProblems().isEmpty()) {
      return new PhaseCalculator(
          busy, Problem.describe(advisor.advise(health.podProblems())), health.podProblems());
    }
    if (!health.allPodsReady()) {
      boolean onlyMigrating =
          health.size().equals(Optional.of(health.desired()))
              && health.migrations().filter(left -> left > 0).isPresent();
      return new PhaseCalculator(
          onlyMigrating ? ClusterPhase.WAITING_FOR_MIGRATION : busy,
          Stream.concat(
                  Stream.of("Waiting for all pods to become ready"),
                  new PendingPods(input.observed()).progress().stream())
              .collect(Collectors.joining("; ")));
    }
    if (health.unobservedStatefulSet().isPresent()) {
      return new PhaseCalculator(
          busy,
          "Waiting for the StatefulSet controller to observe "
              + health.unobservedStatefulSet().get());
    }
    if (!health.dynamicPending().isEmpty()) {
      return new PhaseCalculator(
          busy,
          "The dynamic configuration is not yet confirmed on "
              + String.join(", ", health.dynamicPending()));
    }
    if (!health.resizePending().isEmpty()) {
      return new PhaseCalculator(
          busy,
          "Updating these pods without a restart: " + String.join(", ", health.resizePending()));
    }
    if (!health.outdated().isEmpty() || !health.configPending().isEmpty()) {
      List<String> pods = health.outdated().isEmpty() ? health.configPending() : health.outdated();
      return new PhaseCalculator(
          busy,
          "Waiting for pods to be restarted with the desired revision: " + String.join(", ", pods));
    }
    return stability(input, health, advisor, busy);
  }

  /**
   * Computes the phase once all pods are ready and up to date.
   *
   * @param busy the phase to report if work other than migrations remains
   */
  private static PhaseCalculator stability(
      StatusInput input, ClusterHealth health, Advisor advisor, ClusterPhase busy) {
    if (health.membershipProblem().isPresent()) {
      return new PhaseCalculator(busy, health.membershipProblem().get());
    }
    if (health.migrations().filter(left -> left == 0).isEmpty()) {
      return new PhaseCalculator(ClusterPhase.WAITING_FOR_MIGRATION, "Partitions are migrating");
    }
    if (isUnfinished(input.operatorState())
        || health.surplus() > 0
        || input.observed().resource().isHibernatedOrResuming()) {
      return new PhaseCalculator(busy, "Waiting for the Aerospike cluster to become stable");
    }
    if (!health.removedRackResources().isEmpty()) {
      return new PhaseCalculator(
          busy,
          "Waiting for the resources of a removed rack to be deleted: "
              + String.join(", ", health.removedRackResources()));
    }

    // The spec is applied, so the phase is Completed. A problem of the running servers, such as
    // stop-writes, changes only the reason and the conditions.
    return new PhaseCalculator(
        ClusterPhase.COMPLETED,
        health.service().all().stream()
            .filter(Problem::needsPerson)
            .findFirst()
            .map(problem -> Problem.describe(advisor.advise(List.of(problem))))
            .orElse("Cluster is healthy and stable"));
  }

  private static boolean isUnfinished(PersistedOperatorState state) {
    return !state.disruption().lostNodes().isEmpty()
        || state.journal().scaleDown().isPresent()
        || !state.journal().cancelled().isEmpty();
  }

  /** Returns the phase of the pending work, whether or not that work is blocked. */
  private static ClusterPhase activity(StatusInput input, ClusterHealth health) {
    if (DynamicConfigProblems.of(input).isPresent()) {
      return ClusterPhase.CONFIG_DEGRADED;
    }
    if (input.operatorState().journal().scaleDown().isPresent()) {
      return ClusterPhase.SCALING_DOWN;
    }
    if (input.observed().resource().hasStoppedForHibernation()) {
      return input.observed().resource().lifecycle().isHibernated()
          ? ClusterPhase.SCALING_DOWN
          : ClusterPhase.SCALING_UP;
    }
    Optional<DisruptionType> type = input.operatorState().journal().current().map(Disruption::type);
    if (type.isPresent()) {
      return switch (type.get()) {
        case DisruptionType.ScaleDown _, DisruptionType.Hibernation _ -> ClusterPhase.SCALING_DOWN;
        case DisruptionType.Restart _, DisruptionType.Repair _ -> ClusterPhase.ROLLING_RESTART;
      };
    }
    if (isScalingUp(input, health)) {
      return ClusterPhase.SCALING_UP;
    }
    if (!health.outdated().isEmpty() || isOperating(input.operatorState())) {
      return ClusterPhase.ROLLING_RESTART;
    }
    return health.surplus() > 0
            || !health.removedRackResources().isEmpty()
            || input.observed().resource().lifecycle().isHibernated()
        ? ClusterPhase.SCALING_DOWN
        : ClusterPhase.IN_PROGRESS;
  }

  /** Returns whether an on-demand operation from {@code spec.operations} is in progress. */
  static boolean isOperating(PersistedOperatorState state) {
    return state.operation().filter(OperationState::isInProgress).isPresent();
  }

  private static boolean isScalingUp(StatusInput input, ClusterHealth health) {
    Optional<Integer> before = input.before().appliedSpec().flatMap(spec -> spec.integer("size"));
    return before.filter(size -> size < health.desired()).isPresent();
  }
}
