package io.acko.adapters.simulation.aerospike;

import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.Clusters;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ObjectKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A simulated, stable cluster of three pods. */
final class ThreePods {
  private final SimulationEngine engine = new SimulationEngine(new Seed(1));
  private final SimulatedKubernetes kubernetes = new SimulatedKubernetes(engine);
  private final SimulatedAerospike aerospike = new SimulatedAerospike(engine, kubernetes.store());
  private final List<String> muted = new ArrayList<>();

  ThreePods() {
    aerospike.runIn(kubernetes);
    aerospike.mute(pod -> muted.contains(pod.key().name()));
    ReconcilePlanner reconciliation = new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT);
    var bare = Clusters.bare(Clusters.resource(Clusters.spec(3)));
    for (WriteStep step : reconciliation.plan(bare, Clusters.NOON).plan().steps()) {
      if (step instanceof WriteStep.Apply apply && isNeeded(apply.target().kind())) {
        ObjectKey key = ObjectKey.of(Clusters.KEY.namespace(), apply.target());
        var _ =
            kubernetes
                .store()
                .apply(StoreWriter.USER, key, ownerless(apply.manifest().body()), Optional.empty());
      }
    }
    engine.run(Duration.ofMinutes(5));
  }

  private static boolean isNeeded(ObjectKind kind) {
    return kind == ObjectKind.STATEFUL_SET || kind == ObjectKind.CONFIG_MAP;
  }

  /** Removes the owner reference, so that the object is not garbage collected. */
  private static JsonObject ownerless(JsonObject body) {
    return body.with("metadata", body.map("metadata").without("ownerReferences"));
  }

  SimulatedAerospike aerospike() {
    return aerospike;
  }

  List<AerospikeEndpoint> servers() {
    return kubernetes.store().list(Kinds.POD).stream().map(ThreePods::address).toList();
  }

  /** Advances virtual time. */
  void reconcileRun(Duration time) {
    engine.run(time);
  }

  private static AerospikeEndpoint address(StoredObject pod) {
    return new AerospikeEndpoint(pod.key().name(), pod.pod().address(), 3000);
  }

  void mute(AerospikeEndpoint server) {
    muted.add(server.pod());
  }

  static AerospikeEndpoint none() {
    return new AerospikeEndpoint("missing", "10.255.255.1", 3000);
  }
}
