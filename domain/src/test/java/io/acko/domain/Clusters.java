package io.acko.domain;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.topology.PodSpecHash;
import io.acko.domain.status.ClusterStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Builds typical clusters for tests. */
public final class Clusters {
  public static final Instant NOON = Instant.parse("2026-06-01T12:00:00Z");
  public static final ClusterKey KEY = new ClusterKey("data", "demo");
  public static final Uid UID = new Uid("uid-demo");

  private Clusters() {}

  /** The configuration of a memory cluster with replication factor 2. */
  public static JsonObject config() {
    JsonObject port = JsonObject.build().put("port", 3000).put("address", "any").build();
    JsonObject network =
        JsonObject.build()
            .put("service", port)
            .put("heartbeat", JsonObject.build().put("mode", "mesh").put("port", 3002).build())
            .put("fabric", JsonObject.build().put("address", "any").put("port", 3001).build())
            .build();
    JsonObject engine =
        JsonObject.build().put("type", "memory").put("data-size", 1073741824L).build();
    JsonObject namespace =
        JsonObject.build()
            .put("name", "test")
            .put("replication-factor", 2)
            .put("storage-engine", engine)
            .build();
    return JsonObject.build()
        .put("service", JsonObject.build().put("cluster-name", "demo").build())
        .put("network", network)
        .put("namespaces", JsonArray.of(namespace))
        .build();
  }

  public static JsonObject specDocument(int size) {
    return JsonObject.build()
        .put("size", size)
        .put("image", "aerospike:ce-8.1.1.1")
        .put("aerospikeConfig", config())
        // Many tests restart their pods by editing a dynamic setting.
        .put("enableDynamicConfigUpdate", false)
        .build();
  }

  public static ClusterSpec spec(int size) {
    return ClusterSpec.read(specDocument(size));
  }

  /** Returns a spec with data files on PVCs that have cascadeDelete. */
  public static ClusterSpec persistent(int size) {
    JsonObject engine =
        JsonObject.build()
            .put("type", "device")
            .put("file", "/opt/aerospike/data/test.dat")
            .put("filesize", 4294967296L)
            .build();
    JsonObject namespace =
        config().list("namespaces").maps().getFirst().with("storage-engine", engine);
    return ClusterSpec.read(
        specDocument(size)
            .with("aerospikeConfig", config().with("namespaces", JsonArray.of(namespace)))
            .with("storage", PvcFixtures.storage("10Gi", true)));
  }

  public static ClusterResource resource(ClusterSpec spec) {
    return resource(spec, 1, ClusterStatus.NONE);
  }

  public static ClusterResource resource(ClusterSpec spec, long generation, ClusterStatus status) {
    return resource(spec, generation, status, Map.of());
  }

  public static ClusterResource resource(
      ClusterSpec spec, long generation, ClusterStatus status, Map<String, String> annotations) {
    return new ClusterResource(
        KEY,
        UID,
        new ResourceVersion("100"),
        generation,
        false,
        new TreeSet<>(List.of(ObjectNames.FINALIZER)),
        new TreeMap<>(annotations),
        spec,
        status);
  }

  /** Returns an observation that contains only the AerospikeCluster. */
  public static ObservedCluster bare(ClusterResource resource) {
    Map<ObjectKind, ResourceVersion> seen = new EnumMap<>(ObjectKind.class);
    for (ObjectKind kind : ObjectKind.watched()) {
      seen.put(kind, new ResourceVersion("100"));
    }
    return ObservedCluster.of(resource, new TreeMap<>(), List.of(), seen);
  }

  /** Returns the observation after all apply steps have succeeded. */
  public static ObservedCluster after(ObservedCluster before, List<WriteStep> steps) {
    TreeMap<ObjectRef, ObservedObject> objects = new TreeMap<>(before.objects());
    int version = 200;
    for (WriteStep step : steps) {
      if (step instanceof WriteStep.Apply apply) {
        objects.put(
            apply.target(),
            new ObservedObject(
                apply.target(),
                new Uid("uid-" + apply.target()),
                new ResourceVersion(String.valueOf(version++)),
                Optional.of(before.resource().uid()),
                false,
                stored(apply)));
      }
    }
    return ObservedCluster.of(
            before.resource(), objects, before.pods(), before.kubernetes().seenUpTo())
        .withNodes(before.aerospike().nodes());
  }

  private static JsonObject stored(WriteStep.Apply apply) {
    JsonObject body = apply.manifest().body();
    return apply.target().kind() == ObjectKind.STATEFUL_SET
        ? body.with("status", JsonObject.build().put("updateRevision", "rev-1").build())
        : body;
  }

  /** Adds pods of rack 0, of which {@code ready} are ready and respond. */
  public static ObservedCluster withPods(ObservedCluster before, int count, int ready) {
    List<ObservedPod> pods = new ArrayList<>();
    TreeMap<String, Reading<AerospikeNodeInfo>> nodes = new TreeMap<>();
    ClusterSpec spec = before.resource().spec();
    for (int i = 0; i < count; i++) {
      String name = before.resource().names().pod(0, i);
      pods.add(pod(name, i < ready, spec));
      if (i < ready) {
        nodes.put(name, new Reading.Known<>(node("A" + i, ready, "5EED", 0)));
      }
    }
    return ObservedCluster.of(
            before.resource(), before.objects(), pods, before.kubernetes().seenUpTo())
        .withNodes(nodes);
  }

  /** The mount by which the operator recognizes a pod with the agent. */
  static final ObservedPod.Mount AGENT_MOUNT =
      new ObservedPod.Mount(ObjectNames.AGENT_DIRECTORY, ObjectNames.AGENT_CONTAINER, "");

  /** Returns an up-to-date pod of the first rack. */
  public static ObservedPod pod(String name, boolean ready, ClusterSpec spec) {
    Rack rack = spec.racks().getFirst();
    return TestPod.named(name)
        .rack(rack.id())
        .revision(
            "rev-1",
            spec.image(),
            ServerConfig.of(spec, rack).hash(new ObjectNames(KEY)),
            PodSpecHash.digest(spec, rack))
        .mounts(List.of(AGENT_MOUNT))
        .ready(ready)
        .build();
  }

  /** Returns a healthy cluster member with the given pending migrations. */
  public static AerospikeNodeInfo node(String id, int size, String key, long migrations) {
    return Nodes.node(id, size, key, migrations);
  }
}
