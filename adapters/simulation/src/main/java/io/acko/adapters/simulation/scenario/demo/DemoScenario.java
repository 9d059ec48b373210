package io.acko.adapters.simulation.scenario.demo;

import io.acko.adapters.simulation.aerospike.conf.HostEnvironment;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.FaultInjectingApi;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.operator.SimulatedOperator;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.adapters.simulation.scenario.timeline.EventLog;
import io.acko.adapters.simulation.scenario.timeline.RunRecording;
import io.acko.adapters.simulation.scenario.timeline.TimelineRecorder;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The default demo of {@code acko simulate}: a cluster becomes ready, then an invalid spec, ten
 * transient failures and a configuration that only the server rejects each open the circuit
 * breaker, which recovers every time.
 */
public final class DemoScenario {
  private static final ClusterKey CLUSTER = new ClusterKey("data", "demo");
  private static final String FOREIGN_ADDRESS = "10.255.255.1";
  private static final int TRACE_KEPT = 1;
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private final SimulationEngine engine;
  private final SimulatedKubernetes kubernetes;
  private final SimulatedOperator operator;
  private final TimelineRecorder recorder;
  private boolean statefulSetsRejected;

  public DemoScenario(long seed) {
    SimulationEnvironment env =
        new SimulationEnvironment(new Seed(seed), TRACE_KEPT, CLUSTER, MeshSettings.fast());
    env.aerospike().setHosts(_ -> HostEnvironment.without(FOREIGN_ADDRESS));
    engine = env.engine();
    kubernetes = env.kubernetes();
    operator = env.operator();
    recorder = new TimelineRecorder(env, CLUSTER);
    kubernetes.api().add(this::rejection);
  }

  /**
   * Runs the demo.
   *
   * @throws IllegalStateException if the operator does not behave as expected
   */
  public RunRecording run() {
    operator.start();
    create();
    await(
        "the cluster is ready",
        status -> status.phase().equals(Optional.of(ClusterPhase.COMPLETED)));
    breakPermanently();
    breakTransiently();
    breakAtRunTime();
    return recorder.finish("Circuit breaker demo", List.of());
  }

  private void create() {
    recorder.add(EventLog.Actor.USER, "creates a cluster of 3 pods");
    ObjectKey key = ObjectKey.of(CLUSTER);
    var _ = kubernetes.store().create(StoreWriter.USER, key, key.with(spec()));
  }

  private void breakPermanently() {
    engine.run(Duration.ofMinutes(1));
    recorder.add(EventLog.Actor.USER, "adds xdr, an Enterprise-only setting");
    editConfig(config -> config.with("xdr", JsonObject.EMPTY));
    await("the breaker opens", DemoScenario::isOpen);
    long writes = kubernetes.api().calls();
    engine.run(Duration.ofMinutes(10));
    expect("an open breaker writes nothing", kubernetes.api().calls() - writes == 0);
    recorder.add(EventLog.Actor.USER, "removes xdr");
    editConfig(config -> config.without("xdr"));
    await("the breaker closes", status -> status.breaker().isClean());
    await(
        "the cluster is ready",
        status -> status.phase().equals(Optional.of(ClusterPhase.COMPLETED)));
  }

  private void breakTransiently() {
    engine.run(Duration.ofMinutes(1));
    statefulSetsRejected = true;
    recorder.add(
        EventLog.Actor.USER, "scales to 4 pods while StatefulSet writes fail with HTTP 500");
    edit(spec -> spec.with("size", JsonValue.of(4)));
    engine.runUntil(() -> isOpen(status()), Duration.ofMinutes(20));
    expect("ten failures open the breaker", isOpen(status()));
    expect("exactly ten failures are counted", status().failedReconcileCount() == 10);
    statefulSetsRejected = false;
    recorder.add(EventLog.Actor.USER, "repairs the API server without changing the spec");
    engine.runUntil(() -> status().breaker().isClean(), Duration.ofMinutes(35));
    expect("the trial closes the breaker", status().breaker().isClean());
    await(
        "the cluster is ready",
        status -> status.phase().equals(Optional.of(ClusterPhase.COMPLETED)));
    expect("four pods are ready", status().size() == 4);
  }

  private void breakAtRunTime() {
    engine.run(Duration.ofMinutes(1));
    recorder.add(
        EventLog.Actor.USER, "sets a service address that passes validation but that no pod has");
    editConfig(
        config ->
            config.overlaidBy(
                JsonObject.of(
                    "network",
                    JsonObject.of("service", JsonObject.of("address", FOREIGN_ADDRESS)))));
    await("the breaker opens", DemoScenario::isOpen);
    expect("the status quotes the server", status().phaseReason().contains(FOREIGN_ADDRESS));
    engine.run(Duration.ofMinutes(5));
    expect("the preflight has cost no database pod", status().size() == 4);
    recorder.add(EventLog.Actor.USER, "removes the address");
    editConfig(_ -> spec().map("aerospikeConfig"));
    await("the breaker closes", status -> status.breaker().isClean());
    await(
        "the cluster is ready",
        status -> status.phase().equals(Optional.of(ClusterPhase.COMPLETED)));
  }

  private Optional<ApiFault> rejection(FaultInjectingApi.Verb verb, ObjectKey key) {
    return statefulSetsRejected
            && verb == FaultInjectingApi.Verb.APPLY
            && key.kind().equals(Kinds.STATEFUL_SET)
        ? Optional.of(ApiFault.serverError())
        : Optional.empty();
  }

  private void editConfig(UnaryOperator<JsonObject> change) {
    edit(spec -> spec.with("aerospikeConfig", change.apply(spec.map("aerospikeConfig"))));
  }

  private void edit(UnaryOperator<JsonObject> change) {
    var _ =
        kubernetes
            .store()
            .edit(
                StoreWriter.USER,
                ObjectKey.of(CLUSTER),
                WriteCondition.ANY,
                whole -> whole.with("spec", change.apply(whole.map("spec"))));
  }

  private ClusterStatus status() {
    return kubernetes
        .store()
        .get(ObjectKey.of(CLUSTER))
        .map(StoredObject::clusterStatus)
        .orElse(ClusterStatus.NONE);
  }

  private static boolean isOpen(ClusterStatus status) {
    return status.breaker().state() instanceof BreakerOpenState;
  }

  private void await(String what, Predicate<ClusterStatus> condition) {
    expect(what, engine.runUntil(() -> condition.test(status()), TIMEOUT));
  }

  private void expect(String what, boolean holds) {
    if (!holds) {
      throw new IllegalStateException("expected that " + what + ", but found " + status());
    }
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
        .put("image", "aerospike:ce-8.1.1.1")
        .put("aerospikeConfig", config)
        .build();
  }
}
