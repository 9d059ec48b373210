package io.acko.domain.reconcile.report;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.state.topology.SurplusRecords;
import io.acko.domain.status.ChangeProgress;
import io.acko.domain.status.ChangeProgress.Sample;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.MigrationStatus;
import io.acko.domain.status.OperationState;
import io.acko.domain.status.Reason;
import io.acko.domain.status.StableClusterSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Computes the progress of a change, and estimates the remaining time.
 *
 * <p>There are two estimates for the current pod: the time that the previous pod took, and the
 * migration rate so far. The result is a weighted average of the two, but never less than the
 * estimate from the rate. The first partitions migrate fastest, so the rate is too optimistic at
 * first. Its weight therefore starts low and grows as the migration advances.
 *
 * <p>Each further pod is assumed to take as long as the previous pod. If there is no previous pod,
 * the estimate for the current pod is used.
 *
 * <p>An estimate is dropped when progress stops, so a stuck change causes no more status writes.
 */
final class ProgressCalculator {
  /** A rate over a shorter time is mostly noise. */
  private static final Duration MIN_SAMPLE = Duration.ofSeconds(2);

  /** A migration count that is unchanged for this long gives no estimate. */
  private static final Duration STALLED_AFTER = Duration.ofMinutes(1);

  /** What a change does to a pod. */
  private enum Verb {
    RESTART("restarting", "waiting to restart"),
    ADD("adding", "waiting to add"),
    REMOVE("removing", "waiting to remove"),
    /** For pods to which different things happen, as when a rack is replaced. */
    CHANGE("changing", "waiting to change");

    private final String running;
    private final String waiting;

    Verb(String running, String waiting) {
      this.running = running;
      this.waiting = waiting;
    }
  }

  private final StatusInput input;
  private final ClusterHealth health;
  private final ObservedCluster observed;
  private final RackTopology topology;
  private final ClusterStatus before;
  private final DisruptionState state;

  /** The pods that are outside the Aerospike cluster and are excluded from the safety checks. */
  private final Set<String> ignored;

  /** The pods that are still to be restarted, added or removed, including the active ones. */
  private final Set<String> pending = new TreeSet<>();

  /** The pods that are being restarted, added or removed. */
  private final Set<String> active = new TreeSet<>();

  private ProgressCalculator(StatusInput input, ClusterHealth health) {
    this.input = input;
    this.health = health;
    observed = input.inEffect();
    topology = input.facts().inEffect().topology();
    before = input.before();
    state = input.operatorState().disruption();
    ignored = health.allPodsReady() ? Set.of() : input.facts().inEffect().ignored();
    if (!observed.resource().hasStoppedForHibernation()) {
      findPods();
    }
  }

  /** Returns the progress; empty if no pod is to be changed and no partition migrates. */
  static Optional<ChangeProgress> of(
      StatusInput input,
      ClusterHealth health,
      ClusterPhase phase,
      Optional<MigrationStatus> migration) {
    if (phase == ClusterPhase.COMPLETED || phase == ClusterPhase.HIBERNATED) {
      return Optional.empty();
    }
    return new ProgressCalculator(input, health).calculate(phase, migration);
  }

  private void findPods() {
    state.journal().started().forEach(entry -> active.addAll(entry.pods().keySet()));
    pending.addAll(active);
    if (input.operatorState().dynamicConfig().isEmpty()) {
      pending.addAll(health.outdated());
    }
    input
        .operatorState()
        .operation()
        .filter(OperationState::isInProgress)
        .ifPresent(run -> pending.addAll(run.pendingPods().keySet()));
    topology.pods().stream().filter(topology::isSurplus).forEach(pending::add);
    observed.pods().stream()
        .filter(pod -> pod.isOnAnyNodeOf(observed.spec().blockedNodes()))
        .forEach(pod -> pending.add(pod.name()));
    state.lastStable().ifPresent(this::findAddedPods);
  }

