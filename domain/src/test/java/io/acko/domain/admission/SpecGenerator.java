package io.acko.domain.admission;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Generates realistic random specs, most of them valid. */
final class SpecGenerator {
  private static final List<String> IMAGES =
      List.of(
          "aerospike:ce-8.1.2.0",
          "aerospike:ce-8.1.1.1",
          "aerospike:ce-8.0.0.1",
          "registry.local:5000/db/aerospike:8.1.2",
          "aerospike/aerospike-server@sha256:" + "0123456789abcdef".repeat(4));

  private final Random random;
  private final ParameterValues values;
  private int paths;

  SpecGenerator(Random random) {
    this.random = random;
    this.values = new ParameterValues(random);
  }

  JsonObject spec() {
    paths = 0;
    int size = 1 + random.nextInt(chance(40) ? 9 : 8);
    JsonObject spec =
        JsonObject.build()
            .put("size", size)
            .put("image", IMAGES.get(random.nextInt(IMAGES.size())))
            .put("aerospikeConfig", config(size))
            .build();
    spec = chance(2) ? spec.with("rackConfig", racks()) : spec;
    spec = spec.with("storage", storage());
    return chance(3)
        ? spec.with(
            "aerospikeNetworkPolicy",
            JsonObject.build()
                .put("accessType", pick("pod", "hostInternal", "configuredIP"))
                .build())
        : spec;
  }

  private JsonObject config(int size) {
    JsonObject config =
        JsonObject.build().put("namespaces", namespaces(size)).put("network", network()).build();
    config = chance(2) ? config.with("service", values.section("service", 3)) : config;
    return chance(3)
        ? config.with(
            "logging",
            JsonArray.of(
                JsonObject.build()
                    .put("name", pick("console", "/var/log/aerospike.log"))
                    .put("context", pick("any info", "any warning"))
                    .build()))
        : config;
  }

  private JsonObject network() {
    JsonObject network =
        JsonObject.build()
            .put("service", values.section("network/service", 1))
            .put("heartbeat", values.section("network/heartbeat", 2))
            .put("fabric", values.section("network/fabric", 2))
            .build();
    return network.overlaidBy(
        JsonObject.build()
            .put("service", JsonObject.build().put("port", pickNumber(3000, 3000, 4000)).build())
            .put("fabric", JsonObject.build().put("port", pickNumber(3001, 3001, 4001)).build())
            .put(
                "heartbeat",
                JsonObject.build()
                    .put("port", pickNumber(3002, 3002, 4000))
                    .put("mode", "mesh")
                    .build())
            .build());
  }

  private JsonArray namespaces(int size) {
    List<JsonValue> namespaces = new ArrayList<>();
    for (int i = chance(30) ? 3 : 1 + random.nextInt(2); i > 0; i--) {
      JsonObject namespace =
          values
              .section("namespace", 3)
              .with("name", JsonValue.of("ns" + i))
              .with("storage-engine", engine())
              .with("replication-factor", JsonValue.of(1 + random.nextInt(Math.min(4, size))));
      namespaces.add(
          chance(5)
              ? namespace
                  .with("nsup-period", JsonValue.of(120))
                  .with("default-ttl", JsonValue.of("30d"))
              : namespace);
    }
    return JsonArray.of(namespaces);
  }

  private JsonObject engine() {
    paths++;
    return switch (random.nextInt(4)) {
      case 0 ->
          values
              .section("namespace/storage-engine-memory", 1)
              .without("flush-size")
              .with("type", JsonValue.of("memory"))
              .with("data-size", JsonValue.of(pick("512M", "1G", "1073741824")));
      case 1 -> JsonObject.build().put("type", "memory").build();
      case 2 ->
          values
              .section("namespace/storage-engine-device", 2)
              .with("type", JsonValue.of("device"))
              .with("device", JsonValue.of("/dev/raw" + paths));
      default ->
          values
              .section("namespace/storage-engine-device", 2)
              .with("type", JsonValue.of(pick("device", "memory")))
              .with("file", JsonValue.of("/opt/aerospike/data/f" + paths + ".dat"))
              .with("filesize", JsonValue.of(pick("128M", "1G", "2147483648")));
    };
  }

  private JsonObject racks() {
    List<JsonValue> racks = new ArrayList<>();
    for (int i = 1 + random.nextInt(3); i > 0; i--) {
      JsonObject rack = JsonObject.build().put("id", i).put("zone", "zone-" + i).build();
      racks.add(
          chance(3)
              ? rack.with(
                  "aerospikeConfig",
                  JsonObject.build().put("service", values.section("service", 1)).build())
              : rack);
    }
    return JsonObject.build().put("racks", JsonArray.of(racks)).build();
  }

  private JsonObject storage() {
    List<JsonValue> volumes = new ArrayList<>();
    volumes.add(volume("data", "/opt/aerospike/data", "Filesystem"));
    for (int i = 1; i <= paths; i++) {
      volumes.add(volume("raw" + i, "/dev/raw" + i, "Block"));
    }
    return JsonObject.build().put("volumes", JsonArray.of(volumes)).build();
  }

  private static JsonObject volume(String name, String path, String mode) {
    JsonObject claim = JsonObject.build().put("size", "10Gi").put("volumeMode", mode).build();
    return JsonObject.build()
        .put("name", name)
        .put("source", JsonObject.build().put("persistentVolume", claim).build())
        .put("aerospike", JsonObject.build().put("path", path).build())
        .build();
  }

  private boolean chance(int oneIn) {
    return random.nextInt(oneIn) == 0;
  }

  private String pick(String... some) {
    return some[random.nextInt(some.length)];
  }

  private int pickNumber(int... some) {
    return some[random.nextInt(some.length)];
  }
}
