package io.acko.adapters.statuspage.page;

import io.acko.adapters.crd.yaml.InvalidYamlException;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.operator.OperatorProcess;
import io.acko.adapters.simulation.operator.SimulatedOperator;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Clusters whose state was produced by running the operator in the simulator. */
final class SimulatedClusters {
  static final String OTHER_IMAGE = "aerospike:ce-8.2.0.3";

  private final SimulationEngine engine = new SimulationEngine(new Seed(3));
  private final SimulatedKubernetes kubernetes = new SimulatedKubernetes(engine);
  private final SimulatedAerospike aerospike = new SimulatedAerospike(engine, kubernetes.store());
  private final SimulatedOperator operator = new SimulatedOperator(engine, kubernetes, aerospike);
  private final List<ClusterKey> keys = new ArrayList<>();

  SimulatedClusters() {
    kubernetes.setStartupCheck(aerospike::startupFailure);
    aerospike.runIn(kubernetes);
    operator.start();
  }

  /** Creates one cluster in each state that the page distinguishes. */
  static SimulatedClusters inEveryState() {
    SimulatedClusters clusters = new SimulatedClusters();
    clusters.create("shop", "carts", "memory-3.yaml");
    clusters.create("shop", "prices", "memory-3.yaml");
    clusters.create("shop", "sessions", "memory-8.yaml");
    clusters.create("search", "racks", "racks-4.yaml");
    clusters.create("search", "terms", "memory-3.yaml");
    clusters.run(Duration.ofMinutes(5));
    clusters.edit(
        "shop",
        "prices",
        spec ->
            spec.with(
                "aerospikeConfig", spec.map("aerospikeConfig").with("xdr", JsonObject.EMPTY)));
    clusters.edit("search", "terms", spec -> spec.with("paused", JsonValue.of(true)));
    clusters.run(Duration.ofMinutes(2));
    clusters.edit("shop", "sessions", spec -> spec.with("image", JsonValue.of(OTHER_IMAGE)));
    clusters.edit("search", "racks", spec -> spec.with("image", JsonValue.of(OTHER_IMAGE)));
    clusters.run(Duration.ofSeconds(95));
    return clusters;
  }

  void create(String namespace, String name, String sample) {
    ClusterKey key = new ClusterKey(namespace, name);
    keys.add(key);
    ObjectKey object = ObjectKey.of(key);
    var _ = kubernetes.store().create(StoreWriter.USER, object, object.with(spec(sample)));
  }

  void edit(String namespace, String name, UnaryOperator<JsonObject> change) {
    var _ =
        kubernetes
            .store()
            .edit(
                StoreWriter.USER,
                ObjectKey.of(new ClusterKey(namespace, name)),
                WriteCondition.ANY,
                whole -> whole.with("spec", change.apply(whole.map("spec"))));
  }

  void mute(String pod) {
    aerospike.mute(one -> one.key().name().equals(pod));
  }

  void run(Duration time) {
    engine.run(time);
  }

  /** Returns the overview of a leader with synced caches. */
  Overview overview() {
    OperatorProcess process =
        new OperatorProcess(engine, kubernetes, aerospike, () -> true, _ -> {});
    process.syncCaches();
    List<ObservedCluster> seen = new ArrayList<>();
    for (ClusterKey key : keys) {
      if (process.observer().observe(key) instanceof ReadResult.Found(ObservedCluster one)) {
        seen.add(one);
      }
    }
    process.close();
    return new Overview(seen, true, true, "1.0", engine.now());
  }

  private static JsonObject spec(String sample) {
    try {
      Path file = Path.of("../../bootstrap/samples", sample);
      return YamlCodec.read(sample, Files.readString(file)).getFirst().object().map("spec");
    } catch (IOException | InvalidYamlException unusable) {
      throw new AssertionError(unusable);
    }
  }
}
