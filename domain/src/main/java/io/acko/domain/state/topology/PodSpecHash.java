package io.acko.domain.state.topology;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.AccessAddressSource;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.MonitoringSettings;
import io.acko.domain.spec.NetworkSettings;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.SpecFunction;
import io.acko.domain.spec.Volume;
import io.acko.domain.spec.VolumeMount;
import io.acko.domain.spec.VolumeSource;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Computes the pod spec hash. A pod restarts when this hash changes. This class has the only list
 * of the spec fields that the hash covers. The restart history and the field reference both use
 * this list. The server configuration has its own hash.
 *
 * <p>The computation must never change: a different hash of the same spec would restart every pod
 * when the operator is upgraded. The hash is computed from the JSON as written, not from the parsed
 * values. If you add an input, it must be empty for every spec that does not set the new field.
 * Empty inputs are not hashed, so those specs keep their hash.
 */
public final class PodSpecHash {

  /**
   * One entry of the hashed JSON object, which is left out when its value is empty.
   *
   * @param fields the paths below {@code spec} that the value is made of, each with all its
   *     children
   */
  private record Input(
      String key, BiFunction<ClusterSpec, Rack, JsonValue> value, List<String> fields) {}

  private static final String RACKS = "rackConfig.racks.";
  private static final List<String> ACCESS_TYPES = List.of("accessType", "alternateAccessType");

  private static final List<Input> INPUTS =
      List.of(
          new Input("rack", (_, rack) -> JsonValue.of(rack.id()), List.of()),
          new Input("image", (spec, _) -> JsonValue.of(spec.image()), List.of("image")),
          new Input("podSpec", (spec, _) -> podSpec(spec), List.of("podSpec")),
          new Input(
              "placement",
              (_, rack) -> JsonObject.ofTexts(rack.placement()),
              below(RACKS, "zone", "region", "nodeName", "rackLabel")),
          new Input(
              "rackPodSpec", (_, rack) -> rack.podOverrides().document(), below(RACKS, "podSpec")),
          new Input("volumes", PodSpecHash::volumes, inEachStorage("volumes")),
          new Input(
              "exporter",
              (spec, _) -> exporter(spec.monitoring()),
              below(
                  "monitoring.",
                  "enabled",
                  "exporterImage",
                  "port",
                  "resources",
                  "env",
                  "metricLabels")),
          new Input(
              "bandwidth",
              (spec, _) -> spec.document().map("bandwidthConfig"),
              List.of("bandwidthConfig")),
          new Input(
              "addresses",
              (spec, _) -> accessTypes(spec),
              ACCESS_TYPES.stream().map("aerospikeNetworkPolicy."::concat).toList()),
          new Input(
              "addressesBy",
              (spec, _) -> addressService(spec.networking()),
              List.of("podService.serviceType")));

  /** Children of the fields above that restart no pod: they are applied in place or immutable. */
  private static final List<String> EXCEPTIONS =
      Stream.concat(
              Stream.of("podSpec.podManagementPolicy", "podSpec.metadata"),
              Stream.of("source.persistentVolume", "initMethod", "wipeMethod", "cascadeDelete")
                  .flatMap(field -> inEachStorage("volumes." + field).stream()))
          .toList();

  private static final SpecFunction<Rack, String> DIGEST = new SpecFunction<>(PodSpecHash::compute);

  private PodSpecHash() {}

  /** The pod spec hash of a rack. */
  public static String digest(ClusterSpec spec, Rack rack) {
    return DIGEST.apply(spec, rack);
  }

  private static String compute(ClusterSpec spec, Rack rack) {
    JsonObjectBuilder inputs = JsonObject.build();
    INPUTS.forEach(input -> inputs.putUnlessEmpty(input.key(), input.value().apply(spec, rack)));
    return JsonDigest.of(inputs.build());
  }

  private static JsonObject podSpec(ClusterSpec spec) {
    return spec.document().map("podSpec").without("podManagementPolicy").without("metadata");
  }

  /**
   * Whether a change of this field restarts pods through the hash.
   *
   * @param path the path of the field below {@code spec}, without list indexes, such as {@code
   *     rackConfig.racks.zone}
   */
  public static boolean restartsPods(String path) {
    return fields().anyMatch(field -> isWithin(path, field))
        && EXCEPTIONS.stream().noneMatch(field -> isWithin(path, field));
  }

  /** The top-level fields of the spec that are or contain an input of the hash. */
  public static List<String> sections() {
    return fields().map(field -> field.split("\\.", 2)[0]).distinct().toList();
  }

  private static Stream<String> fields() {
    return INPUTS.stream().flatMap(input -> input.fields().stream());
  }

  private static boolean isWithin(String path, String field) {
    return path.equals(field) || path.startsWith(field + ".");
  }

  private static List<String> below(String prefix, String... fields) {
    return Stream.of(fields).map(prefix::concat).toList();
  }

  private static List<String> inEachStorage(String field) {
    return List.of("storage." + field, RACKS + "storage." + field);
  }

  private static JsonValue exporter(MonitoringSettings monitoring) {
    return monitoring.isEnabled()
        ? JsonObject.build()
            .put("image", monitoring.image())
            .put("port", monitoring.port())
            .putUnlessEmpty("resources", monitoring.resources())
            .putUnlessEmpty("env", monitoring.env())
            .putUnlessEmpty("metricLabels", monitoring.metricLabels())
            .build()
        : JsonObject.EMPTY;
  }

  private static JsonValue accessTypes(ClusterSpec spec) {
    JsonObject policy = spec.document().map("aerospikeNetworkPolicy");
    JsonObjectBuilder types = JsonObject.build();
    ACCESS_TYPES.forEach(field -> types.put(field, policy.get(field)));
    return types.build();
  }

  /** The type of the per-pod Services, if it determines an advertised address or port. */
  private static JsonValue addressService(NetworkSettings networking) {
    boolean matters =
        networking.advertised().stream()
            .anyMatch(
                one -> one.nodePort() || one.origin() == AccessAddressSource.Origin.LOAD_BALANCER);
    return networking
        .podService()
        .filter(_ -> matters)
        .map(service -> JsonObject.of("service", service.type().text()))
        .orElse(JsonObject.EMPTY);
  }

  private static JsonValue volumes(ClusterSpec spec, Rack rack) {
    return JsonArray.of(spec.storageOf(rack).volumes().stream().map(PodSpecHash::volume).toList());
  }

  private static JsonValue volume(Volume volume) {
    return JsonObject.build()
        .put("name", volume.name())
        .put("source", source(volume.source()))
        .put("aerospike", volume.aerospike().map(VolumeMount::document))
        .putUnlessEmpty("sidecars", documents(volume.sidecars()))
        .putUnlessEmpty("initContainers", documents(volume.initContainers()))
        .build();
  }

  private static List<JsonObject> documents(List<VolumeMount> mounts) {
    return mounts.stream().map(VolumeMount::document).toList();
  }

  /**
   * Returns the part of a volume source that is hashed, which is only what the pod refers to. A
   * larger PVC, for example, needs no restart.
   */
  private static JsonValue source(VolumeSource source) {
    return switch (source) {
      case VolumeSource.PvcTemplate pvc -> JsonObject.of("claim", pvc.mode());
      case VolumeSource.PassedThrough(String type, JsonValue body) -> JsonObject.of(type, body);
      case VolumeSource.Missing _ -> JsonObject.EMPTY;
    };
  }
}
