package io.acko.adapters.crd.mapping;

import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.BreakerHalfOpenState;
import io.acko.domain.breaker.BreakerOpenCause;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.CircuitBreakerState;
import io.acko.domain.breaker.ReconcileInputHash;
import io.acko.domain.failure.Advice;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.LastResort;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonNumber;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.placement.Placements;
import io.acko.domain.spec.OperationKind;
import io.acko.domain.spec.TemplateSnapshot;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ChangeProgress;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Copies;
import io.acko.domain.status.DeleteHistory;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.DynamicConfigChange;
import io.acko.domain.status.DynamicConfigRollout;
import io.acko.domain.status.DynamicConfigStatus;
import io.acko.domain.status.FaultTolerance;
import io.acko.domain.status.HibernationState;
import io.acko.domain.status.Journal;
import io.acko.domain.status.KnownDeletes;
import io.acko.domain.status.LastBackup;
import io.acko.domain.status.LastRestart;
import io.acko.domain.status.LostNode;
import io.acko.domain.status.Member;
import io.acko.domain.status.MigrationStatus;
import io.acko.domain.status.Milestones;
import io.acko.domain.status.NamespaceHistory;
import io.acko.domain.status.NamespaceStatus;
import io.acko.domain.status.OperationState;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.PodRestart;
import io.acko.domain.status.PodStatus;
import io.acko.domain.status.PossibleDataLoss;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import io.acko.domain.status.RecordedServer;
import io.acko.domain.status.Refill;
import io.acko.domain.status.RefillPlan;
import io.acko.domain.status.RestartReason;
import io.acko.domain.status.ScaleDownRollback;
import io.acko.domain.status.StableClusterSnapshot;
import io.acko.domain.status.Store;
import io.acko.domain.status.Truncation;
import io.acko.domain.status.TruncationReplay;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Generates random statuses and JSON documents from a seed. */
final class RandomStatusGenerator {
  private final Random random;

  RandomStatusGenerator(long seed) {
    random = new Random(seed);
  }

  ClusterStatus status() {
    return new ClusterStatus(
        maybe(() -> one(ClusterPhase.values())),
        text(),
        count(),
        text(),
        conditions(),
        pods(),
        random.nextLong(1_000_000_000_000L),
        text(),
        maybe(() -> map(2)),
        maybe(() -> map(3)),
        maybe(() -> map(3)),
        text(),
        maybe(this::time),
        maybe(this::count),
        maybe(() -> new MigrationStatus(random.nextBoolean(), count(), time())),
        count(),
        text(),
        new CircuitBreaker(state(), new ReconcileInputHash(text()), count()),
        new TreeMap<>(
            Map.of(
                "demo-0-0",
                new Member(
                    new Uid(text()), one(Member.State.values()), count(), maybe(this::time)))),
        some(this::text).toList(),
        operatorState(),
        maybe(this::templateSnapshot),
        maybe(this::text),
        maybe(this::text),
        some(() -> new PodRestart(time(), text(), new Uid(text()), text())).toList(),
        new TreeMap<>(
            Map.of(
                "test",
                new NamespaceStatus(
                    count(),
                    count(),
                    count(),
                    maybe(() -> one(Reason.values())),
                    some(this::text).toList(),
                    some(this::text).toList(),
                    maybe(() -> one(Reason.values())),
                    count(),
                    count(),
                    new NamespaceStatus.DiskPeak(count(), count(), count(), count() % 2 == 0),
                    maybe(this::text)))),
        maybe(this::progress),
        maybe(() -> new LastBackup(text(), time(), time(), text())),
        maybe(
            () ->
                new FaultTolerance(
                    new TreeMap<>(Map.of("a", 0, "b", 34)),
                    new TreeMap<>(Map.of("z", 100)),
                    List.of("b"),
                    List.of("z"),
                    new TreeMap<>(Map.of("a", "", "b", text())))),
        some(() ->
                new Problem(
                    one(Reason.values()), one(Problem.Severity.values()), text(), text(), advice()))
            .toList(),
        new Milestones(
            maybe(this::time),
            maybe(this::time),
            maybe(this::time),
            maybe(this::time),
            maybe(random::nextBoolean),
            random.nextBoolean(),
            random.nextBoolean()),
        new TreeMap<>(
            Map.of(
                "a",
                new Copies.Counted(count(), one(Copies.Medium.values()), some(this::text).toList()),
                "b",
                new Copies.Unknown(text()))));
  }

