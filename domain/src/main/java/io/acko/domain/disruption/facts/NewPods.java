package io.acko.domain.disruption.facts;

import io.acko.domain.aerospike.config.FlushTiming;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.disruption.records.FormedCluster;
import io.acko.domain.observation.MigrationReading;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.WaitingServers;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.topology.PendingPods;
import io.acko.domain.status.Problem;
import io.acko.domain.status.StableClusterSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The pods that a scale-up has added so far, and how many more may follow them now.
 *
 * <p>A new pod counts against the size of a {@link ScaleUpStep} until one of these things happens:
 *
 * <ul>
 *   <li>It has joined, the migrations have ended, and the servers have had time to flush.
 *   <li>It has joined, and the migrations have stalled. Full nodes may need the next pod to go on.
 *   <li>It turns out that the pod cannot start or join. It then holds up only its own rack, whose
 *       next pod would probably fail in the same way and later start at the same moment.
 * </ul>
 */
public final class NewPods {
  private final SafetyContext context;
  private final ObservedCluster observed;
  private final List<String> pods;
  private final Duration flushDelay;

  /** The only cluster that the servers form, if all its members have responded. */
  private final Optional<FormedCluster> cluster;

  private final int stepSize;
  private final List<String> failed;

  /** What the next pod of a scale-up waits for. */
  public sealed interface Wait {
    /** These pods have not joined yet, or still receive records. */
    record Migrations(List<String> pods) implements Wait {
      public Migrations {
        pods = List.copyOf(pods);
      }
    }

    /** The migrations have ended, and the servers need this much more time to flush. */
    record Flush(Duration left) implements Wait {}
  }

  /** Creates the facts for a cluster that has these pods, or gets them back in this reconcile. */
  NewPods(SafetyContext context, List<String> pods) {
    this.context = context;
    this.pods = List.copyOf(pods);
    observed = context.observed();
    flushDelay = FlushTiming.longestDelay(observed.resource().desiredAndAppliedSpecs());
    List<FormedCluster> all = FormedCluster.allOf(observed);
    cluster = all.stream().filter(one -> all.size() == 1 && one.isFullyObserved()).findFirst();
    stepSize = stepSize(lowestFactor(context));
    failed = pods.stream().filter(pod -> isNew(pod) && cannotJoin(pod)).toList();
  }

  /** Returns how many pods a step adds to a cluster with records and this replication factor. */
  public static int stepSize(int lowestFactor) {
    return Math.max(1, lowestFactor - 1);
  }

  /** Returns how many pods may be added now. */
  int room() {
    boolean mayBeUnflushed = !isSettled() && stableSince().filter(this::isRecent).isPresent();
    return mayBeUnflushed ? 0 : Math.max(0, stepSize - unfinished().size());
  }

  /** Returns whether a rack has a new pod that cannot join, and that the spec does not ignore. */
  boolean holdUp(Rack rack) {
    return context.topology().forRack(rack.id()).stream()
        .flatMap(set -> set.pods().stream())
        .anyMatch(pod -> failed.contains(pod) && !context.ignored().contains(pod));
  }

  /** Returns why there is no {@link #room}. */
  Wait awaited() {
    List<String> unfinished = unfinished();
    boolean haveEnded =
        cluster
            .filter(one -> one.hasFinishedMigrations() && one.pods().containsAll(unfinished))
            .isPresent();
    if (!haveEnded && !unfinished.isEmpty()) {
      return new Wait.Migrations(unfinished);
    }
    Instant end =
        Stream.concat(reading().map(MigrationReading::since).stream(), stableSince().stream())
            .filter(this::isRecent)
            .min(Instant::compareTo)
            .orElse(context.now());
    return new Wait.Flush(Duration.between(context.now(), end.plus(flushDelay)));
  }

  private List<String> unfinished() {
    boolean isSettled = isSettled();
    return pods.stream()
        .filter(pod -> (isNew(pod) && !failed.contains(pod)) || isFilledAfterRestart(pod))
        .filter(pod -> !(isSettled && isMember(pod)))
        .toList();
  }

  /** Returns whether the migrations have ended and been flushed, or have stalled. */
  private boolean isSettled() {
    return cluster.isPresent()
        && isUnchangedFor(flushDelay)
        && (cluster.get().hasFinishedMigrations()
            || (isUnchangedFor(StalledMigrations.NO_PROGRESS) && !isPausedByHand(cluster.get())));
  }

  /**
   * A pause is no stall. Another pod would not end it, and all new pods would be filled together
   * afterwards. A hold for an absent pod is different, because a new pod can end that hold.
   */
  private boolean isPausedByHand(FormedCluster members) {
    boolean lacksPod = !context.operatorState().disruption().lostNodes().isEmpty();
    return members.nodes().values().stream()
        .filter(node -> !(lacksPod && node.holdsMigrations()))
        .anyMatch(node -> MigrationRequest.isPaused(node.service().config()));
  }

