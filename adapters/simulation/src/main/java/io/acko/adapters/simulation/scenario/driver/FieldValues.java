package io.acko.adapters.simulation.scenario.driver;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.schema.ChangeEffect;
import io.acko.domain.json.FieldPath;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonBoolean;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Provides alternative values for every spec field, derived from its type or listed in {@code
 * field-values.yaml}. The top of that file explains its keys.
 *
 * <p>The storage fields of a rack use the file's entries for {@code spec.storage}. The fields of
 * {@code spec.overrides} use the entries for the same fields of a template.
 */
public final class FieldValues {
  private static final String RACK_STORAGE = "spec.rackConfig.racks[].storage.";
  private static final String STORAGE = "spec.storage.";
  private static final String OVERRIDES = "spec.overrides.";

  /** The name suffix of an initial spec whose overrides repeat its template. */
  private static final String OVERRIDDEN = "-overridden";

  /** The initial spec whose variations apply to any cluster. */
  private static final String ANY = "plain";

  /** An enum value that is equivalent to an absent field. */
  private static final String NO_CHOICE = "none";

  /** Valid as a name, a label value and free text. */
  private static final String OTHER = "other";

  private final SortedMap<String, InitialSpec> initialSpecs = InitialSpecs.all();

  /** The entries under {@code values} in {@code field-values.yaml}, by field. */
  private final SortedMap<String, JsonObject> specials = new TreeMap<>();

  private final SortedMap<String, List<FieldVariation>> all = new TreeMap<>();

  public FieldValues() {
    JsonObject values = InitialSpecs.section("values");
    values.entries().forEach((path, value) -> specials.put(path, value.asMap()));
    List<FieldVariation> variations =
        SpecLeafField.all().stream()
            // Skips spec.bootstrap. It needs a backup store, which the fuzzer's environment lacks.
            .filter(leaf -> leaf.field().effect() != ChangeEffect.NEW_CLUSTER)
            .flatMap(leaf -> variations(leaf).stream())
            .toList();
    for (InitialSpec initialSpec : initialSpecs.values()) {
      all.put(
          initialSpec.name(),
          variations.stream()
              .filter(
                  one ->
                      one.initialSpec().equals(initialSpec) || one.initialSpec().name().equals(ANY))
              .toList());
    }
  }

  public InitialSpec initialSpec(String name) {
    return Objects.requireNonNull(initialSpecs.get(name), name);
  }

  public List<InitialSpec> initialSpecs() {
    return List.copyOf(initialSpecs.values());
  }

  /** Returns the variations that apply to an initial spec. */
  public List<FieldVariation> variationsOf(InitialSpec initialSpec) {
    return Objects.requireNonNull(all.get(initialSpec.name()));
  }

  /** Returns the paths in the file that match no field. */
  public List<String> unknownPaths() {
    List<String> known = SpecLeafField.all().stream().map(FieldValues::rowOf).toList();
    return specials.keySet().stream().filter(path -> !known.contains(path)).toList();
  }

  /** Returns the variations of a field, or none if no alternative value is known. */
  public List<FieldVariation> variations(SpecLeafField leaf) {
    JsonObject special = specials.getOrDefault(rowOf(leaf), JsonObject.EMPTY);
    String given = initialSpecOf(leaf, special);
    InitialSpec initialSpec =
        leaf.path().startsWith(OVERRIDES)
            ? initialSpecs.getOrDefault(given + OVERRIDDEN, initialSpec(given))
            : initialSpec(given);
    String place = place(leaf, special);
    List<FieldVariation> all = new ArrayList<>();
    for (JsonValue value : values(leaf, special, initialSpec, place)) {
      List<FieldEdit> puts = new ArrayList<>(List.of(new FieldEdit(place, value)));
      special
          .map("with")
          .entries()
          .forEach((path, other) -> puts.add(new FieldEdit(moved(leaf, path), other)));
      boolean stays = special.list("stays").items().contains(value);
      all.add(new FieldVariation(leaf, initialSpec, puts, stays));
    }
    return all;
  }

