package io.acko.domain.reconcile.report;

import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.RestartDowntime;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.records.NamespaceRecords;
import io.acko.domain.disruption.tracking.DataLossDetector;
import io.acko.domain.failure.Advice;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.state.storage.NonPersistentNamespaces;
import io.acko.domain.status.Category;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.PossibleDataLoss;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the records that are lost, unavailable or short of replicas. */
final class DataProblems {
  private DataProblems() {}

  static List<Problem> of(StatusInput input, List<Problem> podProblems, PlannedChange planned) {

    Optional<Problem> loss =
        input
            .operatorState()
            .possibleDataLoss()
            .filter(found -> !concernsOnlyCaches(input, found))
            .map(found -> loss(input, found, planned));
    Optional<Problem> lostNodes =
        lostNodes(input, podProblems, planned)
            .filter(_ -> loss.filter(DataProblems::isPresentLoss).isEmpty());
    return Stream.concat(loss.stream(), lostNodes.stream()).toList();
  }

  /**
   * Returns whether only caches lost records. That is not reported, because the application fills a
   * cache again.
   */
  private static boolean concernsOnlyCaches(StatusInput input, PossibleDataLoss loss) {
    return input.inEffect().resource().lifecycle().cacheNamespaces().containsAll(loss.namespaces());
  }

  /** Returns whether the problem is a data loss from which the cluster has not recovered yet. */
  static boolean isPresentLoss(Problem problem) {
    return problem.severity() == Problem.Severity.CRITICAL && problem.is(Category.DATA_LOSS);
  }

  /** Returns whether the problem says that records are out of reach because pods are away. */
  static boolean isOutage(Problem problem) {
    return isPresentLoss(problem)
        || (problem.reason() == Reason.RECORDS_UNAVAILABLE && problem.needsPerson());
  }

  private static Problem loss(StatusInput input, PossibleDataLoss loss, PlannedChange planned) {
    String namespaces = String.join(", ", loss.namespaces());
    String pods = String.join(", ", loss.pods());
    if (loss.kind() == PossibleDataLoss.Kind.OVERWRITTEN) {
      return new Problem(
          Reason.RECORDS_MAY_BE_OVERWRITTEN,
          namespaces,
          "Records of namespace %s may be lost or incomplete: the cluster may have served clients while the current copies of these records were only on %s. An update during that time replaces the stored record"
              .formatted(namespaces, pods));
    }
    if (loss.kind() == PossibleDataLoss.Kind.RECENT_WRITES) {
      String how =
          loss.pods().size() == 1
              ? "failed, and may have had the only copy of these writes"
              : "failed together, or before the cluster had recovered";
      return new Problem(
          Reason.RECENT_WRITES_MAY_BE_LOST,
          namespaces,
          "Recent writes to namespace %s may be lost: %s %s".formatted(namespaces, pods, how));
    }
    DisruptionState state = input.operatorState().disruption();
    SafetyContext context = input.facts().ofCurrentSpec();
    Problem.Severity whileItLasts =
        planned.explainsAllAbsences() && DataLossDetector.isAccepted(context, loss)
            ? Problem.Severity.INFO
            : Problem.Severity.CRITICAL;
    // The incident lasts while nodes are listed as lost and the cluster has not been stable since
    // the loss. Afterwards the problem remains as a warning.
    boolean lasts =
        !state.lostNodes().isEmpty()
            && state.lastStable().filter(stable -> stable.since().isAfter(loss.time())).isEmpty();
    return new Problem(
            Reason.RECORDS_MAY_BE_LOST,
            namespaces,
            "Records of namespace %s may be lost: %s had stopped without keeping the data"
                .formatted(
                    namespaces, pods.isEmpty() ? "pods that the operator did not see" : pods),
            afterLoss(input.observed(), loss))
        .withSeverity(lasts ? whileItLasts : Problem.Severity.WARNING);
  }

  /** The command needs a schedule, which tells it where the backups are. */
  private static Advice afterLoss(ObservedCluster observed, PossibleDataLoss loss) {
    Advice general = Reason.RECORDS_MAY_BE_LOST.advice();
    return observed.kubernetes().backups().stream()
        .filter(BackupResource.Schedule.class::isInstance)
        .map(BackupResource.Schedule.class::cast)
        .findFirst()
        .map(
            schedule ->
                Advice.of(
                    general.action(),
                    ScheduleCommands.restore(schedule, List.copyOf(loss.namespaces()))))
        .orElse(general);
  }

