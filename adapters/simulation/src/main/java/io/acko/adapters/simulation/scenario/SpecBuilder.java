package io.acko.adapters.simulation.scenario;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The cluster that the simulated user wants, to be changed line by line. */
public final class SpecBuilder {
  private int size = 3;
  private int racks;
  private int copies = 2;
  private boolean batches;
  private List<String> namespaces = List.of("test");
  private String image = "aerospike:ce-8.1.1.1";
  private int files = 15_000;
  private int port = 3000;
  private boolean enterprise;
  private boolean paused;
  private boolean claims;
  private boolean asleep;
  private boolean live;
  private String podManagement = "Parallel";
  private final Map<String, String> labels = new TreeMap<>();
  private JsonObject breaker = JsonObject.EMPTY;
  private JsonObject access = JsonObject.EMPTY;
  private JsonArray operations = JsonArray.EMPTY;
  private JsonObject whole = JsonObject.EMPTY;

  public SpecBuilder size(int pods) {
    size = pods;
    return this;
  }

  public int size() {
    return size;
  }

  /** How many copies of each record there are to be, as far as there are nodes for them. */
  public SpecBuilder copies(int count) {
    copies = count;
    return this;
  }

  public int copies() {
    return copies;
  }

  /** Their names; all are alike in everything else. */
  public SpecBuilder namespaces(List<String> names) {
    namespaces = List.copyOf(names);
    return this;
  }

  public List<String> namespaces() {
    return namespaces;
  }

  /** Whether two pods at a time are to be restarted. */
  public SpecBuilder batches(boolean on) {
    batches = on;
    return this;
  }

  /** How many racks are listed; without any there is the implicit one. */
  public SpecBuilder racks(int count) {
    racks = count;
    return this;
  }

  public int racks() {
    return racks;
  }

  public SpecBuilder image(String name) {
    image = name;
    return this;
  }

  /** The value of {@code proto-fd-max}, which stands for any setting. */
  public SpecBuilder files(int count) {
    files = count;
    return this;
  }

  /** Where servers listen for clients. */
  public SpecBuilder port(int number) {
    port = number;
    return this;
  }

  /** Whether a section stands in the configuration that only the Enterprise Edition knows. */
  public SpecBuilder enterprise(boolean on) {
    enterprise = on;
    return this;
  }

  public SpecBuilder paused(boolean on) {
    paused = on;
    return this;
  }

  /** Whether no pod is to run. */
  public SpecBuilder asleep(boolean on) {
    asleep = on;
    return this;
  }

  /** Whether records live in a claim per pod or in memory. */
  public SpecBuilder claims(boolean on) {
    claims = on;
    return this;
  }

  /** Whether running servers are to be told what they can take without a restart. */
  public SpecBuilder live(boolean on) {
    live = on;
    return this;
  }

  public SpecBuilder podManagement(String policy) {
    podManagement = policy;
    return this;
  }

  public SpecBuilder label(String name, String value) {
    labels.put(name, value);
    return this;
  }

  /** What {@code spec.circuitBreaker} says. */
  public SpecBuilder breaker(JsonObject overrides) {
    breaker = overrides;
    return this;
  }

  /** What {@code spec.aerospikeAccessControl} says; empty for nothing. */
  public SpecBuilder access(JsonObject wish) {
    access = wish;
    return this;
  }

  /** An operation in the place of the one before; without pods it is for all. */
  public SpecBuilder operation(String kind, String id, String... pods) {
    operations =
        JsonArray.of(
            JsonObject.build()
                .put("kind", kind)
                .put("id", id)
                .putUnlessEmpty("podList", JsonArray.ofTexts(List.of(pods)))
                .build());
    return this;
  }

  public SpecBuilder withoutOperation() {
    operations = JsonArray.EMPTY;
    return this;
  }

  /** A spec in the place of all lines. */
  SpecBuilder whole(JsonObject spec) {
    whole = spec;
    return this;
  }

  /** The sheet as {@code spec}. */
  public JsonObject spec() {
    return whole.isEmpty() ? lines() : whole;
  }

  private JsonObject lines() {
    JsonObject podSpec =
        JsonObject.build()
            .put("podManagementPolicy", podManagement)
            .putUnlessEmpty(
                "metadata",
                labels.isEmpty()
                    ? JsonObject.EMPTY
                    : JsonObject.build().put("labels", JsonObject.ofTexts(labels)).build())
            .build();
    return JsonObject.build()
        .put("size", size)
        .put("image", image)
        .put("podSpec", podSpec)
        .putUnlessEmpty("rackConfig", racks == 0 ? JsonObject.EMPTY : rackConfig())
        .put("aerospikeConfig", config())
        .putUnlessEmpty("storage", claims ? storage() : JsonObject.EMPTY)
        .putUnlessEmpty("circuitBreaker", breaker)
        .putUnlessEmpty("aerospikeAccessControl", access)
        .putUnlessEmpty("operations", operations)
        .put("enableDynamicConfigUpdate", live)
        .put(
            "rollingUpdateBatchSize",
            batches ? Optional.of(JsonValue.of(2)) : Optional.<JsonValue>empty())
        .put("paused", paused)
        .putUnlessEmpty(
            "lifecycle",
            asleep ? JsonObject.build().put("hibernated", true).build() : JsonObject.EMPTY)
        .build();
  }

  private JsonObject rackConfig() {
    List<JsonObject> listed =
        IntStream.rangeClosed(1, racks)
            .mapToObj(id -> JsonObject.build().put("id", id).build())
            .toList();
    return JsonObject.build().put("racks", JsonArray.of(listed)).build();
  }

  private JsonObject namespace(String name) {
    return JsonObject.build()
        .put("name", name)
        .put("replication-factor", Math.min(size, copies))
        .put("storage-engine", engine(name))
        .build();
  }

  private JsonObject config() {
    JsonObject config =
        JsonObject.build()
            .put(
                "service",
                JsonObject.build().put("cluster-name", "demo").put("proto-fd-max", files).build())
            .put("network", network())
            .put("namespaces", JsonArray.of(namespaces.stream().map(this::namespace).toList()))
            .build();
    return enterprise ? config.with("xdr", JsonObject.EMPTY) : config;
  }

  private JsonObject network() {
    return JsonObject.build()
        .put("service", JsonObject.build().put("port", port).build())
        .put("heartbeat", JsonObject.build().put("mode", "mesh").put("port", 3002).build())
        .put("fabric", JsonObject.build().put("port", 3001).build())
        .build();
  }

  private JsonObject engine(String name) {
    return claims
        ? JsonObject.build()
            .put("type", "device")
            .put("file", "/opt/aerospike/data/" + name + ".dat")
            .put("filesize", 4_294_967_296L)
            .build()
        : JsonObject.build().put("type", "memory").put("data-size", 1_073_741_824L).build();
  }

  private static JsonObject storage() {
    JsonObject claim =
        JsonObject.build().put("size", "10Gi").put("volumeMode", "Filesystem").build();
    JsonValue volume =
        JsonObject.build()
            .put("name", "data-vol")
            .put("source", JsonObject.build().put("persistentVolume", claim).build())
            .put("aerospike", JsonObject.build().put("path", "/opt/aerospike/data").build())
            // Or a pod that comes back would find what its predecessor left, and not be made.
            .put("cascadeDelete", true)
            .build();
    return JsonObject.build().put("volumes", JsonArray.of(volume)).build();
  }
}