  private void findAddedPods(StableClusterSnapshot stable) {
    for (String pod : observed.names().pods(observed.spec())) {
      if (!stable.pods().containsKey(pod) && !ignored.contains(pod)) {
        pending.add(pod);
        if (topology.forPod(pod).isPresent()) {
          active.add(pod);
        }
      }
    }
  }

  private Optional<ChangeProgress> calculate(
      ClusterPhase phase, Optional<MigrationStatus> migration) {
    if (phase == ClusterPhase.BACKOFF_ACTIVE && !hasBegun()) {
      // The open breaker keeps the change from starting, so only a migration can make progress.
      pending.clear();
    }
    if (pending.isEmpty() && migration.filter(MigrationStatus::inProgress).isEmpty()) {
      return Optional.empty();
    }
    Optional<ChangeProgress> last = before.progress().filter(this::continues);
    int finished = last.isPresent() ? finishedPods() : 0;
    int completed = last.map(ChangeProgress::completedPods).orElse(0) + finished;
    Optional<Instant> lastStart = last.flatMap(ChangeProgress::podStartTime);
    Optional<Duration> podDuration = podDuration(last, finished);
    boolean halted = !pending.isEmpty() && isHalted(phase);
    Optional<Instant> podStart = halted ? Optional.empty() : podStart(lastStart, finished);
    Optional<Sample> migrationStart = migrationStart(finished == 0 ? last : Optional.empty());
    Optional<Duration> migrationLeft =
        migration.flatMap(now -> migrationStart.flatMap(start -> migrationLeft(start, now)));
    double podShare = podShare(migrationStart);
    boolean awaitsApproval =
        input
            .firstWait()
            .filter(wait -> wait.reason() == Reason.AWAITING_CANARY_APPROVAL)
            .isPresent();
    int currentPod =
        pending.isEmpty() ? 0 : completed + Math.max(awaitsApproval ? 0 : 1, active.size());
    int totalPods = completed + pending.size();
    Optional<Duration> timeLeft =
        timeLeft(podStart.map(this::since), podDuration, migrationLeft, podShare)
            .filter(_ -> !halted)
            .map(ChangeProgress::rounded);
    double share =
        totalPods == 0 ? podShare : (completed + podShare * (currentPod - completed)) / totalPods;
    // Between two migrations of one pod, nothing shows how far that pod has come.
    int earlier =
        last.filter(
                one ->
                    totalPods > 0
                        && one.totalPods() == totalPods
                        && one.completedPods() == completed)
            .map(ChangeProgress::percentDone)
            .orElse(0);
    int percent = Math.clamp(Math.max(earlier, (int) (share * 100)), 0, 99);
    return Optional.of(
        new ChangeProgress(
            summary(describePods(completed, currentPod, halted), percent, timeLeft),
            completed,
            currentPod,
            totalPods,
            percent,
            health.migrations(),
            timeLeft,
            podStart,
            podDuration,
            migrationStart));
  }

  private boolean hasBegun() {
    return !active.isEmpty()
        || finishedPods() > 0
        || before.progress().filter(last -> last.completedPods() > 0).isPresent();
  }

  private String summary(Optional<String> pods, int percent, Optional<Duration> timeLeft) {
    Optional<String> partitions =
        health
            .migrations()
            .filter(count -> count > 0)
            .map(count -> count + (count == 1 ? " partition" : " partitions"));
    String work =
        pods.map(text -> text + partitions.map(", migrating "::concat).orElse(""))
            .orElse("migrating " + partitions.orElse("partitions"));
    return work
        + (percent > 0 ? ", " + percent + "% done" : "")
        + timeLeft.map(time -> ", about " + ChangeProgress.text(time) + " left").orElse("");
  }

  private Optional<String> describePods(int completed, int currentPod, boolean halted) {
    if (pending.isEmpty()) {
      return Optional.empty();
    }
    int total = completed + pending.size();
    if (currentPod == completed) {
      return Optional.of(completed + " of " + total + " pods done");
    }
    List<Verb> verbs =
        (active.isEmpty() ? pending : active).stream().map(this::verb).distinct().toList();
    Verb verb = verbs.size() == 1 ? verbs.getFirst() : Verb.CHANGE;
    return Optional.of(
        (halted && active.isEmpty() ? verb.waiting : verb.running)
            + " pod "
            + currentPod
            + " of "
            + total);
  }

