package io.acko.adapters.simulation.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.operator.InjectedBug;
import io.acko.adapters.simulation.scenario.Scenario;
import io.acko.adapters.simulation.scenario.timeline.RunRecording;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.failure.Failure;
import io.acko.domain.plan.StepOutcome;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nightly")
@Tag("planted-bugs")
class ProfileRunnerTest {
  private static final long NOISY = 44;

  /** Counts a write conflict as a failure. */
  private static final InjectedBug FAULT =
      new InjectedBug() {
        @Override
        public IoResponse onResponse(IoRequest call, IoResponse response) {
          return call instanceof IoRequest.Write
                  && response instanceof IoResponse.Executed(StepOutcome.Conflict(String why))
              ? new IoResponse.Executed(new StepOutcome.Failed(new Failure.Unexpected(why)))
              : response;
        }
      };

  @Test
  void printsShrunkRunAndRegressionTest() {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    List<RunRecording> shown = new ArrayList<>();
    ProfileRunner worlds =
        new ProfileRunner(
            new PrintWriter(out),
            new PrintWriter(err),
            recording -> {
              shown.add(recording);
              return recording.passed() ? 0 : 1;
            });

    int code = worlds.shrunk(() -> Scenario.of(NOISY).with(FAULT));

    assertThat(code).isEqualTo(1);
    assertThat(shown).singleElement().matches(recording -> !recording.passed());
    assertThat(err.toString()).contains(" of at most ", " choices left");
    assertThat(out.toString())
        .containsSubsequence(
            "random choices, in chronological order:",
            "VIOLATION TransientFailureOracle",
            "class Swarm44TransientFailureOracleTest",
            "void hasNoViolations()");
  }
}
