package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.kubernetes.EvictionApi;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.adapters.simulation.oracle.FittingChangeOracle;
import io.acko.adapters.simulation.oracle.OracleViolation;
import io.acko.adapters.simulation.oracle.Sizing;
import io.acko.adapters.simulation.oracle.Sizing.Setting;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Ordinary changes, one after the other, to a {@link ProductionCluster} in which nothing fails. If
 * a change waits for capacity, the user follows the advice in the status. Without usable advice,
 * the user reverts the change.
 *
 * <p>The {@code FaultScheduler} records the random values that pass through it, so that a failing
 * run can be replayed and simplified. If the replayed script lacks a choice, the {@code fallback}
 * applies, or false for a flag.
 */
final class RoutineWorkload {
  private static final int CHANGES = 2;
  private static final long MAX_FILE_BYTES = 2L << 40;

  /**
   * How often the user follows advice for one change before the run fails. A change may need one
   * remedy for each of these causes:
   *
   * <ul>
   *   <li>the edit itself;
   *   <li>the cutoff time that an earlier record eviction has left;
   *   <li>the absence of a pod;
   *   <li>removed records that return.
   * </ul>
   */
  private static final int MAX_ADVICE = 4;

  private static final Duration TIMEOUT = Duration.ofHours(24);
  private static final Duration PAUSE = Duration.ofSeconds(40);

  /**
   * Time for the status to show the current usage. Covers the default {@code nsup-period} of the
   * server, plus up to 75 s until the next reconcile of an idle cluster.
   */
  private static final Duration RECOUNT = Duration.ofSeconds(200);

  /**
   * How long a slow user takes to approve a canary pod. The time is long on purpose: any other kind
   * of wait would be overdue by then, but this wait must raise no alarm.
   */
  private static final Duration CANARY_REVIEW = Duration.ofMinutes(35);

  private static final Pattern APPROVAL = Pattern.compile("(acko.io/approve-canary)=(\\w+)");

  private enum Change {
    UPGRADE,
    CANARY,
    SCALE_UP,
    SCALE_DOWN,
    DRAIN,
    REPLICAS,
    STORAGE_SIZE,
    STOP_WRITES_LIMIT,
    EVICTION_THRESHOLD,
    INDEX_BUDGET,
    NONE
  }

  private final SimulationEnvironment env;
  private final OracleSet oracles;
  private final FittingChangeOracle capacity;
  private final RandomStream random;
  private final SpecBuilder spec;
  private final ProductionCluster cluster;
  private final boolean dynamicConfig;
  private Sizing sizing;
  private int version;

  private RoutineWorkload(SimulationEnvironment env, OracleSet oracles) {
    this.env = env;
    this.oracles = oracles;
    this.capacity = oracles.checkCapacity(env);
    this.random = env.engine().seed().stream("routine");
    this.spec = env.user().spec();
    this.cluster = new ProductionCluster(env);
    this.dynamicConfig = flag("dynamic config", 0.5);
    this.sizing = cluster.choose();
  }

  /** Draws the speed of the migrations. */
  static MeshSettings servers(Seed seed) {
    return MeshSettings.migratingIn(ProductionCluster.duration(seed.stream("speed")));
  }

  static void run(SimulationEnvironment env, HistoryLoad load, OracleSet oracles) {
    new RoutineWorkload(env, oracles).run(load);
  }

  private void run(HistoryLoad load) {
    spec.dynamicConfig(dynamicConfig).image(image());
    env.operator().setPollInterval(Duration.ofSeconds(15));
    env.operator().start();
    cluster.apply(sizing);
    oracles.convergence().requireWithin(TIMEOUT);
    cluster.fill(load);
    capacity.applied(sizing);
    env.engine().run(RECOUNT);

    for (int number = 1; number <= CHANGES && !hasFailed(); number++) {
      List<Change> changes = Stream.of(Change.values()).filter(one -> one != Change.NONE).toList();
      String drawn = changes.get(random.nextInt(changes.size())).name();
      Change change =
          Change.valueOf(
              env.faultScheduler()
                  .text("change", "number " + number, drawn, /* fallback= */ Change.NONE.name()));
      int percent =
          env.faultScheduler()
              .number("change", "percent " + number, 5 + random.nextInt(90), /* fallback= */ 50);
      int preference =
          env.faultScheduler()
              .number("change", "advice " + number, random.nextInt(6), /* fallback= */ 0);
      make(change, edit(change, percent), preference);
      env.engine().run(PAUSE);
    }
  }