  private ChangeProgress progress() {
    return new ChangeProgress(
        "adding pod 1 of 2",
        count(),
        count(),
        count(),
        count(),
        maybe(() -> (long) count()),
        maybe(() -> Duration.ofSeconds(count())),
        maybe(this::time),
        maybe(() -> Duration.ofSeconds(count())),
        maybe(() -> new ChangeProgress.Sample(time(), count())));
  }

  /** Uses only fields that are valid in a template. */
  private TemplateSnapshot templateSnapshot() {
    return new TemplateSnapshot(
        "t-" + count(),
        text(),
        time(),
        random.nextBoolean(),
        JsonObject.build().put("size", count()).put("image", text()).build());
  }

  private PersistedOperatorState operatorState() {
    TreeMap<String, LostNode> lost = new TreeMap<>();
    some(this::text)
        .forEach(
            name ->
                lost.put(
                    name, new LostNode(new Uid(text()), text(), time(), random.nextBoolean())));
    return new PersistedOperatorState(
        new DisruptionState(
            maybe(this::snapshot),
            new TreeMap<>(Map.of(text(), namespaceHistory())),
            lost,
            new Journal(some(this::pendingDisruption).toList()),
            maybe(
                () ->
                    new ScaleDownRollback(
                        text(), count(), text(), random.nextLong(1_000_000_000_000L))),
            some(this::text).toList(),
            new TreeMap<>(Map.of(text(), text())),
            maybe(
                () ->
                    new Refill(
                        text(),
                        new Uid(text()),
                        maybe(() -> new Uid("uid-" + text())),
                        uids(),
                        refillPlan(),
                        time(),
                        one(Refill.Stage.values()),
                        text())),
            new TreeMap<>(Map.of(text(), List.of(new Uid(text())))),
            deletes()),
        maybe(this::rollout),
        maybe(this::operation),
        maybe(
            () ->
                new HibernationState(
                    new TreeMap<>(Map.of("demo-" + count(), count())), uids(), time())),
        maybe(
            () ->
                new PossibleDataLoss(
                    List.of(text()),
                    List.of(text()),
                    time(),
                    PossibleDataLoss.Kind.values()[
                        random.nextInt(PossibleDataLoss.Kind.values().length)])),
        maybe(this::time));
  }

  private DeleteHistory deletes() {
    Truncation truncation = new Truncation(text(), random.nextBoolean() ? "" : text(), count());
    KnownDeletes known =
        new KnownDeletes(
            new TreeMap<>(Map.of(text(), store())),
            new TreeMap<>(Map.of(text(), random.nextLong(1_000_000_000_000L))),
            List.of(text()),
            new TruncationReplay(
                maybe(() -> random.nextLong(1_000_000_000_000L)),
                List.of(text()),
                List.of(truncation)));
    return new DeleteHistory(
        new TreeMap<>(Map.of(text(), known)),
        maybe(() -> new DeleteHistory.Report(List.of(text()), List.of(text()), text())));
  }

  private StableClusterSnapshot snapshot() {
    return new StableClusterSnapshot(
        text(),
        uids(),
        time(),
        new TreeMap<>(Map.of(text(), count())),
        new TreeMap<>(Map.of(text(), text())));
  }