  /** Returns a field's key in the file. */
  private static String rowOf(SpecLeafField leaf) {
    String path = leaf.path();
    if (path.startsWith(RACK_STORAGE)) {
      return "cluster." + STORAGE + path.substring(RACK_STORAGE.length());
    }
    return path.startsWith(OVERRIDES)
        ? "template.spec." + path.substring(OVERRIDES.length())
        : leaf.name();
  }

  private static String initialSpecOf(SpecLeafField leaf, JsonObject special) {
    if (leaf.path().startsWith(RACK_STORAGE)) {
      return "rack-storage";
    }
    return special.text("scene").orElseGet(() -> defaultInitialSpec(leaf));
  }

  private static String defaultInitialSpec(SpecLeafField leaf) {
    if (leaf.kind() == CustomResourceDefinitions.TEMPLATES || leaf.path().startsWith(OVERRIDES)) {
      return "templated";
    }
    return Map.of(
            "spec.monitoring.", "monitored",
            "spec.storage.", "storage",
            "spec.rackConfig.", "racks",
            "spec.aerospikeAccessControl.", "secured")
        .entrySet()
        .stream()
        .filter(initialSpec -> leaf.path().startsWith(initialSpec.getKey()))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(ANY);
  }

  private static String place(SpecLeafField leaf, JsonObject special) {
    return special
        .text("at")
        .map(at -> moved(leaf, at))
        .orElseGet(() -> leaf.path().replace("[]", "[0]"));
  }

  /**
   * Adapts a path from {@code field-values.yaml} for a field that uses the entry of another field.
   * For the storage of a rack, for example, {@code spec.storage.volumes} becomes {@code
   * spec.rackConfig.racks[0].storage.volumes}.
   */
  private static String moved(SpecLeafField leaf, String path) {
    if (leaf.path().startsWith(RACK_STORAGE)) {
      return path.replace(STORAGE, RACK_STORAGE.replace("[]", "[0]"));
    }
    return leaf.path().startsWith(OVERRIDES) ? path.replace("spec.", OVERRIDES) : path;
  }

  private static List<JsonValue> values(
      SpecLeafField leaf, JsonObject special, InitialSpec initialSpec, String place) {
    if (!special.list("to").isEmpty()) {
      return special.list("to").items();
    }
    JsonObject object =
        leaf.kind() == CustomResourceDefinitions.CLUSTERS
            ? initialSpec.cluster()
            : initialSpec.template().orElse(JsonObject.EMPTY);
    Optional<JsonValue> present = FieldPath.parse(place).in(object);
    return usual(leaf, present).toList();
  }

  /** Derives a different value from the schema. Objects and lists of objects have none. */
  private static Stream<JsonValue> usual(SpecLeafField leaf, Optional<JsonValue> present) {
    Optional<String> now = present.flatMap(JsonValue::asText).or(() -> leaf.field().defaultValue());
    if (!leaf.field().allowedValues().isEmpty()) {
      return leaf.field().allowedValues().stream()
          .filter(choice -> !now.equals(Optional.of(choice)) && !choice.equals(NO_CHOICE))
          .limit(1)
          .map(JsonValue::of);
    }
    return switch (leaf.field().type()) {
      case "boolean" -> Stream.of(new JsonBoolean(!now.equals(Optional.of("true"))));
      case "integer", "int-or-string" ->
          Stream.of(
              JsonValue.of(now.filter(n -> n.matches("\\d+")).map(Long::parseLong).orElse(1L) + 1));
      case "string" -> Stream.of(JsonValue.of(OTHER));
      case "list of strings" -> Stream.of(JsonArray.ofTexts(List.of(OTHER)));
      case "map of strings" ->
          Stream.of(
              present
                  .map(JsonValue::asMap)
                  .orElse(JsonObject.EMPTY)
                  .with("walked", JsonValue.of("by")));
      default -> Stream.empty();
    };
  }
}
