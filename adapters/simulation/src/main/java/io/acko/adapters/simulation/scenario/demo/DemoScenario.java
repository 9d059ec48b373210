package io.acko.adapters.simulation.scenario.demo;

import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.scenario.script.Expectation;
import io.acko.adapters.simulation.scenario.script.Expectation.Subject;
import io.acko.adapters.simulation.scenario.script.Script;
import io.acko.adapters.simulation.scenario.script.ScriptAction;
import io.acko.adapters.simulation.scenario.script.ScriptEvent;
import io.acko.adapters.simulation.scenario.script.ScriptEvent.Trigger;
import io.acko.adapters.simulation.scenario.script.ScriptRunner;
import io.acko.adapters.simulation.scenario.script.ScriptedNodes;
import io.acko.adapters.simulation.scenario.timeline.RunRecording;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The default run of {@code acko simulate}: two kinds of failure, and an upgrade with a drain. */
public final class DemoScenario {
  /** How full the storage is. */
  public static final int FILL_PERCENT = 30;

  private static final ClusterKey CLUSTER = new ClusterKey("data", "demo");
  private static final String IMAGE = "docker.io/library/aerospike:ce-8.1.2.5";
  private static final String NEW_IMAGE = "docker.io/library/aerospike:ce-8.2.0.2";
  private static final Duration OUTAGE = Duration.ofMinutes(16);
  private static final int NODES = 5;
  private static final int MIGRATION_SLOWDOWN = 5;

  /** The parts of the demo, in order. */
  public enum Part {
    PERMANENT(
        "1. A permanent failure: a retry cannot help, so the circuit breaker opens at once", 1),
    TRANSIENT("2. A transient failure: the operator retries, and recovers by itself", 12),
    UPGRADE("3. An upgrade, with a node drain in the middle: one pod stops at a time", 36);

    private final String title;
    private final int minute;

    Part(String title, int minute) {
      this.title = title;
      this.minute = minute;
    }

    public String title() {
      return title;
    }

    public Duration start() {
      return Duration.ofMinutes(minute);
    }

    private ScriptEvent after(int minutes, ScriptAction action) {
      return new ScriptEvent(new Trigger.At(start().plusMinutes(minutes)), action);
    }
  }

  private final long seed;

  public DemoScenario(long seed) {
    this.seed = seed;
  }

  /** Runs the demo. The recording has a problem if the operator does not behave as described. */
  public RunRecording run() {
    Script script =
        new Script(
            CLUSTER,
            spec(),
            Map.of(),
            seed,
            NODES,
            FILL_PERCENT,
            MIGRATION_SLOWDOWN,
            List.of(new Script.Writer("test", 100, Duration.ofSeconds(1), /* deletes= */ 0)),
            Duration.ofHours(2),
            events());
    return ScriptRunner.run(script, "Circuit breaker demo");
  }

  private static List<ScriptEvent> events() {
    JsonObject invalid =
        spec().with("aerospikeConfig", spec().map("aerospikeConfig").with("xdr", JsonObject.EMPTY));
    JsonObject scaled = spec().with("size", JsonValue.of(4));
    JsonObject upgraded = scaled.with("image", JsonValue.of(NEW_IMAGE));
    ScriptAction outage =
        new ScriptAction.ApiErrors(
            "the API server rejects StatefulSet writes with HTTP 500",
            ApiFault.serverError(),
            OUTAGE,
            List.of(Kinds.STATEFUL_SET));
    return List.of(
        Part.PERMANENT.after(
            0,
            new ScriptAction.Apply(invalid, "adds xdr, an Enterprise-only setting (no webhook)")),
        Part.PERMANENT.after(5, expect(Subject.FAILED_ATTEMPTS, "1")),
        Part.PERMANENT.after(5, expect(Subject.BREAKER, "PermanentError")),
        Part.PERMANENT.after(5, new ScriptAction.Force()),
        Part.PERMANENT.after(9, expect(Subject.FAILED_ATTEMPTS, "2")),
        Part.PERMANENT.after(9, new ScriptAction.Apply(spec(), "removes xdr")),
        Part.TRANSIENT.after(0, expect(Subject.BREAKER, "Closed")),
        Part.TRANSIENT.after(0, outage),
        Part.TRANSIENT.after(0, new ScriptAction.Apply(scaled, "scales to 4 pods")),
        Part.TRANSIENT.after(15, expect(Subject.BREAKER, "ConsecutiveFailures")),
        Part.UPGRADE.after(0, expect(Subject.READY_PODS, "4")),
        Part.UPGRADE.after(0, new ScriptAction.Apply(upgraded, "upgrades to " + NEW_IMAGE)),
        new ScriptEvent(new Trigger.Rolling(), new ScriptAction.Drain(ScriptedNodes.FIRST_POD)));
  }

  private static ScriptAction expect(Subject subject, String value) {
    return new ScriptAction.Expect(new Expectation(subject, value));
  }

  private static JsonObject spec() {
    JsonObject network =
        JsonObject.build()
            .put("service", JsonObject.build().put("port", 3000).build())
            .put("heartbeat", JsonObject.build().put("mode", "mesh").put("port", 3002).build())
            .put("fabric", JsonObject.build().put("port", 3001).build())
            .build();
    JsonObject namespace =
        JsonObject.build()
            .put("name", "test")
            .put("replication-factor", 2)
            .put(
                "storage-engine",
                JsonObject.build().put("type", "memory").put("data-size", 1L << 30).build())
            .build();
    JsonObject config =
        JsonObject.build()
            .put("service", JsonObject.build().put("cluster-name", CLUSTER.name()).build())
            .put("network", network)
            .put("namespaces", JsonArray.of(namespace))
            .build();
    return JsonObject.build()
        .put("size", 3)
        .put("image", IMAGE)
        .put("aerospikeConfig", config)
        .build();
  }
}