  /** Returns whether the user has accepted this loss in all these Aerospike namespaces. */
  private static boolean isAccepted(StatusInput input, List<String> namespaces, Loss loss) {
    DataLossOverride consent = DataLossOverride.of(input.observed().resource());
    return namespaces.stream().allMatch(name -> consent.covers(name, loss));
  }

  private static boolean hasReturned(StatusInput input, List<Problem> podProblems, String pod) {
    if (input.observed().pod(pod).filter(ObservedPod::isServerReady).isEmpty()) {
      return false;
    }
    return areAllCounted(input.observed())
        || podProblems.stream()
            .noneMatch(problem -> problem.is(Category.MEMBER) && problem.subject().equals(pod));
  }

  /**
   * Returns whether the responding nodes count all servers as members. A server that does not
   * answer the operator is then only slow, and has not left.
   */
  private static boolean areAllCounted(ObservedCluster observed) {
    List<AerospikeEndpoint> servers = observed.servers();
    List<Integer> sizes =
        servers.stream()
            .flatMap(
                server ->
                    observed
                        .node(server.pod())
                        .flatMap(node -> node.membership().size())
                        .known()
                        .stream())
            .toList();
    return !sizes.isEmpty() && sizes.stream().allMatch(size -> size >= servers.size());
  }

  /**
   * Reports the Aerospike nodes that have left, or that records are unavailable if those nodes may
   * hold all their replicas.
   */
  private static Optional<Problem> lostNodes(
      StatusInput input, List<Problem> podProblems, PlannedChange planned) {
    ClusterResource resource = input.inEffect().resource();
    DisruptionState state = input.operatorState().disruption();
    Set<String> lost = state.lostNodes().keySet();
    if (lost.isEmpty()) {
      return Optional.empty();
    }
    String pods = String.join(", ", lost);
    // A node stays listed as lost until the migrations after its return have ended.
    List<String> absent =
        lost.stream().filter(pod -> !hasReturned(input, podProblems, pod)).toList();
    SafetyContext context = input.facts().inEffect();
    List<String> withoutReplica =
        context.records().all().stream()
            .filter(records -> records.couldHoldAllCopies(absent))
            .map(NamespaceRecords::name)
            .toList();
    if (withoutReplica.isEmpty() && planned.isOnTrack()) {
      return Optional.empty();
    }
    if (withoutReplica.isEmpty()) {
      return Optional.of(
          new Problem(
              Reason.NODES_LOST,
              "Aerospike nodes that left since the cluster was last stable: " + pods));
    }
    String message = "Some records may be stored only on " + pods;

    Optional<String> downtime = RestartDowntime.describe(input.observed().resource(), state);
    if (downtime.isEmpty() && isAccepted(input, withoutReplica, Loss.UPDATES)) {
      downtime = Optional.of("You have accepted that");
    }
    if (downtime.isPresent() && planned.explainsAllAbsences()) {
      return Optional.of(
          new Problem(
                  Reason.RECORDS_UNAVAILABLE,
                  "",
                  message + ". " + downtime.get(),
                  awaitReturn(context, absent))
              .withSeverity(Problem.Severity.INFO));
    }
    Set<String> inMemory =
        NonPersistentNamespaces.causes(resource.spec(), resource.names()).keySet();
    boolean persistent = Collections.disjoint(withoutReplica, inMemory);
    return Optional.of(
        new Problem(
            Reason.RECORDS_UNAVAILABLE,
            "",
            message
                + (persistent
                    ? ". These records return only if those pods return with their PVCs"
                    : ". These records are lost if those servers stop or have stopped"),
            awaitReturn(context, absent)));
  }

  /** Advises waiting only for the pods that will return, which a scaled-down pod does not. */
  private static Advice awaitReturn(SafetyContext context, List<String> absent) {
    Set<String> expected = new TreeSet<>(context.observed().names().pods(context.spec()));
    context.topology().statefulSets().forEach(set -> expected.addAll(set.retainedPods()));
    List<String> removed = absent.stream().filter(pod -> !expected.contains(pod)).toList();
    if (removed.isEmpty()) {
      return Reason.RECORDS_UNAVAILABLE.advice();
    }
    List<String> returning = absent.stream().filter(expected::contains).toList();
    return Advice.of(
        (returning.isEmpty() ? "" : "wait for " + String.join(", ", returning) + " to rejoin; ")
            + "a scale-down has removed "
            + String.join(", ", removed)
            + ", so keep any PVCs that remain until you have checked the records");
  }
}
