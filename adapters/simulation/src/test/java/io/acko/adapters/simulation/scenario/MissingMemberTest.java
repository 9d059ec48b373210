package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.operator.CrashPlan;
import io.acko.domain.status.Category;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reports a node that is unreachable, has left or has split from its cluster. */
class MissingMemberTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(20);
  private static final String RESTORED = "MembershipRestored";

  /** The simulated poll returns at once, whereas the real one waits up to 2 s for a node. */
  private static final Duration BOUND = Duration.ofSeconds(13);

  private final SimulationEnvironment env = new SimulationEnvironment(new Seed(7), 100);

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
  @Tag("full")
  void reportsUnreachableNodeAtEveryPhaseOfThePoll(int second) {
    start(3);
    env.engine().run(Duration.ofSeconds(second));

    muteAndRestore();
  }

  @Test
  void reportsUnreachableNodeWhilePaused() {
    start(3);
    change(spec -> spec.paused(true));

    muteAndRestore();
  }

  @Test
  void reportsUnreachableNodeWhileTheBreakerIsOpen() {
    start(3);
    change(spec -> spec.enterprise(true));
    assertThat(status().trueCondition(ConditionType.CIRCUIT_BREAKER_OPEN)).isPresent();

    muteAndRestore();
  }

  @Test
  void namesOnlyTheMinorityOfASplitAcrossAnOperatorRestart() {
    start(3);
    new NodeFaults(env).cutOff(pod("demo-0-0"), Duration.ofMinutes(3));
    requireReported("MemberSplit", "demo-0-0");
    assertThat(missing().orElseThrow().message()).doesNotContain("demo-0-1", "demo-0-2");

    env.operator().crash();

    requireRestored("MemberSplit", "demo-0-0");
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void crashBetweenEventAndStatusWriteRepeatsNoEvent(long write) {
    start(3);
    AtomicLong writes = new AtomicLong();
    env.operator()
        .setCrashPlan(
            _ ->
                writes.incrementAndGet() == write
                    ? CrashPlan.CrashPoint.AFTER
                    : CrashPlan.CrashPoint.NOT_NOW);
    mute("demo-0-1");
    env.engine().run(Duration.ofMinutes(1));
    writes.set(0);
    mute();

    requireRestored("MemberUnreachable", "demo-0-1");
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void reportsPodThatTheUserDeleted(int size) {
    start(size);
    env.user().delete(Kinds.POD, "demo-0-1");

    requireReported("MemberLeft", "demo-0-1");
    requireRestored("MemberLeft", "demo-0-1");
  }

  @Test
  void reportsSecondNodeWhileTheFirstIsMissing() {
    start(3);
    mute("demo-0-1");
    requireReported("MemberUnreachable", "demo-0-1");
    mute("demo-0-1", "demo-0-2");
    requireReported("MemberUnreachable", "demo-0-2");

    assertThat(events()).hasSize(2).filteredOn(event -> event.contains("demo-0-2")).hasSize(1);
  }

  @Test
  void repeatedOutagesShareOnePairOfEventsFromTheFourthOn() {
    start(3);
    for (int outage = 0; outage < 10; outage++) {
      mute("demo-0-1");
      env.engine().run(BOUND);
      assertThat(missing().orElseThrow().message()).contains("demo-0-1 does not respond");
      mute();
      env.engine().run(BOUND);
    }
    assertThat(missing().orElseThrow().message()).contains("demo-0-1 is back");
    assertThat(events()).hasSize(7);

    env.engine().run(Duration.ofMinutes(12));
    assertThat(events()).hasSize(8);

    mute("demo-0-1");
    env.engine().run(BOUND);
    mute();
    env.engine().run(BOUND);
    assertThat(events()).hasSize(10);
  }

  @Test
  @Tag("full")
  void changesByTheOperatorEmitNoMemberEvents() {
    env.user().spec().pvcs(true);
    start(3);

    for (UnaryOperator<SpecBuilder> edit :
        List.<UnaryOperator<SpecBuilder>>of(
            spec -> spec.pullSecret("b"),
            spec -> spec.size(5),
            spec -> spec.size(2),
            spec -> spec.racks(2),
            spec -> spec.hibernated(true),
            spec -> spec.hibernated(false))) {
      change(edit);
      await(() -> status().trueCondition(ConditionType.READY).isPresent());
      assertThat(events()).isEmpty();
    }
    assertThat(status().members()).hasSize(2);
  }

  private void muteAndRestore() {
    mute("demo-0-1");
    requireReported("MemberUnreachable", "demo-0-1");
    env.engine().run(Duration.ofMinutes(1));
    long calls = env.kubernetes().api().calls();
    env.engine().run(Duration.ofMinutes(3));
    assertThat(env.kubernetes().api().calls()).isEqualTo(calls);
    mute();
    env.engine().run(BOUND);
    assertThat(missing()).isEmpty();
    requireRestored("MemberUnreachable", "demo-0-1");
  }

  private void requireReported(String reason, String pod) {
    env.engine().run(BOUND);
    assertThat(events()).anyMatch(event -> event.startsWith(reason + " " + pod));
    assertThat(status().members().get(pod).isMissing()).isEqualTo(missing().isPresent());
    missing().ifPresent(_ -> assertThat(status().phaseReason()).contains(pod));
    assertThat(missing().isPresent() || events().size() == 2).isTrue();
  }

  private void requireRestored(String reason, String pod) {
    await(() -> missing().isEmpty());
    env.engine().run(Duration.ofMinutes(2));
    assertThat(events())
        .satisfiesExactlyInAnyOrder(
            event -> assertThat(event).startsWith(reason + " " + pod),
            event -> assertThat(event).startsWith(RESTORED + " " + pod));
  }

  private void start(int size) {
    env.operator().start();
    change(spec -> spec.size(size));
    await(() -> status().trueCondition(ConditionType.READY).isPresent());
    env.engine().run(Duration.ofMinutes(1));
  }

  private void change(UnaryOperator<SpecBuilder> edit) {
    var _ = edit.apply(env.user().spec());
    env.user().applySpec();
    env.engine().run(Duration.ofSeconds(30));
  }

  private void mute(String... pods) {
    env.aerospike().mute(pod -> List.of(pods).contains(pod.key().name()));
  }

  private StoredObject pod(String name) {
    return env.user().pods().stream()
        .filter(pod -> pod.key().name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private List<String> events() {
    return env.kubernetes().store().list(Kinds.EVENT).stream()
        .map(StoredObject::written)
        .map(event -> event.text("reason").orElse("") + " " + event.text("message").orElse(""))
        .filter(event -> event.startsWith("Member"))
        .toList();
  }

  private void await(BooleanSupplier done) {
    assertThat(env.engine().runUntil(done::getAsBoolean, TIMEOUT))
        .as(() -> status().phaseReason())
        .isTrue();
  }

  private Optional<Problem> missing() {
    return status().problem(Category.MEMBER);
  }

  private ClusterStatus status() {
    return env.user().cluster().orElseThrow().clusterStatus();
  }
}
