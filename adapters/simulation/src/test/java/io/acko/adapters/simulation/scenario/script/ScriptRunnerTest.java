package io.acko.adapters.simulation.scenario.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.report.SimulationReport;
import io.acko.adapters.simulation.scenario.SpecBuilder;
import io.acko.adapters.simulation.scenario.script.ScriptEvent.Trigger;
import io.acko.adapters.simulation.scenario.timeline.EventLog.Entry;
import io.acko.adapters.simulation.scenario.timeline.ObservedProblem;
import io.acko.adapters.simulation.scenario.timeline.RunRecording;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ScriptRunnerTest {
  private static final ClusterKey KEY = new ClusterKey("data", "demo");

  private static final Trigger ROLLING = new Trigger.Rolling();

  @Test
  @Tag("full")
  void keepsAddingWriteOnceRecords() {
    RunRecording seen =
        runScenario(
            script(new SpecBuilder().size(2), 4),
            event(at(1_800), new ScriptAction.FailNode("demo-0-0")),
            event(at(1_800), new ScriptAction.FailNode("demo-0-1")));

    assertThat(problems(seen))
        .as("a hundred each: filled, rewritten and added")
        .anyMatch(text -> text.matches("2\\d\\d of 3\\d\\d acknowledged records .*"));
  }

  @Test
  @Tag("full")
  void drainDuringRollingRestartLosesNothing() {
    RunRecording seen =
        runScenario(
            script(new SpecBuilder().size(8), 9),
            event(at(10), image(8)),
            event(ROLLING, new ScriptAction.Drain("host-c")),
            event(at(900), new ScriptAction.RestoreNode("host-c")));

    assertThat(seen.problems()).isEmpty();
    assertThat(texts(seen))
        .containsSubsequence(
            "drains host-c",
            "drain is blocked: the PDB protects demo-0-2",
            "drain of host-c finished",
            "host-c is schedulable again")
        .containsOnlyOnce("drain is blocked: the PDB protects demo-0-2");
    assertThat(seen.chart().minAvailable()).isEqualTo(7);
    assertThat(seen.chart().last().acknowledged()).isGreaterThan(100);
  }

  @Test
  void drainOfStableClusterEvictsImmediately() {
    RunRecording seen =
        runScenario(
            script(new SpecBuilder().size(3), 4), event(at(60), new ScriptAction.Drain("host-c")));

    assertThat(seen.problems()).isEmpty();
    assertThat(texts(seen))
        .containsSubsequence("drain evicts demo-0-0", "drain of host-c finished")
        .noneMatch(text -> text.startsWith("drain is blocked"));
  }

  @Test
  @Tag("full")
  void isDeterministic() {
    Script script =
        script(
            new SpecBuilder().size(4),
            5,
            event(at(5), image(4)),
            event(ROLLING, new ScriptAction.OperatorCrash()));

    assertThat(ScriptRunner.run(script, "one")).isEqualTo(ScriptRunner.run(script, "one"));
  }

  @Test
  void reportsDataLossFromTwoNodeFailures() {
    RunRecording seen =
        runScenario(
            script(new SpecBuilder().size(4), 6),
            event(at(60), new ScriptAction.FailNode("demo-0-1")),
            event(at(61), new ScriptAction.FailNode("demo-0-2")));

    assertThat(seen.passed()).isFalse();
    assertThat(problems(seen))
        .anyMatch(text -> text.matches("\\d+ of \\d+ acknowledged records in namespace test .*"));
    assertThat(texts(seen)).anyMatch(text -> text.endsWith(" acknowledged records are missing"));
    assertThat(seen.chart().last().missing()).isPositive();
  }

  @Test
  @Tag("full")
  void reportsWhyClusterIsNotStable() {
    RunRecording seen =
        runScenario(
            script(new SpecBuilder().size(3), 4),
            event(
                at(5),
                new ScriptAction.Apply(new SpecBuilder().size(3).paused(true).build(), "pauses")),
            event(ROLLING, new ScriptAction.Force()));

    assertThat(problems(seen))
        .singleElement()
        .asString()
        .contains("the event did not trigger within the time limit: Paused");
  }

  @Test
  void hibernatedRecordsAreNotReportedAsMissing() {
    JsonObject isHibernating = new SpecBuilder().size(3).pvcs(true).hibernated(true).build();
    RunRecording seen =
        runScenario(
            script(new SpecBuilder().size(3).pvcs(true), 4),
            event(at(60), new ScriptAction.Apply(isHibernating, "hibernate")));

    assertThat(problems(seen))
        .anyMatch(text -> text.contains("cannot be read back"))
        .noneMatch(text -> text.contains("are missing"));
  }

  @Test
  void countsAServerThatStopsWithTheFirstAction() {
    RunRecording seen =
        runScenario(
            script(new SpecBuilder().size(4), 5),
            event(at(0), new ScriptAction.FailNode("demo-0-0")));

    assertThat(seen.chart().minAvailable()).isEqualTo(3);
  }

  @Test
  void reportsAnUnmetExpectation() {
    ScriptAction expect =
        new ScriptAction.Expect(new Expectation(Expectation.Subject.READY_PODS, "2"));

    assertThat(problems(runScenario(script(new SpecBuilder().size(1), 2), event(at(0), expect))))
        .containsExactly("READY_PODS: expected 2, but was 1");
  }

  @Test
  @Tag("full")
  void reportsUnknownRecordCountWhenNoNodeIsLeft() {
    RunRecording seen =
        runScenario(
            script(new SpecBuilder().size(1), 1),
            event(at(10), new ScriptAction.FailNode("host-a")));

    assertThat(seen.passed()).isFalse();
    assertThat(SimulationReport.render(seen))
        .contains(
            "unknown (no Aerospike node is available)", "missing records: unknown at the end");
  }

  @Test
  void reportsUnknownPodAndNode() {
    RunRecording seen =
        runScenario(
            script(new SpecBuilder().size(3), 4),
            event(at(5), new ScriptAction.Crash("demo-0-7")),
            event(at(6), new ScriptAction.Drain("demo-7-7")));

    assertThat(problems(seen))
        .containsExactly(
            "pod 'demo-0-7' does not exist; existing pods: demo-0-0, demo-0-1, demo-0-2",
            "'demo-7-7' is neither a Kubernetes node nor a scheduled pod");
  }

  @Test
  void reportsClusterThatNeverBecomesReady() {
    RunRecording seen = runScenario(script(new SpecBuilder().size(3).enterprise(true), 4));

    assertThat(problems(seen))
        .singleElement()
        .asString()
        .startsWith("the initial cluster did not become");
  }

  private static ScriptAction image(int size) {
    return new ScriptAction.Apply(
        new SpecBuilder().size(size).image("aerospike:ce-8.1.2.0").build(), "upgrades");
  }

  private static Trigger at(int seconds) {
    return new Trigger.At(Duration.ofSeconds(seconds));
  }

  private static ScriptEvent event(Trigger moment, ScriptAction action) {
    return new ScriptEvent(moment, action);
  }

  private static Script script(SpecBuilder specBuilder, int nodes, ScriptEvent... events) {
    JsonObject spec = specBuilder.build();
    Script.Writer writer = new Script.Writer("test", 100, Duration.ofSeconds(1), /* deletes= */ 0);
    return new Script(
        KEY,
        spec,
        Map.of(),
        1,
        nodes,
        0,
        1,
        List.of(writer),
        Duration.ofHours(2),
        Arrays.asList(events));
  }

  private static RunRecording runScenario(Script script, ScriptEvent... events) {
    return ScriptRunner.run(
        new Script(
            script.cluster(),
            script.spec(),
            script.templates(),
            script.seed(),
            script.nodes(),
            script.fillPercent(),
            script.migrationSlowdown(),
            script.writers(),
            script.limit(),
            Arrays.asList(events)),
        "test");
  }

  private static List<String> texts(RunRecording recording) {
    return recording.timeline().entries().stream().map(Entry::text).toList();
  }

  private static List<String> problems(RunRecording recording) {
    return recording.problems().stream().map(ObservedProblem::text).toList();
  }
}
