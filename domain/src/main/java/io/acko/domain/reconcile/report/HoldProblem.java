package io.acko.domain.reconcile.report;

import io.acko.domain.disruption.facts.AbsentMembers;
import io.acko.domain.disruption.facts.DepartingPods;
import io.acko.domain.disruption.facts.MigrationHold;
import io.acko.domain.disruption.facts.OrderedPodCreation;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.failure.Advice;
import io.acko.domain.failure.LastResort;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.SchedulingRoom;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.MigrationSettings;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.status.ChangeProgress;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Copies;
import io.acko.domain.status.LostNode;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reports a hold: the Aerospike nodes pause migrations while a pod is away, because they have no
 * room for a copy of its records.
 *
 * <p>A short hold is routine. A long one is a warning, because some records lack a replica while it
 * lasts, and by default it has no deadline.
 */
final class HoldProblem {
  /**
   * How long a pod may be away without a warning. It is enough to provide a machine, pull the image
   * and attach the volumes.
   */
  private static final Duration LONGEST_ROUTINE_ABSENCE = Duration.ofMinutes(15);

  private HoldProblem() {}

  static Optional<Problem> of(StatusInput input, PlannedChange planned, ClusterStatus next) {
    SafetyContext context = input.facts().ofCurrentSpec();
    if (!MigrationHold.isActive(context)) {
      return Optional.empty();
    }
    Duration limit = MigrationHold.current(input.observed());
    List<String> absent = absentPods(input);
    // A scale-down starts only if the records fit. A hold during a scale-down is not reported,
    // because the operator is already ending the hold.
    boolean isRemoval = input.operatorState().journal().scaleDown().isPresent();
    if (absent.isEmpty() || limit.isZero() || isRemoval) {
      return Optional.empty();
    }
    String message =
        "Migrations are held while %s %s away, because the other nodes have no room for a copy of the records"
                .formatted(String.join(", ", absent), absent.size() == 1 ? "is" : "are")
            + singleCopies(next)
            + deadline(limit);
    if (absent.stream().noneMatch(pod -> isLate(input, planned, pod))) {
      return Optional.of(new Problem(Reason.MIGRATIONS_HELD, message));
    }
    String risk =
        ". The hold has lasted for more than %d minutes. Another failure can make records unavailable or lose them, and updates slowly fill the other nodes"
            .formatted(LONGEST_ROUTINE_ABSENCE.toMinutes());
    return Optional.of(
        new Problem(Reason.MIGRATIONS_HELD_TOO_LONG, "", message + risk, waysOut(input, absent)));
  }

  /**
   * Returns the pods that are away. The list of lost nodes is only a fallback, because it also
   * contains nodes that have returned.
   */
  private static List<String> absentPods(StatusInput input) {
    return AbsentMembers.of(input.facts().ofCurrentSpec())
        .map(AbsentMembers::pods)
        .orElseGet(
            () ->
                input.operatorState().disruption().lostNodes().keySet().stream()
                    .filter(pod -> !input.facts().ofCurrentSpec().isServing(pod))
                    .toList());
  }

  /**
   * Returns whether the pod has been away for too long. A server that is loading its records is not
   * late, because that can take hours.
   */
  private static boolean isLate(StatusInput input, PlannedChange planned, String name) {
    Optional<ObservedPod> pod = input.observed().pod(name);
    if (pod.filter(planned::isInColdStart).isPresent()) {
      return false;
    }
    return Optional.ofNullable(input.operatorState().disruption().lostNodes().get(name))
        .map(LostNode::since)
        .or(() -> pod.flatMap(ObservedPod::creationTime))
        .filter(left -> input.now().isAfter(left.plus(LONGEST_ROUTINE_ABSENCE)))
        .isPresent();
  }

  private static String singleCopies(ClusterStatus next) {
    StringBuilder text = new StringBuilder();
    next.copies()
        .forEach(
            (name, copies) -> {
              if (copies instanceof Copies.Counted counted && counted.complete() == 1) {
                text.append(
                    ". Some records of namespace %s have one running copy%s"
                        .formatted(
                            name,
                            counted.medium() == Copies.Medium.MEMORY ? ", only in memory" : ""));
              }
            });
    return text.toString();
  }

  private static String deadline(Duration limit) {
    return limit.equals(MigrationSettings.NO_DEADLINE)
        ? ""
        : ". spec.lifecycle.maxMigrationHold ends the hold %s after the pod has left, and the copying may then stop writes"
            .formatted(ChangeProgress.text(limit));
  }

  /** Returns the advice: what the user can do to end the hold. */
  private static Advice waysOut(StatusInput input, List<String> absent) {
    ObservedCluster observed = input.observed();
    String pods = String.join(", ", absent);
    List<String> ways = new ArrayList<>(List.of("remove what keeps " + pods + " from starting"));
    int size =
        absent.size()
            + AbsentMembers.of(input.facts().ofCurrentSpec())
                .map(AbsentMembers::formerSize)
                .orElse(observed.spec().size());
    // With OrderedReady, the StatefulSet creates no further pod while one is not ready.
    if (size > observed.spec().size()
        && size <= ClusterSpec.MAX_SIZE
        && !OrderedPodCreation.applies(observed)) {
      ways.add(
          SchedulingRoom.afterProviding(
              observed.schedulingRoom().missingNodes(observed.spec().size(), size),
              "raise spec.size to " + size + ", which makes room for the copy"));
    }
    Advice advice = Advice.of(String.join("; or ", ways));
    if (ClusterPvcs.of(observed).all().stream().anyMatch(pvc -> absent.contains(pvc.pod()))
        && DepartingPods.haveCopiesElsewhere(input.facts().ofCurrentSpec(), absent)) {
      return advice.or(
          new LastResort(
              "if the volume of " + pods + " is permanently lost, delete its PVCs and the pod",
              "the pod starts empty, and the other pods must copy its records to it"));
    }
    return advice;
  }
}