  /**
   * Returns how the change edits the sizing. {@code percent} is a random number from which the new
   * value is derived.
   */
  private UnaryOperator<Sizing> edit(Change change, int percent) {
    return switch (change) {
      case UPGRADE, CANARY, DRAIN, NONE -> UnaryOperator.identity();
      case SCALE_UP ->
          set(Setting.PODS, Math.min(ClusterSpec.MAX_SIZE, sizing.pods() + 1L + percent % 2));
      case SCALE_DOWN -> set(Setting.PODS, Math.max(sizing.replicas(), sizing.pods() - 1));
      case REPLICAS ->
          set(Setting.REPLICAS, sizing.replicas() == 2 ? Math.min(3, sizing.pods()) : 2);
      case STORAGE_SIZE -> set(Setting.STORAGE_BYTES, resizedBytes(percent));
      case STOP_WRITES_LIMIT -> set(Setting.STOP_WRITES_PERCENT, percent);
      case EVICTION_THRESHOLD -> set(Setting.EVICT_PERCENT, percent);
      case INDEX_BUDGET -> set(Setting.INDEX_BUDGET_BYTES, cluster.budgetUsedTo(30 + percent));
    };
  }

  /**
   * Returns a new storage size. Files can only grow, so they grow by {@code percent}. Memory can
   * also shrink, so it gets {@code 50 + percent} percent of its current size.
   *
   * <p>The result is rounded up, so that each of the 8 memory stripes has whole blocks.
   */
  private long resizedBytes(int percent) {
    long step = 64L << 20;
    long bytes = sizing.get(Setting.STORAGE_BYTES) * (percent + (spec.hasPvcs() ? 100 : 50)) / 100;
    return Math.min(MAX_FILE_BYTES, Math.ceilDiv(bytes, step) * step);
  }

  private static UnaryOperator<Sizing> set(Setting setting, long value) {
    return before -> before.with(setting, value);
  }

  private boolean restarts(Change change) {
    return switch (change) {
      case UPGRADE, CANARY, DRAIN, STORAGE_SIZE -> true;
      case SCALE_UP, SCALE_DOWN, NONE -> false;
      case REPLICAS, STOP_WRITES_LIMIT, EVICTION_THRESHOLD, INDEX_BUDGET -> !dynamicConfig;
    };
  }

  /**
   * Makes a change, and follows the advice in the status for as long as the change waits for room.
   * Without usable advice, the user reverts the change.
   *
   * @param preference selects the remedy if the status suggests several
   */
  private void make(Change change, UnaryOperator<Sizing> edit, int preference) {
    Sizing before = sizing;
    String formerImage = image();
    capacity.begin(before, edit.apply(before), restarts(change));
    boolean upgrades = change == Change.UPGRADE || change == Change.CANARY;
    version += upgrades ? 1 : 0;
    spec.image(image()).canary(change == Change.CANARY);

    Optional<String> wait = attempt(change, edit.apply(before));
    wait.ifPresent(capacity::needsPerson);
    List<CapacityAdvice> followed = new ArrayList<>();
    boolean postponed = false;
    while (wait.isPresent() && !hasFailed()) {
      List<CapacityAdvice> alternatives = usableAdvice(wait.get());
      if (alternatives.isEmpty()) {
        version -= upgrades ? 1 : 0;
        spec.image(formerImage);
        apply(
                before.with(
                    Setting.PODS,
                    change == Change.SCALE_UP
                        ? before.pods()
                        : Math.max(before.pods(), sizing.pods())))
            .ifPresent(capacity::adviceFailed);
        return;
      }
      CapacityAdvice advice = alternatives.get(preference % alternatives.size());
      if (followed.contains(advice) || followed.size() == MAX_ADVICE) {
        capacity.adviceFailed(wait.get() + ", after " + followed);
        return;
      }
      followed.add(advice);
      env.engine().addTrace("user", "follows", advice.text());
      advice
          .infoCommand()
          .ifPresent(command -> env.aerospike().info(env.user().pods().getFirst().key(), command));
      // Some advice is to revert the edit first. The user then applies the remedy to the former
      // sizing, and repeats the edit when the remedy has been rolled out.
      postponed |= advice.needsRevertFirst();
      wait = attempt(change, advice.applyTo(advice.needsRevertFirst() ? before : sizing));
      if (postponed && wait.isEmpty()) {
        postponed = false;
        before = sizing;
        wait = apply(edit.apply(sizing));
      }
    }
  }

