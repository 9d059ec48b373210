package io.acko.adapters.simulation.scenario.script;

import io.acko.adapters.simulation.aerospike.data.MigrationRate;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.World;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.operator.OperatorWiring;
import io.acko.adapters.simulation.oracle.NoExceptionOracle;
import io.acko.adapters.simulation.oracle.OracleViolations;
import io.acko.adapters.simulation.scenario.ClientLoad;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.adapters.simulation.scenario.chart.ObservedProblem;
import io.acko.adapters.simulation.scenario.chart.RunRecording;
import io.acko.adapters.simulation.scenario.chart.TimelineRecorder;
import io.acko.adapters.simulation.scenario.script.ScriptEvent.Moment;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Runs a scenario file from cluster creation until the cluster is stable again. */
public final class ScriptRunner {
  private static final int TRACE_KEPT = 1;
  private static final Duration CREATION = Duration.ofMinutes(30);

  /** Extra time for late effects, such as one more status write. */
  private static final Duration AFTERWARDS = Duration.ofMinutes(1);

  private final Script script;
  private final SimulationEnvironment env;
  private final World world;
  private final TimelineRecorder recorder;
  private final ScriptedNodes nodes;
  private final ScriptActionExecutor executor;
  private final QuiescenceCheck quiescence;
  private final DisruptedPods disrupted = new DisruptedPods();
  private final OracleViolations violations;
  private final List<ObservedProblem> problems = new ArrayList<>();
  private Duration begin = Duration.ZERO;

  private ScriptRunner(Script script) {
    this.script = script;
    env =
        new SimulationEnvironment(
            new Seed(script.seed()), TRACE_KEPT, script.cluster(), speed(script.slower()));
    world = env.world();
    ScriptedApiFaults apiFaults = new ScriptedApiFaults(world);
    recorder = new TimelineRecorder(env, script.cluster());
    nodes = new ScriptedNodes(env, script.nodes(), recorder);
    executor = new ScriptActionExecutor(env, script.cluster(), nodes, apiFaults, recorder);
    quiescence = new QuiescenceCheck(env, nodes, apiFaults);
    violations = new OracleViolations(world);
    env.operator().watch(new NoExceptionOracle(violations));
    env.kubernetes().store().listen(disrupted);
  }

  private static MeshSettings speed(int slower) {
    MeshSettings fast = MeshSettings.fast();
    MigrationRate pace = fast.pace();
    return new MeshSettings(
        fast.partitions(),
        fast.tempo(),
        new MigrationRate(pace.microsAPartition() * slower, pace.microsARecord() * slower));
  }

  /** Runs the script. The same script always gives the same recording. */
  public static RunRecording play(Script script, String title) {
    return play(script, title, OperatorWiring.DIRECT);
  }

  /** Like {@link #play(Script, String)}, with another wiring of the operator. */
  public static RunRecording play(Script script, String title, OperatorWiring wiring) {
    ScriptRunner runner = new ScriptRunner(script);
    runner.env.operator().wireBy(wiring);
    return runner.play(title);
  }

  private RunRecording play(String title) {
    create();
    if (!world.runUntil(quiescence::holds, CREATION)) {
      problem("the initial cluster did not become ready: " + quiescence.missing());
      return recorder.performance(title, problems);
    }
    recorder.beginHere();
    begin = world.clock().elapsed();
    write();
    if (script.cues().stream().allMatch(this::execute)) {
      awaitStable();
    }
    requireEveryWrite();
    violations.all().forEach(found -> problem(found.message()));
    return recorder.performance(title, problems);
  }

  private void create() {
    JsonObject whole =
        JsonObject.build()
            .put("apiVersion", ObjectKind.AEROSPIKE_CLUSTER.apiVersion())
            .put("kind", Kinds.CLUSTER)
            .put(
                "metadata",
                JsonObject.build()
                    .put("name", script.cluster().name())
                    .put("namespace", script.cluster().namespace())
                    .build())
            .put("spec", script.spec())
            .build();
    env.operator().start();
    var _ =
        env.kubernetes().store().create(StoreWriter.USER, ObjectKey.of(script.cluster()), whole);
  }

  private void write() {
    for (Script.Writer writer : script.writers()) {
      String name = "writer-" + writer.namespace();
      ClientLoad load =
          new ClientLoad(env, writer.namespace(), writer.keys(), writer.pause(), name);
      load.begin();
    }
  }

  /** Waits for the event's trigger and executes it. Returns false on timeout. */
  private boolean execute(ScriptEvent event) {
    boolean triggered =
        switch (event.moment()) {
          case Moment.At(Duration since) -> {
            Duration wait = since.minus(recorder.sinceBegin());
            world.run(wait.isNegative() ? Duration.ZERO : wait);
            yield true;
          }
          case Moment.Settled() ->
              world.runUntil(() -> quiescence.holds() || quiescence.isAsleep(), left());
          case Moment.Rolling() -> world.runUntil(disrupted::any, left());
        };
    if (!triggered) {
      problem(
          event.place()
              + ": the event did not trigger within the time limit: "
              + quiescence.missing());
      return false;
    }
    executor.perform(event.deed()).ifPresent(why -> problem(event.place() + ": " + why));
    return true;
  }

  private void awaitStable() {
    boolean settled = world.runUntil(quiescence::holds, left());
    world.run(AFTERWARDS);
    if (!settled || !world.runUntil(quiescence::holds, left())) {
      problem("the cluster did not become stable: " + quiescence.missing());
    }
  }

  private Duration left() {
    Duration left = script.limit().minus(recorder.sinceBegin());
    return left.isNegative() ? Duration.ZERO : left;
  }

  private void requireEveryWrite() {
    for (int i = 0; i < env.loads().size(); i++) {
      String namespace = script.writers().get(i).namespace();
      WriteAudit.of(namespace, env.loads().get(i).client()).ifPresent(this::problem);
    }
  }

  private void problem(String text) {
    problems.add(new ObservedProblem(world.clock().elapsed().minus(begin), text));
  }
}
