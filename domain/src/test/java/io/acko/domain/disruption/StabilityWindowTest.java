package io.acko.domain.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.FirstKeyReading;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.RestartReason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The stability window begins with the first reading of the cluster key. */
class StabilityWindowTest {
  private static final Duration WINDOW = ReconcileDelays.DEFAULT.stabilityWindow();
  private static final String REMAINING = "statistics/migrate_partitions_remaining";
  private static final DisruptionRequest RESTART =
      DisruptionRequest.restart(List.of("demo-0-2"), RestartReason.values()[0]);
  private static final DisruptionRequest SCALE_DOWN =
      DisruptionRequest.scaleDown("demo-0", 3, "demo-0-2");

  private final TestCluster cluster = TestCluster.stable(3);
  private DisruptionRequest request = RESTART;
  private Optional<FirstKeyReading> first = Optional.empty();

  @Test
  void overlapsWithMigrationsButStillRecordsFirst() {
    cluster.pod("demo-0-0").responses().set(REMAINING, "7");
    assertThat(check()).isInstanceOf(DisruptionCheckResult.Denied.class);
    cluster.later(WINDOW);
    assertThat(check()).isInstanceOf(DisruptionCheckResult.Denied.class);

    cluster.pod("demo-0-0").responses().set(REMAINING, "0");

    assertThat(check()).isInstanceOf(DisruptionCheckResult.AwaitingConfirmation.class);
    assertThat(check()).isInstanceOf(DisruptionCheckResult.Granted.class);
  }

  @Test
  void scaleDownOverlapsWithMigrationsButStillRecordsFirst() {
    request = SCALE_DOWN;
    overlapsWithMigrationsButStillRecordsFirst();
  }

  @Test
  void silentNodeBlocksAScaleDownAfterTheWindow() {
    request = SCALE_DOWN;
    read();
    cluster.later(WINDOW);
    assertThat(check()).isInstanceOf(DisruptionCheckResult.AwaitingConfirmation.class);

    cluster.pod("demo-0-0").unreachable();

    assertThat(check()).isInstanceOf(DisruptionCheckResult.Denied.class);
  }

  @Test
  void scaleDownDelayAfterAScaleUpBeginsWithTheRecord() {
    request = SCALE_DOWN;
    cluster.operatorState(cluster.operatorState().withSizeIncreaseTime(Optional.of(cluster.now())));
    read();
    cluster.later(Duration.ofMinutes(1));

    assertThat(remaining()).isEqualTo(ReconcileDelays.DEFAULT.scaleDownDelay());
  }

  @Test
  void onlyTheRestOfTheWindowIsWaitedFor() {
    read();
    cluster.later(Duration.ofSeconds(2));

    assertThat(remaining()).isEqualTo(WINDOW.minusSeconds(2));
  }

  @Test
  void newClusterKeyStartsTheWindowAgain() {
    read();
    cluster.later(WINDOW).joined("BEEF");

    assertThat(remaining()).isEqualTo(WINDOW);
  }

  @ParameterizedTest
  @CsvSource({"cluster_key, BEEF", "cluster_integrity, false", "cluster_is_member, false"})
  void oneDisagreeingNodeStartsTheWindowAgain(String statistic, String value) {
    read();
    cluster.later(WINDOW).pod("demo-0-1").responses().set("statistics/" + statistic, value);
    read();
    cluster.joined(TestCluster.KEY);

    assertThat(remaining()).isEqualTo(WINDOW);
  }

  @Test
  void crashedSidecarStartsTheWindowAgain() {
    read();
    TestCluster crashed = cluster.later(WINDOW).copy();
    crashed.pod("demo-0-1").failing(PodProblem.terminated("sidecar", "Error", 1, ""));
    first = FirstKeyReading.after(first, crashed.observed(), cluster.now());

    assertThat(remaining()).isEqualTo(WINDOW);
  }

  @Test
  void admittedEvictionRequiresTheWholeWindowAfterTheRecord() {
    ObservedCluster observed = read();
    ObservedObject pdb =
        observed.object(observed.resource().names().disruptionBudget()).orElseThrow();
    JsonObject status = JsonObject.of("disruptedPods", JsonObject.of("demo-0-0", "now"));
    cluster
        .later(WINDOW)
        .withObject(
            new ObservedObject(
                pdb.ref(),
                pdb.uid(),
                pdb.version(),
                pdb.owner(),
                false,
                pdb.body().with("status", status)));

    assertThat(remaining()).isEqualTo(WINDOW);
  }

  @ParameterizedTest
  @CsvSource({"150, 10, 5000", "50, 10, 5000", "250, 10, 7200", "1000, 20, 26690"})
  void slowerHeartbeatExtendsTheWindow(int interval, int timeout, long millis) {
    JsonObject config = cluster.spec().aerospikeConfig().orElseThrow();
    JsonObject heartbeat =
        JsonObject.of("interval", JsonValue.of(interval)).with("timeout", JsonValue.of(timeout));
    JsonObject slower =
        config.overlaidBy(JsonObject.of("network", JsonObject.of("heartbeat", heartbeat)));
    cluster.withSpec(ClusterSpec.read(cluster.spec().document().with("aerospikeConfig", slower)));

    assertThat(remaining()).isEqualTo(Duration.ofMillis(millis));
  }

  private Duration remaining() {
    check();
    return ((DisruptionCheckResult.AwaitingConfirmation) check()).remaining();
  }

  private ObservedCluster read() {
    ObservedCluster observed = cluster.observed();
    first = FirstKeyReading.after(first, observed, cluster.now());
    return observed.withFirstKeyReading(first);
  }

  private DisruptionCheckResult check() {
    DisruptionCheckResult result =
        DisruptionCheckResult.of(
            SafetyContext.of(read(), cluster.operatorState(), cluster.now()),
            request,
            ReconcileDelays.DEFAULT);
    if (result instanceof DisruptionCheckResult.AwaitingConfirmation waiting) {
      cluster.operatorState(waiting.state());
    }
    return result;
  }
}
