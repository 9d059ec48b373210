package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.operator.CrashPlan;
import io.acko.domain.status.Category;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reports a node that is unreachable, has left or has split from its cluster. */
@SimulationTest
class MissingMemberTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(20);
  private static final String RESTORED = "MembershipRestored";

  /** The simulated poll returns at once, whereas the real one waits up to 2 s for a node. */
  private static final Duration BOUND = Duration.ofSeconds(13);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(7);

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
  @Tag("full")
  void reportsUnreachableNodeAtEveryPhaseOfThePoll(int second) {
    startWithSize(3);
    cluster.advance(Duration.ofSeconds(second));

    muteAndRestore();
  }

  @Test
  void reportsUnreachableNodeWhilePaused() {
    startWithSize(3);
    change(spec -> spec.paused(true));

    muteAndRestore();
  }

  @Test
  void reportsUnreachableNodeWhileTheBreakerIsOpen() {
    startWithSize(3);
    change(spec -> spec.enterprise(true));
    assertThat(cluster.status().trueCondition(ConditionType.CIRCUIT_BREAKER_OPEN)).isPresent();

    muteAndRestore();
  }

  @Test
  void namesOnlyTheMinorityOfASplitAcrossAnOperatorRestart() {
    startWithSize(3);
    cluster.isolatePod("demo-0-0", Duration.ofMinutes(3));
    requireReported("MemberSplit", "demo-0-0");
    assertThat(missing().orElseThrow().message()).doesNotContain("demo-0-1", "demo-0-2");

    cluster.crashOperator();

    requireRestored("MemberSplit", "demo-0-0");
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void crashBetweenEventAndStatusWriteRepeatsNoEvent(long write) {
    startWithSize(3);
    AtomicLong writes = new AtomicLong();
    cluster
        .env()
        .operator()
        .setCrashPlan(
            _ ->
                writes.incrementAndGet() == write
                    ? CrashPlan.CrashPoint.AFTER
                    : CrashPlan.CrashPoint.NOT_NOW);
    mute("demo-0-1");
    cluster.advance(Duration.ofMinutes(1));
    writes.set(0);
    mute();

    requireRestored("MemberUnreachable", "demo-0-1");
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void reportsPodThatTheUserDeleted(int size) {
    startWithSize(size);
    cluster.deletePod("demo-0-1");

    requireReported("MemberLeft", "demo-0-1");
    requireRestored("MemberLeft", "demo-0-1");
  }

  @Test
  void reportsSecondNodeWhileTheFirstIsMissing() {
    startWithSize(3);
    mute("demo-0-1");
    requireReported("MemberUnreachable", "demo-0-1");
    mute("demo-0-1", "demo-0-2");
    requireReported("MemberUnreachable", "demo-0-2");

    assertThat(memberEvents())
        .hasSize(2)
        .filteredOn(event -> event.contains("demo-0-2"))
        .hasSize(1);
  }

  @Test
  @Tag("full")
  void repeatedOutagesShareOnePairOfEventsFromTheFourthOn() {
    startWithSize(3);
    for (int outage = 0; outage < 10; outage++) {
      mute("demo-0-1");
      cluster.advance(BOUND);
      assertThat(missing().orElseThrow().message()).contains("demo-0-1 does not respond");
      mute();
      cluster.advance(BOUND);
    }
    assertThat(missing().orElseThrow().message()).contains("demo-0-1 is back");
    assertThat(memberEvents()).hasSize(7);

    cluster.advance(Duration.ofMinutes(12));
    assertThat(memberEvents()).hasSize(8);

    mute("demo-0-1");
    cluster.advance(BOUND);
    mute();
    cluster.advance(BOUND);
    assertThat(memberEvents()).hasSize(10);
  }

  @Test
  @Tag("full")
  void changesByTheOperatorEmitNoMemberEvents() {
    cluster.spec().pvcs(true);
    startWithSize(3);

    for (Consumer<SpecBuilder> edit :
        List.<Consumer<SpecBuilder>>of(
            spec -> spec.pullSecret("b"),
            spec -> spec.size(5),
            spec -> spec.size(2),
            spec -> spec.racks(2),
            spec -> spec.hibernated(true),
            spec -> spec.hibernated(false))) {
      change(edit);
      cluster.await(() -> cluster.isTrue(ConditionType.READY));
      assertThat(memberEvents()).isEmpty();
    }
    assertThat(cluster.status().members()).hasSize(2);
  }

  private void muteAndRestore() {
    mute("demo-0-1");
    requireReported("MemberUnreachable", "demo-0-1");
    cluster.advance(Duration.ofMinutes(1));
    long calls = cluster.apiWrites();
    cluster.advance(Duration.ofMinutes(3));
    assertThat(cluster.apiWrites()).isEqualTo(calls);
    mute();
    cluster.advance(BOUND);
    assertThat(missing()).isEmpty();
    requireRestored("MemberUnreachable", "demo-0-1");
  }

  private void requireReported(String reason, String pod) {
    cluster.advance(BOUND);
    assertThat(memberEvents()).anyMatch(event -> event.startsWith(reason + " " + pod));
    assertThat(cluster.status().members().get(pod).isMissing()).isEqualTo(missing().isPresent());
    missing().ifPresent(_ -> assertThat(cluster.status().phaseReason()).contains(pod));
    assertThat(missing().isPresent() || memberEvents().size() == 2).isTrue();
  }

  private void requireRestored(String reason, String pod) {
    cluster.await(() -> missing().isEmpty());
    cluster.advance(Duration.ofMinutes(2));
    assertThat(memberEvents())
        .satisfiesExactlyInAnyOrder(
            event -> assertThat(event).startsWith(reason + " " + pod),
            event -> assertThat(event).startsWith(RESTORED + " " + pod));
  }

  private void startWithSize(int size) {
    cluster.withTimeout(TIMEOUT).startOperator();
    change(spec -> spec.size(size));
    cluster.await(() -> cluster.isTrue(ConditionType.READY));
    cluster.advance(Duration.ofMinutes(1));
  }

  private void change(Consumer<SpecBuilder> edit) {
    cluster.edit(edit).advance(Duration.ofSeconds(30));
  }

  private void mute(String... pods) {
    cluster.env().aerospike().mute(pod -> List.of(pods).contains(pod.key().name()));
  }

  private List<String> memberEvents() {
    return cluster.events().stream()
        .map(event -> event.reason() + " " + event.message())
        .filter(event -> event.startsWith("Member"))
        .toList();
  }

  private Optional<Problem> missing() {
    return cluster.status().problem(Category.MEMBER);
  }
}