  private NamespaceHistory namespaceHistory() {
    Placements placements =
        Placements.of(List.of(text()), 1).remember(some(this::text).toList(), count());
    return new NamespaceHistory(text(), time(), placements, new TreeMap<>(Map.of(text(), store())));
  }

  private Store store() {
    return new Store(
        new RecordedServer(
            new Uid(text()), maybe(this::text), random.nextBoolean(), maybe(this::text)),
        uids(),
        maybe(() -> random.nextBoolean() ? "" : text()),
        random.nextBoolean(),
        maybe(this::text),
        random.nextBoolean());
  }

  private Disruption pendingDisruption() {
    return new Disruption(
        disruptionType(),
        uids(),
        random.nextBoolean(),
        text(),
        time(),
        one(Disruption.Stage.values()));
  }

  private OperationState operation() {
    return new OperationState(
        "run-" + count(),
        one(OperationKind.values()),
        one(OperationState.Stage.values()),
        uids(),
        new TreeSet<>(some(this::text).toList()),
        new TreeSet<>(some(this::text).toList()),
        text());
  }

  private DynamicConfigRollout rollout() {
    TreeMap<String, SortedMap<String, String>> before = new TreeMap<>();
    some(this::text)
        .forEach(
            _ ->
                before.put(
                    "demo-0-" + count(),
                    new TreeMap<>(Map.of("set-config:context=service;" + count() + "=", text()))));
    return new DynamicConfigRollout(
        text(),
        one(DynamicConfigRollout.Stage.values()),
        count(),
        uids(),
        texts(),
        before,
        texts(),
        time());
  }

  private RefillPlan refillPlan() {
    return new RefillPlan(List.of(text()), random.nextBoolean());
  }

  private DisruptionType disruptionType() {
    return one(
        new DisruptionType.Restart(one(RestartReason.values()), maybe(this::refillPlan)),
        new DisruptionType.Repair(one(RestartReason.values()), maybe(this::refillPlan)),
        scaleDown(),
        new DisruptionType.Hibernation());
  }

  private DisruptionType.ScaleDown scaleDown() {
    TreeMap<String, Long> records = new TreeMap<>();
    some(this::text).forEach(name -> records.put(name, random.nextLong(1_000_000_000_000L)));
    return new DisruptionType.ScaleDown(text(), count(), records);
  }

  private TreeMap<String, String> texts() {
    TreeMap<String, String> texts = new TreeMap<>();
    some(this::text).forEach(name -> texts.put(name, text()));
    return texts;
  }

  private TreeMap<String, Uid> uids() {
    TreeMap<String, Uid> uids = new TreeMap<>();
    some(this::text).forEach(name -> uids.put(name, new Uid(text())));
    return uids;
  }

  /** Returns an arbitrary JSON value. */
  JsonValue value(int depth) {
    return switch (random.nextInt(depth > 0 ? 8 : 6)) {
      case 0 -> JsonNull.NULL;
      case 1 -> JsonValue.of(random.nextBoolean());
      case 2 -> JsonValue.of(text());
      case 3 -> number();
      case 4 ->
          JsonValue.of(one("true", "-1", "99999999999999999999", "2026-02-31T00:00:00Z", "Open"));
      case 5 -> one(JsonObject.EMPTY, JsonArray.EMPTY);
      case 6 -> map(depth - 1);
      default -> JsonArray.of(some(() -> value(depth - 1)).toList());
    };
  }

  JsonObject map(int depth) {
    TreeMap<String, JsonValue> entries = new TreeMap<>();
    some(this::text).forEach(name -> entries.put(name, value(depth)));
    return new JsonObject(entries);
  }

  /** Returns an object that uses these field names at every level, with arbitrary values. */
  JsonObject mapOf(List<String> names, int depth) {
    TreeMap<String, JsonValue> entries = new TreeMap<>();
    for (String name : names) {
      if (random.nextInt(names.size()) < 12) {
        entries.put(
            name,
            switch (random.nextInt(depth > 0 ? 4 : 1)) {
              case 1 -> mapOf(names, depth - 1);
              case 2 -> JsonArray.of(mapOf(names, depth - 1), value(1));
              default -> value(1);
            });
      }
    }
    return new JsonObject(entries);
  }

