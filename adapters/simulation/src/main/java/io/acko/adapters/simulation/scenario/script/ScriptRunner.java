package io.acko.adapters.simulation.scenario.script;

import io.acko.adapters.simulation.aerospike.data.MigrationRate;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.oracle.NoExceptionOracle;
import io.acko.adapters.simulation.oracle.OracleViolations;
import io.acko.adapters.simulation.scenario.BulkFill;
import io.acko.adapters.simulation.scenario.ClientLoad;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.adapters.simulation.scenario.script.ScriptEvent.Trigger;
import io.acko.adapters.simulation.scenario.timeline.Attempt;
import io.acko.adapters.simulation.scenario.timeline.ObservedProblem;
import io.acko.adapters.simulation.scenario.timeline.RunRecording;
import io.acko.adapters.simulation.scenario.timeline.TimelineRecorder;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Runs a script from cluster creation until the cluster has settled, and checks the records. */
public final class ScriptRunner {
  private static final int TRACE_KEPT = 1;
  private static final Duration CREATION = Duration.ofMinutes(30);

  /** Extra time for late effects, such as one more status write. */
  private static final Duration AFTERWARDS = Duration.ofMinutes(1);

  /** The wait after the storage is filled, so that the idle operator observes the new usage. */
  private static final Duration USAGE_OBSERVED = Duration.ofMinutes(2);

  private static final Duration EVICTION_CHECK = Duration.ofSeconds(5);

  private final Script script;
  private final Predicate<ClusterStatus> endsEarly;
  private final SimulationEnvironment env;
  private final SimulationEngine engine;
  private final TimelineRecorder recorder;
  private final ScriptActionExecutor executor;
  private final QuiescenceCheck quiescence;
  private final DisruptedPods disrupted = new DisruptedPods();
  private final OracleViolations violations;
  private final List<ObservedProblem> problems = new ArrayList<>();
  private Duration begin = Duration.ZERO;

  private ScriptRunner(Script script, Predicate<ClusterStatus> endsEarly) {
    this.endsEarly = endsEarly;
    this.script = script;
    env =
        new SimulationEnvironment(
            new Seed(script.seed()),
            TRACE_KEPT,
            script.cluster(),
            speed(script.migrationSlowdown()));
    engine = env.engine();
    recorder = new TimelineRecorder(env, script.cluster());
    executor = new ScriptActionExecutor(env, script.cluster(), script.nodes(), recorder::add);
    quiescence = executor.quiescence();
    violations = new OracleViolations(engine);
    env.operator().addListener(new NoExceptionOracle(violations));
    env.kubernetes().store().listen(disrupted);
  }

  private static MeshSettings speed(int slower) {
    MeshSettings fast = MeshSettings.fast();
    MigrationRate pace = fast.migrationRate();
    return new MeshSettings(
        fast.partitions(),
        fast.timings(),
        new MigrationRate(pace.microsPerPartition() * slower, pace.microsPerRecord() * slower));
  }

  /** Runs the script. The same script always gives the same recording. */
  public static RunRecording run(Script script, String title) {
    return run(script, title, _ -> false);
  }

  /**
   * Runs the script, but stops waiting for a stable cluster as soon as {@code endsEarly} is true
   * for the cluster's status.
   */
  public static RunRecording run(Script script, String title, Predicate<ClusterStatus> endsEarly) {
    return new ScriptRunner(script, endsEarly).run(title);
  }

  private RunRecording run(String title) {
    create();
    if (!engine.runUntil(quiescence::isQuiescent, CREATION)) {
      problem("the initial cluster did not become ready: " + quiescence.pendingWork());
      return recorder.finish(title, problems);
    }
    List<ClientLoad> clients = script.writers().stream().map(this::client).toList();
    writeAndDelete(clients);
    // The PDB protects a single pod only once the operator has seen that it has records.
    if (env.user().pods().size() == 1) {
      clients.forEach(ClientLoad::fill);
      engine.run(USAGE_OBSERVED);
    }
    if (script.fillPercent() > 0) {
      BulkFill.to(env, script.fillPercent());
      keepStartingEvictions();
      engine.run(USAGE_OBSERVED);
    }
    // Start the timeline on a whole second, so that it matches the times in messages.
    Instant nextSecond = engine.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
    engine.run(Duration.between(engine.now(), nextSecond));
    recorder.restart();
    begin = engine.clock().elapsed();
    clients.forEach(ClientLoad::begin);
    if (script.events().stream().allMatch(this::execute)) {
      awaitSettled();
      checkEndState();
    }
    checkRecords();
    violations.all().forEach(found -> problem(found.message()));
    return recorder.finish(title, problems);
  }