  /**
   * Returns whether the pod may have been added since the cluster was last stable. If the status
   * was lost, that can be true of the last pods of every rack.
   */
  private boolean isNew(String pod) {
    boolean wasRemoved =
        context.operatorState().journal().scaleDown().stream()
            .anyMatch(removal -> removal.pods().containsKey(pod));
    return wasRemoved
        || context
            .lastStable()
            .map(stable -> !stable.pods().containsKey(pod))
            .or(
                () ->
                    observed
                        .resource()
                        .appliedSpec()
                        .map(applied -> !observed.names().pods(applied).contains(pod)))
            .orElseGet(() -> isAmongLastOfRack(pod) && !returnsOnOldPvc(pod));
  }

  private boolean returnsOnOldPvc(String pod) {
    return context.topology().forPod(pod).isEmpty() && context.pod(pod).isEmpty();
  }

  private boolean isAmongLastOfRack(String pod) {
    String prefix = pod.substring(0, pod.lastIndexOf('-') + 1);
    return pods.reversed().stream()
        .filter(other -> other.startsWith(prefix))
        .limit(stepSize)
        .anyMatch(pod::equals);
  }

  /**
   * A pod that the operator has restarted is usually filled like a new pod. It does not delay the
   * pod that a full node needs.
   */
  private boolean isFilledAfterRestart(String pod) {
    return context.operatorState().journal().restarts(pod)
        && isMember(pod)
        && cluster.filter(FormedCluster::hasFinishedMigrations).isEmpty()
        && FullNodes.of(context).isEmpty();
  }

  /**
   * Returns whether the pod is outside the cluster for a reason that needs a person. Short failures
   * do not count, because a pod that soon joins after all would be filled together with the next.
   */
  private boolean cannotJoin(String name) {
    Optional<ObservedPod> pod = context.pod(name);
    if (pod.isEmpty()) {
      return hasProblem(name)
          || context
              .topology()
              .forPod(name)
              .flatMap(set -> OrderedPodCreation.awaitedPod(observed, set, name))
              .filter(earlier -> hasProblem(earlier.name()))
              .isPresent();
    }
    PodFacts.Membership membership = context.facts(name).membership();
    return membership != PodFacts.Membership.MEMBER
        && (hasProblem(name)
            || hasWaitedInVain(name)
            || membership == PodFacts.Membership.ORPHAN
            || membership == PodFacts.Membership.ISOLATED)
        && pod.get()
            .creationTime()
            .filter(created -> context.now().isBefore(created.plus(PendingPods.NORMAL_WAIT)))
            .isEmpty()
        // A server that has crashed in the cluster is about to be restarted.
        && (!pod.get().hasRunServer() || isUnchangedFor(PendingPods.NORMAL_WAIT));
  }

  /** One of the {@link WaitingServers} cannot report that it is an orphan or cut off. */
  private boolean hasWaitedInVain(String pod) {
    Instant since = observed.aerospike().service().waitingSince().get(pod);
    return since != null
        && !context.now().isBefore(since.plus(PendingPods.NORMAL_WAIT))
        && !observed.servers().isEmpty();
  }

  private boolean hasProblem(String pod) {
    return new PendingPods(observed)
        .problems(context.now()).stream()
            .filter(Problem::needsPerson)
            .anyMatch(problem -> problem.subject().equals(pod));
  }

  private boolean isMember(String pod) {
    return cluster.filter(one -> one.nodes().containsKey(pod)).isPresent();
  }

  private Optional<MigrationReading> reading() {
    return observed.aerospike().migrationReading();
  }

  private boolean isUnchangedFor(Duration time) {
    return reading().filter(one -> one.isUnchangedFor(time, context.now())).isPresent();
  }

  private Optional<Instant> stableSince() {
    return context.lastStable().map(StableClusterSnapshot::since);
  }

  /** A time in the future means that the clock was set back. */
  private boolean isRecent(Instant time) {
    return !time.isAfter(context.now()) && context.now().isBefore(time.plus(flushDelay));
  }

  /**
   * Returns the lowest number of replicas that a record has or is about to have. A higher factor
   * counts only once the cluster has been stable with it.
   */
  private static int lowestFactor(SafetyContext context) {
    Stream<Integer> specified =
        ReplicationFactors.of(context.spec()).byNamespace().values().stream();
    Stream<Integer> filled =
        context.lastStable().stream().flatMap(stable -> stable.replicas().values().stream());
    Stream<Integer> running =
        context.nodes().stream()
            .flatMap(node -> node.namespaces().known().stream())
            .flatMap(all -> all.values().stream())
            .flatMap(one -> Stream.of(one.replicationFactor(), one.configuredReplicationFactor()))
            .flatMap(factor -> factor.known().stream())
            // A node without a cluster reports 0.
            .filter(factor -> factor > 0);
    return Stream.of(specified, filled, running)
        .flatMap(factors -> factors)
        .min(Integer::compare)
        .orElse(1);
  }
}