  private JsonNumber number() {
    return new JsonNumber(
        switch (random.nextInt(4)) {
          case 0 -> BigDecimal.valueOf(random.nextInt());
          case 1 -> BigDecimal.valueOf(random.nextLong());
          case 2 -> new BigDecimal(new BigInteger(100, random));
          default -> BigDecimal.valueOf(random.nextInt(), random.nextInt(30) - 10);
        });
  }

  private CircuitBreakerState state() {
    BreakerOpenState open =
        new BreakerOpenState(
            one(BreakerOpenCause.values()),
            one(FailureReason.values()),
            text(),
            time(),
            time(),
            count(),
            count());
    return switch (random.nextInt(4)) {
      case 0 -> BreakerClosedState.CLEAN;
      case 1 -> BreakerClosedState.after(count(), maybe(this::time), reasons(), text());
      case 2 -> open;
      default -> new BreakerHalfOpenState(open);
    };
  }

  private EnumSet<FailureReason> reasons() {
    EnumSet<FailureReason> reasons = EnumSet.noneOf(FailureReason.class);
    some(() -> one(FailureReason.values())).forEach(reasons::add);
    return reasons;
  }

  private TreeMap<ConditionType, Condition> conditions() {
    TreeMap<ConditionType, Condition> conditions = new TreeMap<>();
    for (ConditionType type : ConditionType.values()) {
      if (random.nextBoolean()) {
        Condition.Status truth = one(Condition.Status.values());
        String reason = one("AllPodsReady", "A", "Waiting_for:x", "UserRequested");
        conditions.put(type, new Condition(type, truth, reason, text(), count(), time()));
      }
    }
    return conditions;
  }

  private TreeMap<String, PodStatus> pods() {
    TreeMap<String, PodStatus> pods = new TreeMap<>();
    some(this::text).forEach(name -> pods.put(name, pod()));
    return pods;
  }

  private PodStatus pod() {
    return new PodStatus(
        text(),
        text(),
        text(),
        count(),
        count(),
        count(),
        random.nextBoolean(),
        text(),
        text(),
        maybe(() -> one(DynamicConfigStatus.values())),
        some(() ->
                new DynamicConfigChange(text(), text(), text(), one(DynamicConfigStatus.values())))
            .toList(),
        random.nextBoolean(),
        maybe(this::time),
        maybe(() -> new LastRestart(one(RestartReason.values()), time())),
        maybe(this::text),
        maybe(this::text),
        some(this::text).toList(),
        maybe(() -> random.nextLong(1_000_000_000_000L)),
        maybe(this::text));
  }

  private Advice advice() {
    return new Advice(
        text(),
        command(),
        some(() -> new LastResort(text(), command(), text())).toList(),
        random.nextBoolean());
  }

  private Optional<String> command() {
    return maybe(this::text).filter(command -> !command.isEmpty());
  }

  private String text() {
    return one("", "a", "b-0", "1", "true", "null", "a\"b\\c\n", "데이터", "\uD83D\uDE00", "x: {y}");
  }

  private int count() {
    return random.nextInt(5) == 0 ? 0 : random.nextInt(1_000_000_000);
  }

  private Instant time() {
    return Instant.ofEpochSecond(random.nextInt(), one(0, 0, 5_000_000, 123_456_789));
  }

  private <T> Stream<T> some(Supplier<T> supplier) {
    return Stream.generate(supplier).limit(random.nextInt(4));
  }

  private <T> Optional<T> maybe(Supplier<T> supplier) {
    return random.nextBoolean() ? Optional.of(supplier.get()) : Optional.empty();
  }

  @SafeVarargs
  private <T> T one(T... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