  /**
   * Starts due record evictions without waiting for {@code nsup-period}. On a real server, the
   * eviction cycle can run at any moment, so a run must not pass merely because it is shorter than
   * that period.
   */
  private void keepStartingEvictions() {
    env.aerospike().mesh().startDueEvictions();
    engine.after(EVICTION_CHECK, this::keepStartingEvictions);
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
    script
        .templates()
        .forEach(
            (name, spec) -> {
              ObjectKey key = new ObjectKey(Kinds.TEMPLATE, "", name);
              var _ = env.kubernetes().store().create(StoreWriter.USER, key, key.with(spec));
            });
    env.operator().start();
    var _ =
        env.kubernetes().store().create(StoreWriter.USER, ObjectKey.of(script.cluster()), whole);
  }

  private ClientLoad client(Script.Writer writer) {
    String name = "writer-" + writer.namespace();
    return new ClientLoad(env, writer.namespace(), writer.keys(), writer.pause(), name);
  }

  /** The servers flush the records before the deletes, and the operator sees the deletes. */
  private void writeAndDelete(List<ClientLoad> clients) {
    for (int i = 0; i < clients.size(); i++) {
      clients.get(i).add(script.writers().get(i).deletes());
    }
    if (clients.stream().anyMatch(client -> client.deletable() > 0)) {
      engine.run(USAGE_OBSERVED);
      clients.forEach(client -> client.delete(client.deletable()));
      engine.run(USAGE_OBSERVED);
    }
  }

  /** Waits for the event's trigger and executes it. Returns false on timeout. */
  private boolean execute(ScriptEvent event) {
    boolean triggered =
        switch (event.trigger()) {
          case Trigger.At(Duration since) -> {
            Duration wait = since.minus(recorder.sinceBegin());
            engine.run(wait.isNegative() ? Duration.ZERO : wait);
            yield true;
          }
          case Trigger.Rolling() -> engine.runUntil(disrupted::any, left());
        };
    if (!triggered) {
      problem("the event did not trigger within the time limit: " + quiescence.pendingWork());
      return false;
    }
    if (event.action() instanceof ScriptAction.Expect(Expectation expectation)) {
      check(expectation);
      return true;
    }
    executor.perform(event.action()).ifPresent(this::problem);
    return true;
  }

  /**
   * Waits until the cluster has settled, {@code endsEarly} is true, or the time limit is reached.
   * Right after an action, the status can be outdated and look settled. The check is therefore
   * repeated after {@link #AFTERWARDS}.
   */
  private void awaitSettled() {
    do {
      var _ =
          engine.runUntil(
              () -> quiescence.isSettled() || endsEarly.test(quiescence.status()), left());
      if (endsEarly.test(quiescence.status())) {
        return;
      }
      engine.run(AFTERWARDS);
    } while (!quiescence.isSettled() && left().isPositive());
  }

  private void checkEndState() {
    if (!quiescence.isQuiescent()) {
      problem("the cluster did not become stable: " + quiescence.pendingWork());
    }
  }

  private void check(Expectation expectation) {
    String actual = actual(expectation);
    if (!expectation.expected().equals(actual)) {
      problem(
          expectation.subject() + ": expected " + expectation.expected() + ", but was " + actual);
    }
  }

  private String actual(Expectation expectation) {
    ClusterStatus status = quiescence.status();
    return switch (expectation.subject()) {
      case BREAKER -> status.breaker().opening().map(open -> open.cause().text()).orElse("Closed");
      case FAILED_ATTEMPTS ->
          String.valueOf(recorder.attempts().stream().filter(Attempt::failed).count());
      case READY_PODS -> String.valueOf(status.size());
    };
  }

  private Duration left() {
    Duration left = script.limit().minus(recorder.sinceBegin());
    return left.isNegative() ? Duration.ZERO : left;
  }

  private void checkRecords() {
    for (int i = 0; i < env.loads().size(); i++) {
      String namespace = script.writers().get(i).namespace();
      WriteAudit.of(namespace, env.loads().get(i).client()).ifPresent(this::problem);
    }
  }

  private void problem(String text) {
    problems.add(new ObservedProblem(engine.clock().elapsed().minus(begin), text));
  }
}