  private Verb verb(String pod) {
    for (Disruption entry : state.journal().entries()) {
      if (entry.stage() == Disruption.Stage.STARTED && entry.pods().containsKey(pod)) {
        return RestartHistory.reason(entry.type()).isPresent() ? Verb.RESTART : Verb.REMOVE;
      }
    }
    if (topology.isSurplus(pod)) {
      return Verb.REMOVE;
    }
    boolean isNew =
        state.lastStable().filter(stable -> !stable.pods().containsKey(pod)).isPresent();
    return isNew ? Verb.ADD : Verb.RESTART;
  }

  /**
   * Returns the average time that the newly finished pods took. If that time cannot be measured,
   * returns the duration from the stored status.
   */
  private Optional<Duration> podDuration(Optional<ChangeProgress> last, int finished) {
    Optional<Instant> start = last.flatMap(ChangeProgress::podStartTime);
    if (start.isPresent() && finished > 0) {
      Duration each = Duration.ofSeconds(since(start.get()).dividedBy(finished).toSeconds());
      if (each.isPositive()) {
        return Optional.of(each);
      }
    }
    return last.flatMap(ChangeProgress::podDuration);
  }

  /**
   * Returns whether the stored progress belongs to the same change. A migration before the first
   * pod or after the last one counts as a separate change.
   */
  private boolean continues(ChangeProgress last) {
    return (last.totalPods() == 0) == pending.isEmpty();
  }

  /**
   * Counts the pods that were finished since the stored status. A cancelled restart does not count.
   */
  private int finishedPods() {
    DisruptionState earlier = before.operatorState().disruption();
    Map<String, Uid> disrupted = new TreeMap<>();
    earlier.journal().active().forEach(entry -> disrupted.putAll(entry.pods()));
    Set<String> finished = new TreeSet<>();
    disrupted.forEach(
        (pod, uid) -> {
          if (observed.pod(pod).map(ObservedPod::uid).filter(uid::equals).isEmpty()) {
            finished.add(pod);
          }
        });
    if (earlier.lastStable().isPresent() && state.lastStable().isPresent()) {
      state.lastStable().get().pods().keySet().stream()
          .filter(pod -> !earlier.lastStable().get().pods().containsKey(pod))
          .forEach(finished::add);
    }
    finished.removeAll(active);
    return finished.size();
  }

  /** Returns whether the change waits for something whose duration cannot be observed. */
  private boolean isHalted(ClusterPhase phase) {
    return phase == ClusterPhase.PAUSED
        || phase == ClusterPhase.BACKOFF_ACTIVE
        || phase == ClusterPhase.DELETING
        || ChangeProblems.blocked(input)
            .filter(blocked -> active.isEmpty() || blocked.reason() == Reason.RESTART_FAILED)
            .isPresent();
  }

  /**
   * Returns when work on the current pod began. If that moment was missed, the result is empty,
   * because a later time would make the measured duration too short.
   */
  private Optional<Instant> podStart(Optional<Instant> stored, int finished) {
    if (finished > 0) {
      return Optional.of(input.now());
    }
    if (stored.isPresent() && !stored.get().isAfter(input.now())) {
      return stored;
    }
    if (state.journal().current().isPresent() && active.isEmpty()) {
      return Optional.of(input.now());
    }
    return Optional.empty();
  }

  /**
   * Returns the first sample of the running migration. Migrations start again when a pod joins, so
   * a sample is taken only once all pods have joined, or while a pod waits for its copies.
   */
  private Optional<Sample> migrationStart(Optional<ChangeProgress> last) {
    if (!isCopying()
        && (health.membershipProblem().isPresent()
            || !health.size().equals(Optional.of(members())))) {
      return Optional.empty();
    }
    if (health.migrations().isEmpty()) {
      return Optional.empty();
    }

    long left = health.migrations().get();
    Optional<Sample> stored =
        last.filter(one -> one.remainingPartitions().orElse(0L) >= left)
            .flatMap(ChangeProgress::migrationStart);
    if (stored.isPresent() && !stored.get().time().isAfter(input.now())) {
      return stored;
    }
    return left > 0 ? Optional.of(new Sample(input.now(), left)) : Optional.empty();
  }

