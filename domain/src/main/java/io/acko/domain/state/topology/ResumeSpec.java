package io.acko.domain.state.topology;

import io.acko.domain.aerospike.parameter.ConfNumberParser;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Builds the spec with which a hibernated cluster starts again.
 *
 * <p>The user may have edited the spec while all pods were stopped. In a rolling restart, the other
 * replicas would survive a harmful edit, but in a resume all servers start together. The pods
 * therefore start with the settings with which they stopped. Only edits of the fields listed here
 * apply at once, because they cannot lose a record.
 */
final class ResumeSpec {
  private static final String RACK = "rackConfig.racks[id].";
  private static final String SERVER = "podSpec.aerospikeContainer.";

  /**
   * The top-level fields that decide which pods there are and what they run. They keep the values
   * with which the cluster stopped, except for the parts in {@link #ALWAYS} and {@link #CURES}.
   */
  private static final List<String> HELD =
      Stream.concat(Stream.of("size", "aerospikeConfig"), PodSpecHash.sections().stream()).toList();

  /**
   * The fields whose edits always apply: scheduling, resources, the registry and name of the image,
   * which PVCs may be deleted, and how many unready pods may be ignored.
   */
  private static final List<Field> ALWAYS =
      concat(
          List.of(new Field("image", ResumeSpec::isSameServer)),
          any(
              "podSpec.",
              "imagePullSecrets",
              "serviceAccountName",
              "affinity",
              "tolerations",
              "nodeSelector",
              "topologySpreadConstraints",
              "priorityClassName",
              "multiPodPerHost",
              "metadata"),
          any(SERVER, "resources"),
          any(RACK, "zone", "region", "nodeName", "rackLabel", "podSpec"),
          any("rackConfig.", "maxIgnorablePods"),
          pvcDeletion("storage."),
          pvcDeletion(RACK + "storage."));

  /**
   * The fields whose edits apply only if a pod fails to start, because they may fix that failure.
   */
  private static final List<Field> CURES =
      concat(
          serverCures("aerospikeConfig."),
          serverCures(RACK + "aerospikeConfig."),
          List.of(pvcSize("storage."), pvcSize(RACK + "storage.")),
          any(SERVER, "securityContext", "startupProbe", "readinessProbe", "livenessProbe"),
          any("podSpec.", "securityContext", "initContainers", "sidecars"),
          any("monitoring.", "exporterImage", "resources", "env"));

  /**
   * A field whose edit can apply during a resume.
   *
   * @param path the path of the field below {@code spec}. In {@code racks[id]}, {@code id} is the
   *     key by which the list items of the two specs are matched
   * @param accepts decides whether the edit applies, given the value at hibernation and the
   *     requested value
   */
  private record Field(
      String path, BiPredicate<Optional<JsonValue>, Optional<JsonValue>> accepts) {}

  private ResumeSpec() {}

  /** Returns the spec with which the cluster stopped, plus the edits that always apply. */
  static JsonObject of(JsonObject stopped, JsonObject requested) {
    JsonObject spec = requested;
    for (String section : HELD) {
      spec = with(spec, section, stopped.get(section));
    }
    return take(ALWAYS, spec, requested);
  }

  /** Adds the edits that can fix a pod that does not start. */
  static JsonObject withCures(JsonObject spec, JsonObject requested) {
    return take(CURES, spec, requested);
  }

  /**
   * Returns the server settings that can fix a failed start. Memory limits are included, because a
   * starting server aborts when it reaches them. Storage limits are left out, because a starting
   * server ignores them (server 8.1.2).
   */
  private static List<Field> serverCures(String config) {
    String namespace = config + "namespaces[name].";
    return concat(
        any(config, "logging"),
        any(config + "service.", "proto-fd-max", "enforce-best-practices", "auto-pin"),
        any(namespace, "stop-writes-sys-memory-pct", "index-stage-size", "sindex-stage-size"),
        any(namespace + "storage-engine.", "defrag-startup-minimum"),
        List.of(
            // A lower budget can evict records during the start.
            new Field(namespace + "indexes-memory-budget", ResumeSpec::isLargerBudget),
            // Only a namespace without files has this setting, and it starts empty.
            new Field(namespace + "storage-engine.data-size", ResumeSpec::isInBoth)));
  }

