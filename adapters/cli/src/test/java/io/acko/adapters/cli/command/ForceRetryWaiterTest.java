package io.acko.adapters.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.cli.command.ResourceWatcher.Result;
import io.acko.adapters.cli.output.ProgressPrinter;
import io.acko.adapters.crd.mapping.StatusMapping;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.operator.StoreForceRetryRequester;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.application.usecase.ForceRetry;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.Category;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@code acko force-reconcile} against the operator on a simulated cluster. */
@Tag("full")
class ForceRetryWaiterTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final SimulationEnvironment env = new SimulationEnvironment(new Seed(1), 10);
  private final StringWriter out = new StringWriter();

  @BeforeEach
  void createCluster() {
    env.user()
        .spec()
        .size(2)
        .replicationFactor(1)
        .pvcs(false)
        .breaker(JsonObject.build().put("failureThreshold", 2).build());
    env.operator().start();
    applyUntil(ClusterPhase.COMPLETED);
  }

  @Test
  void reportsSuccessOnceTheCauseHasEnded() {
    env.writeRejections().reject(Kinds.STATEFUL_SET, ApiFault.serverError(), 2);
    env.user().spec().size(3);
    applyUntil(ClusterPhase.BACKOFF_ACTIVE);

    assertResult(force(), 0, "its circuit breaker is closed");
  }

  @Test
  void reportsPermanentFailureWithItsCauseAndTheNextTrial() {
    env.user().spec().enterprise(true);
    applyUntil(ClusterPhase.BACKOFF_ACTIVE);

    assertResult(force(), 1, "failed again (PermanentError)", "xdr", "next trial is in ");
  }

  @Test
  void retryOfAnEarlierRequestIsNotTheResult() {
    env.user().spec().enterprise(true);
    applyUntil(ClusterPhase.BACKOFF_ACTIVE);
    request();
    env.engine().runUntil(() -> status().breaker().openCount() == 2, TIMEOUT);

    assertResult(force(), 1, "failed again");
    assertThat(status().breaker().openCount()).isEqualTo(3);
  }

  @Test
  void awaitsThePreflightBeforeATransientFailure() {
    env.writeRejections().reject(Kinds.STATEFUL_SET, ApiFault.serverError(), Integer.MAX_VALUE);
    env.user().spec().protoFdMax(20_000);
    applyUntil(ClusterPhase.BACKOFF_ACTIVE);
    env.engine().run(Duration.ofMinutes(1));

    assertResult(force(), 1, "failed again", "keeps retrying");
    assertThat(out.toString()).contains("preflight pod");
  }

  @Test
  void reportsBlockedChange() {
    env.user().spec().operation("PodRestart", "restart-1");
    env.user().applySpec();
    env.engine()
        .runUntil(() -> status().problem(Category.BLOCKED).isPresent(), Duration.ofMinutes(15));

    assertResult(force(), 4, "is blocked (LastReplica)");
  }

  @Test
  void reportsPausedCluster() {
    env.user().spec().paused(true);
    applyUntil(ClusterPhase.PAUSED);

    assertResult(force(), 4, "is paused");
  }

  @Test
  void timesOutWithoutALeader() {
    env.operator().lease().setHeld(false);

    assertResult(force(), 5, "Check that the operator runs");
  }

  private static void assertResult(Result result, int exitCode, String... texts) {
    assertThat(result.message()).contains(texts);
    assertThat(result.exitCode()).isEqualTo(exitCode);
  }

  private void applyUntil(ClusterPhase phase) {
    env.user().applySpec();
    assertThat(
            env.engine()
                .runUntil(
                    () -> status().phase().equals(Optional.of(phase)), Duration.ofMinutes(10)))
        .isTrue();
  }

  private void request() {
    var cluster = env.user().cluster().orElseThrow().key();
    var _ =
        new ForceRetry(new StoreForceRetryRequester(env.kubernetes().store()))
            .force(new ClusterKey(cluster.namespace(), cluster.name()), env.engine().now());
  }

  private Result force() {
    request();
    return new ForceRetryWaiter(new ProgressPrinter(new PrintWriter(out), false), env.engine()::now)
        .await(new ResourceWatcher(this::read, env.engine()::now, env.engine()::run), TIMEOUT);
  }

  private ClusterStatus status() {
    return env.user().cluster().orElseThrow().clusterStatus();
  }

  private ReadResult<JsonObject> read() {
    return new ReadResult.Found<>(
        env.user().cluster().orElseThrow().body().with("status", StatusMapping.write(status())));
  }
}