  private Optional<Duration> migrationLeft(Sample start, MigrationStatus now) {
    long migrated = start.partitions() - now.remainingPartitions();
    Duration elapsed = since(start.time());
    if (migrated <= 0
        || elapsed.compareTo(MIN_SAMPLE) < 0
        || since(now.lastChecked()).compareTo(STALLED_AFTER) >= 0) {
      return Optional.empty();
    }
    // The fill of the pod is as large as the copy of its records.
    long left = now.remainingPartitions() + (isCopying() ? start.partitions() : 0);
    return Optional.of(
        Duration.ofMillis(Math.round((double) elapsed.toMillis() * left / migrated)));
  }

  private int members() {
    return topology.pods().size() - ignored.size();
  }

  /** Returns whether the restarted pod starts only after the others have copied its records. */
  private boolean awaitsCopies() {
    return active.size() == 1
        && verb(active.iterator().next()) == Verb.RESTART
        && !SurplusRecords.allowed(observed).isEmpty();
  }

  private boolean isCopying() {
    return awaitsCopies() && health.size().equals(Optional.of(members() - 1));
  }

  /**
   * Estimates the remaining time of the whole change.
   *
   * @param elapsed the time spent on the current pod or batch of pods
   * @param previous the time that the previous pod took
   * @param migrationLeft the remaining time of the migration, at its rate so far
   * @param migrated the fraction of the migration that is done
   */
  private Optional<Duration> timeLeft(
      Optional<Duration> elapsed,
      Optional<Duration> previous,
      Optional<Duration> migrationLeft,
      double migrated) {
    int batch = Math.max(1, active.size());
    Optional<Duration> byPrevious =
        previous.flatMap(one -> elapsed.flatMap(time -> rest(one.multipliedBy(batch), time)));
    Optional<Duration> current = byPrevious;
    if (migrationLeft.isPresent()) {
      Duration byRate = migrationLeft.get();
      Duration longer = byPrevious.filter(one -> one.compareTo(byRate) > 0).orElse(byRate);
      current = Optional.of(weighted(byRate, longer, migrated));
    }

    int further = pending.size() - batch;
    if (further <= 0 || current.isEmpty()) {
      return current;
    }

    Duration left = current.get();
    Optional<Duration> perPod =
        previous.or(() -> elapsed.map(time -> time.plus(left).dividedBy(batch)));
    return perPod.map(each -> left.plus(each.multipliedBy(further)));
  }

  /** Returns how far the present pod has come. A copy and the fill after it count half each. */
  private double podShare(Optional<Sample> start) {
    Optional<Double> migrated = start.flatMap(one -> health.migrations().map(one::migratedShare));
    return migrated
        .map(share -> awaitsCopies() ? (share + (isCopying() ? 0 : 1)) / 2 : share)
        .orElse(0.0);
  }

  private static Duration weighted(Duration first, Duration second, double shareOfFirst) {
    return Duration.ofMillis(
        Math.round(first.toMillis() * shareOfFirst + second.toMillis() * (1 - shareOfFirst)));
  }

  /**
   * Returns how much of the expected duration is left. The result is empty once more than twice the
   * expected duration has elapsed.
   */
  private static Optional<Duration> rest(Duration expected, Duration elapsed) {
    if (elapsed.compareTo(expected.multipliedBy(2)) > 0) {
      return Optional.empty();
    }
    return Optional.of(elapsed.compareTo(expected) < 0 ? expected.minus(elapsed) : Duration.ZERO);
  }

  private Duration since(Instant time) {
    return Duration.between(time, input.now());
  }
}
