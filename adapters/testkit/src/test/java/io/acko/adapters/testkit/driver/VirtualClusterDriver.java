package io.acko.adapters.testkit.driver;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.aerospike.conf.HostEnvironment;
import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.aerospike.data.DataPath.Read;
import io.acko.adapters.simulation.aerospike.data.DataPath.Write;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.PodState;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ObjectKind;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;

/** Runs servers in simulated pods in virtual time, acting as their kubelet. */
final class VirtualClusterDriver implements ClusterDriver {
  private static final JsonObject NO_FINALIZERS = JsonObject.EMPTY;

  private final SimulationEngine engine;
  private final ObjectStore store;
  private final SimulatedAerospike aerospike;
  private final TreeMap<String, Duration> queues = new TreeMap<>();

  VirtualClusterDriver(long seed) {
    engine = new SimulationEngine(new Seed(seed));
    store = SimulatedKubernetes.withoutControllers(engine).store();
    aerospike = new SimulatedAerospike(engine, store, MeshSettings.measured());
    aerospike.queue(pod -> queues.getOrDefault(pod.key().name(), Duration.ZERO));
  }

  @Override
  public void machine(HostEnvironment facts) {
    aerospike.setHosts(_ -> facts);
  }

  @Override
  public void queue(String id, long millis) {
    queues.put(id, Duration.ofMillis(millis));
  }

  @Override
  public void start(String id, String conf) {
    put(
        key(ObjectKind.CONFIG_MAP.kind(), id),
        "data",
        JsonObject.build().put("aerospike.conf", conf));
    put(key(Kinds.PVC, id), "spec", JsonObject.build());
    put(pod(id), "spec", spec(id));
    show(id, true);
  }

  private static JsonObjectBuilder spec(String id) {
    JsonObject mount = JsonObject.build().put("name", "data").put("mountPath", "/data").build();
    JsonObject server =
        JsonObject.build()
            .put("name", "aerospike-server")
            .put("image", "aerospike/aerospike-server:8.1.2.0")
            .put("volumeMounts", JsonArray.of(mount))
            .build();
    return JsonObject.build()
        .put("containers", JsonArray.of(server))
        .put(
            "volumes",
            JsonArray.of(
                volume("conf", "configMap", JsonObject.build().put("name", id)),
                volume("data", "persistentVolumeClaim", JsonObject.build().put("claimName", id))));
  }

  private static JsonObject volume(String name, String kind, JsonObjectBuilder source) {
    return JsonObject.build().put("name", name).put(kind, source.build()).build();
  }

  /** The finalizer makes a deletion graceful, as the kubelet expects. */
  private void put(ObjectKey key, String part, JsonObjectBuilder content) {
    JsonObject metadata =
        key.kind().equals(Kinds.POD)
            ? JsonObject.build().put("finalizers", JsonArray.of(JsonValue.of("test/held"))).build()
            : NO_FINALIZERS;
    JsonObject body =
        JsonObject.build().put("metadata", metadata).put(part, content.build()).build();
    if (store.get(key).isPresent()) {
      var _ = store.edit(StoreWriter.USER, key, WriteCondition.ANY, _ -> body);
    } else {
      var _ = store.create(StoreWriter.USER, key, body);
    }
  }

  private void show(String id, boolean running) {
    PodState state =
        new PodState(
            "host",
            ClusterDriver.address(id),
            running,
            running,
            true,
            running,
            Optional.empty(),
            "");
    var _ = store.updateStatus(StoreWriter.KUBELET, pod(id), WriteCondition.ANY, state);
  }

  @Override
  public void stop(String id) {
    var _ = store.delete(StoreWriter.USER, pod(id), WriteCondition.ANY);
    var _ =
        store.edit(
            StoreWriter.KUBELET,
            pod(id),
            WriteCondition.ANY,
            body -> body.with("metadata", NO_FINALIZERS));
  }

  @Override
  public void kill(String id) {
    show(id, false);
    stop(id);
  }

  @Override
  public void wipe(String id) {
    var _ = store.delete(StoreWriter.USER, key(Kinds.PVC, id), WriteCondition.ANY);
  }

  @Override
  public void advance(long millis) {
    engine.run(Duration.ofMillis(millis));
  }

  long now() {
    return engine.now().toEpochMilli();
  }

  @Override
  public String ask(String id, String command) {
    return aerospike.info(pod(id), command).orElse(REFUSED);
  }

  @Override
  public Write write(String through, String set, String key, String value) {
    return path(through)
        .map(path -> path.write(set, key, value, now()))
        .orElseGet(() -> new Write.Rejected(Write.UNAVAILABLE));
  }

  @Override
  public Read read(String through, String key) {
    return path(through).map(path -> path.read(key)).orElseGet(() -> new Read.Unavailable(REFUSED));
  }

  Optional<DataPath> path(String id) {
    return aerospike.through(pod(id), "test");
  }

  private static ObjectKey pod(String id) {
    return key(Kinds.POD, id);
  }

  private static ObjectKey key(String kind, String id) {
    return new ObjectKey(kind, "lab", id);
  }

  @Override
  public void close() {
    // Nothing to release.
  }
}