  /**
   * Returns the field for the size of a PVC. A larger PVC can fix a start, because a server aborts
   * on a full file system. Validation rejects a smaller size.
   */
  private static Field pvcSize(String storage) {
    return new Field(storage + "volumes[name].source.persistentVolume.size", ResumeSpec::isInBoth);
  }

  private static boolean isInBoth(Optional<JsonValue> stopped, Optional<JsonValue> requested) {
    return stopped.isPresent() && requested.isPresent();
  }

  private static List<Field> pvcDeletion(String storage) {
    return any(
        storage,
        "volumes[name].cascadeDelete",
        "filesystemVolumePolicy.cascadeDelete",
        "blockVolumePolicy.cascadeDelete",
        "deleteLocalStorageOnRestart",
        "localStorageClasses");
  }

  /** Returns whether both images have the same tag and digest. Registry and name may differ. */
  private static boolean isSameServer(Optional<JsonValue> stopped, Optional<JsonValue> requested) {
    String before = stopped.flatMap(JsonValue::asText).orElse("");
    String after = requested.flatMap(JsonValue::asText).orElse("");
    return tagAndDigest(before).equals(tagAndDigest(after));
  }

  private static String tagAndDigest(String image) {
    return image.substring(image.lastIndexOf('/') + 1).replaceFirst("^[^:@]*", "");
  }

  /**
   * Returns whether the requested budget is larger or unlimited. Zero, the default, means no limit.
   */
  private static boolean isLargerBudget(
      Optional<JsonValue> stopped, Optional<JsonValue> requested) {
    BigInteger before = bytes(stopped);
    BigInteger after = bytes(requested);
    return after.signum() == 0 || (before.signum() > 0 && after.compareTo(before) > 0);
  }

  private static BigInteger bytes(Optional<JsonValue> value) {
    return value.flatMap(JsonValue::asText).flatMap(ConfNumberParser::size).orElse(BigInteger.ZERO);
  }

  private static JsonObject take(List<Field> fields, JsonObject spec, JsonObject requested) {
    JsonObject result = spec;
    for (Field field : fields) {
      result = take(field, field.path(), result, requested);
    }
    return result;
  }

  /**
   * Returns {@code into} with the field's value copied from {@code from}, if the field accepts that
   * edit.
   *
   * @param path the rest of the field's path. Each recursive call handles its first segment
   */
  private static JsonObject take(Field field, String path, JsonObject into, JsonObject from) {
    String[] parts = path.split("\\.", 2);
    String name = parts[0];
    if (parts.length == 1) {
      return field.accepts().test(into.get(name), from.get(name))
          ? with(into, name, from.get(name))
          : into;
    }
    if (name.endsWith("]")) {
      String list = name.substring(0, name.indexOf('['));
      String key = name.substring(list.length() + 1, name.length() - 1);
      List<JsonObject> items = new ArrayList<>();
      for (JsonObject item : into.list(list).maps()) {
        Optional<JsonObject> edited =
            from.objects(list).filter(other -> other.get(key).equals(item.get(key))).findFirst();
        items.add(edited.map(other -> take(field, parts[1], item, other)).orElse(item));
      }
      return items.isEmpty() ? into : into.with(list, JsonArray.of(items));
    }
    JsonObject child = take(field, parts[1], into.map(name), from.map(name));
    if (child.equals(into.map(name))) {
      return into;
    }
    // An empty object would give the pods another hash than the requested spec does.
    return child.isEmpty() && !from.has(name) ? into.without(name) : into.with(name, child);
  }

  private static JsonObject with(JsonObject object, String name, Optional<JsonValue> value) {
    return value.map(one -> object.with(name, one)).orElseGet(() -> object.without(name));
  }

  /** Returns fields that accept any edit. */
  private static List<Field> any(String prefix, String... names) {
    return Stream.of(names).map(name -> new Field(prefix + name, (_, _) -> true)).toList();
  }

  @SafeVarargs
  private static List<Field> concat(List<Field>... lists) {
    List<Field> all = new ArrayList<>();
    for (List<Field> list : lists) {
      all.addAll(list);
    }
    return List.copyOf(all);
  }
}