  /** The user gives up an eviction threshold only if nothing else helps and no record has a TTL. */
  private List<CapacityAdvice> usableAdvice(String message) {
    List<CapacityAdvice> room = CapacityAdvice.in(message);
    return room.isEmpty() && !cluster.usesTtls() ? CapacityAdvice.withoutTtlsIn(message) : room;
  }

  /** Returns the message with which the change waits for room; empty if it has finished. */
  private Optional<String> attempt(Change change, Sizing desired) {
    Optional<String> wait = apply(desired);
    return change == Change.DRAIN && wait.isEmpty() ? drain() : wait;
  }

  private Optional<String> apply(Sizing desired) {
    sizing = desired;
    capacity.applied(desired);
    cluster.apply(desired);
    return awaitCompletion();
  }

  /**
   * Evicts a random pod. If the eviction is refused, waits and tries once more. Returns the message
   * that explains a refusal or a wait for room; empty if there is neither.
   */
  private Optional<String> drain() {
    List<StoredObject> pods = env.user().pods();
    ObjectKey pod = pods.get(random.nextInt(pods.size())).key();
    if (!evict(pod)) {
      env.engine().run(RECOUNT);
      if (!evict(pod)) {
        return message(Reason.EVICTION_WOULD_LOSE_DATA)
            .or(() -> Optional.of("the eviction of " + pod + " was refused"));
      }
    }
    return awaitCompletion();
  }

  private boolean evict(ObjectKey pod) {
    return new EvictionApi(env.kubernetes().store())
            .evict(StoreWriter.DRAIN, pod, WriteCondition.ANY)
        instanceof WriteResponse.Accepted;
  }

  /**
   * Runs until the change ends, and approves a canary pod if needed. If the change waits for room
   * instead, returns the message from the status.
   */
  private Optional<String> awaitCompletion() {
    env.engine().run(PAUSE);
    env.engine()
        .runUntil(
            () ->
                oracles.convergence().isConverged()
                    || refusesDrains()
                    || waitForRoom().isPresent()
                    || message(Reason.AWAITING_CANARY_APPROVAL).isPresent()
                    || hasFailed(),
            TIMEOUT);
    if (hasFailed() || waitForRoom().isPresent()) {
      return waitForRoom();
    }
    if (message(Reason.AWAITING_CANARY_APPROVAL).isPresent()) {
      approveCanary();
      return awaitCompletion();
    }
    if (!env.engine().runUntil(oracles.convergence()::isConverged, RECOUNT)) {
      message(Reason.EVICTION_WOULD_LOSE_DATA).ifPresent(capacity::drainsRefused);
      oracles.convergence().requireWithin(Duration.ZERO);
    }
    return Optional.empty();
  }

  private boolean refusesDrains() {
    return env.user().isInPhase(ClusterPhase.COMPLETED)
        && message(Reason.EVICTION_WOULD_LOSE_DATA).isPresent();
  }

  private void approveCanary() {
    env.engine().run(flag("long review", 0.3) ? CANARY_REVIEW : PAUSE);
    message(Reason.AWAITING_CANARY_APPROVAL)
        .flatMap(message -> APPROVAL.matcher(message).results().findFirst())
        .ifPresent(command -> env.user().annotate(command.group(1), command.group(2)));
  }

  private Optional<String> waitForRoom() {
    return FittingChangeOracle.WAITS.stream()
        .flatMap(reason -> message(reason).stream())
        .findFirst();
  }

  private Optional<String> message(Reason reason) {
    return env.user()
        .cluster()
        .orElseThrow()
        .clusterStatus()
        .problem(reason)
        .map(List::of)
        .map(Problem::describe);
  }

  /** The workload goes on after a false alarm, which would otherwise hide a later loss. */
  private boolean hasFailed() {
    return oracles.violations().all().stream().anyMatch(OracleViolation::blocksRelease);
  }

  private String image() {
    return "aerospike:ce-8.1.2." + version;
  }

  private boolean flag(String name, double probability) {
    return env.faultScheduler().flag("cluster", name, random.happens(probability));
  }
}
