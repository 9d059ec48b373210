package io.acko.adapters.simulation.scenario.demo;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.operator.OperatorProcess;
import io.acko.adapters.simulation.operator.SimulatedLease;
import io.acko.adapters.simulation.operator.SimulatedOperator;
import io.acko.adapters.simulation.scenario.DataLossApprovals;
import io.acko.adapters.simulation.scenario.script.Script;
import io.acko.adapters.simulation.scenario.timeline.EventLog;
import io.acko.adapters.simulation.scenario.timeline.EventLog.Entry;
import io.acko.adapters.simulation.scenario.timeline.EventLogRecorder;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Simulates a user's cluster without faults, to preview a change for {@code acko plan}. */
public final class PlanSimulation {
  private static final Duration TIMEOUT = Duration.ofHours(4);

  /**
   * The simulation of a change ends if nothing is recorded for this long. This is longer than any
   * retry or delay in a fault-free run.
   */
  private static final Duration QUIET = Duration.ofMinutes(5);

  private final ClusterKey cluster;
  private final SimulationEngine engine;
  private final SimulatedKubernetes kubernetes;
  private final SimulatedAerospike aerospike;
  private final SimulatedOperator operator;
  private final EventLogRecorder recorder;
  private final DataLossApprovals approvals;

  public PlanSimulation(ClusterKey cluster, long seed) {
    this.cluster = cluster;
    engine = new SimulationEngine(new Seed(seed));
    kubernetes = new SimulatedKubernetes(engine);
    // Each pod needs its own Kubernetes node, and the racks may put all pods into one zone.
    kubernetes.setNodeCount(Script.MAX_NODES);
    aerospike = new SimulatedAerospike(engine, kubernetes.store());
    kubernetes.setStartupCheck(aerospike::startupFailure);
    aerospike.runIn(kubernetes);
    recorder = new EventLogRecorder(engine, kubernetes.store(), cluster);
    kubernetes.store().listen(recorder);
    approvals = new DataLossApprovals(engine, kubernetes.store(), cluster);
    kubernetes.store().listen(approvals);
    operator = new SimulatedOperator(engine, kubernetes, aerospike);
    operator.addListener(recorder);
    operator.start();
  }

  public void template(String name, JsonObject spec) {
    ObjectKey key = new ObjectKey(Kinds.TEMPLATE, "", name);
    var _ = kubernetes.store().create(StoreWriter.USER, key, key.with(spec));
  }

  /** Creates the cluster and returns the resulting events. */
  public EventLog create(JsonObject spec) {
    ObjectKey key = ObjectKey.of(cluster);
    return after(
        () -> {
          var _ = kubernetes.store().create(StoreWriter.USER, key, key.with(spec));
        });
  }

  /** Replaces the spec and returns the resulting events. */
  public EventLog change(JsonObject spec) {
    return change(spec, List.of());
  }

  /** Replaces the spec, and accepts data loss in these namespaces if the operator asks. */
  public EventLog change(JsonObject spec, List<String> allowedLosses) {
    return after(
        () -> {
          var _ =
              kubernetes
                  .store()
                  .edit(
                      StoreWriter.USER,
                      ObjectKey.of(cluster),
                      WriteCondition.ANY,
                      whole -> whole.with("spec", spec));
          approvals.allowCurrentChange(allowedLosses);
        });
  }

  public ClusterStatus status() {
    return stored().map(StoredObject::clusterStatus).orElse(ClusterStatus.NONE);
  }

  /** Whether the current generation has reached the phase Completed or Hibernated. */
  public boolean isComplete() {
    ClusterStatus status = status();
    return status
            .phase()
            .filter(phase -> phase == ClusterPhase.COMPLETED || phase == ClusterPhase.HIBERNATED)
            .isPresent()
        && status.observedGeneration() == stored().map(StoredObject::generation).orElse(-1L);
  }

  /**
   * Returns the operator's interfaces to Kubernetes and Aerospike (its ports), for reading the
   * simulated cluster. Their caches are already filled.
   */
  public OperatorProcess readOnlyPorts() {
    OperatorProcess process =
        new OperatorProcess(engine, kubernetes, aerospike, new SimulatedLease(), _ -> {});
    engine.run(Duration.ofSeconds(1));
    return process;
  }

  private EventLog after(Runnable action) {
    int known = recorder.entries().size();
    long calls = kubernetes.api().calls();
    Duration begin = engine.clock().elapsed();
    action.run();
    var _ = engine.runUntil(() -> isOver(begin), TIMEOUT);
    List<Entry> entries =
        recorder.entries().stream().skip(known).map(entry -> entry.since(begin)).toList();
    Duration end = entries.isEmpty() ? Duration.ZERO : entries.getLast().at();
    return new EventLog(entries, kubernetes.api().calls() - calls, end);
  }

  private boolean isOver(Duration begin) {
    List<Entry> entries = recorder.entries();
    Duration last = entries.isEmpty() ? begin : entries.getLast().at();
    Duration latest = last.compareTo(begin) > 0 ? last : begin;
    boolean quiet = engine.clock().elapsed().minus(latest).compareTo(QUIET) >= 0;
    return quiet || isComplete() || status().breaker().state() instanceof BreakerOpenState;
  }

  private Optional<StoredObject> stored() {
    return kubernetes.store().get(ObjectKey.of(cluster));
  }
}
