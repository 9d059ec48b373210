package io.acko.adapters.crd;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.domain.Doc;
import io.acko.domain.FrozenRelease;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonString;
import io.acko.domain.json.JsonValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that every object that was valid in a release stays valid and keeps all its fields. */
class CrdUpgradeTest {
  /** Findings that a review has shown to be harmless, such as a CEL rule about a new field. */
  private static final Set<String> REVIEWED = Set.of();

  private static final List<JsonObject> CURRENT =
      CustomResourceDefinitions.all().stream()
          .map(crd -> withoutDescriptions(JsonConverter.fromModel(crd.parsed())).asMap())
          .toList();

  @BeforeAll
  static void freeze() throws IOException {
    if (FrozenRelease.toFreeze().isPresent()) {
      FrozenRelease.toFreeze().get().freeze("crds", CURRENT);
    }
  }

  @ParameterizedTest
  @MethodSource("io.acko.domain.FrozenRelease#all")
  void crdsAreCompatibleWithRelease(FrozenRelease release) throws IOException {
    JsonObject released = schemas(release.read("crds").stream().map(JsonConverter::parseObject));

    assertThat(released.map("properties").entries()).isNotEmpty();
    assertThat(incompatibilities("", released, schemas(CURRENT.stream()))).isSubsetOf(REVIEWED);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {properties: {a: {type: string}}} | {properties: {b: {type: string}}}             | .a: removed
          {properties: {a: {type: string}}} | {properties: {a: {type: integer}}}            | .a: type
          {properties: {a: {type: string}}} | {properties: {a: {type: string}, b: {}}}      |
          {}                                | {properties: {b: {default: 1}}}               | .b: new default
          {default: 1}                      | {default: 2}                                  | : default
          {required: [a]}                   | {required: [a, b]}                            | : required
          {required: [a]}                   | {}                                            |
          {items: {enum: [a, b]}}           | {items: {enum: [a]}}                          | []: enum
          {}                                | {enum: [a]}                                   | : enum
          {enum: [a]}                       | {enum: [a, b]}                                |
          {minimum: 1, maxItems: 8}         | {minimum: 0, maxItems: 9}                     |
          {minimum: 1}                      | {minimum: 2}                                  | : minimum
          {additionalProperties: {}}        | {additionalProperties: {maxLength: 9}}        | {}: maxLength
          {maximum: 8}                      | {maximum: 7}                                  | : maximum
          {pattern: a}                      | {pattern: b}                                  | : pattern
          {}                                | {x-kubernetes-validations: [{rule: r}]}       | : new rule r
          """)
  void detectsIncompatibleChanges(String released, String current, String finding) {
    assertThat(incompatibilities("", Doc.of(released), Doc.of(current)))
        .isEqualTo(Stream.ofNullable(finding).toList());
  }

  /** Returns one schema with a property for each served version of each CRD. */
  private static JsonObject schemas(Stream<JsonObject> crds) {
    Map<String, JsonValue> schemas = new TreeMap<>();
    for (JsonObject spec : crds.map(crd -> crd.map("spec")).toList()) {
      for (JsonObject version : spec.list("versions").maps()) {
        if (version.isTrue("served")) {
          schemas.put(
              spec.text("names", "kind").orElseThrow() + "/" + version.text("name").orElseThrow(),
              version
                  .map("schema")
                  .map("openAPIV3Schema")
                  .with("scope", value(spec, "scope"))
                  .with("plural", value(spec.map("names"), "plural"))
                  .with("subresources", version.map("subresources")));
        }
      }
    }
    return JsonObject.of("properties", JsonObject.of(schemas));
  }

  private static List<String> incompatibilities(String path, JsonObject old, JsonObject now) {
    List<String> found = new ArrayList<>();
    for (String keyword : keys(old, now)) {
      JsonValue before = value(old, keyword);
      JsonValue after = value(now, keyword);
      switch (keyword) {
        case "properties" -> found.addAll(ofProperties(path, before.asMap(), after.asMap()));
        case "items" -> found.addAll(incompatibilities(path + "[]", before.asMap(), after.asMap()));
        case "additionalProperties" ->
            found.addAll(incompatibilities(path + "{}", before.asMap(), after.asMap()));
        case "x-kubernetes-validations" ->
            rules(after).stream()
                .filter(rule -> !rules(before).contains(rule))
                .forEach(rule -> found.add(path + ": new rule " + rule));
        default -> {
          if (!before.equals(after) && !isRelaxed(keyword, before, after)) {
            found.add(path + ": " + keyword);
          }
        }
      }
    }
    return found;
  }

  private static List<String> ofProperties(String path, JsonObject old, JsonObject now) {
    List<String> found = new ArrayList<>();
    for (String name : keys(old, now)) {
      String field = path + "." + name;
      if (now.get(name).isEmpty()) {
        found.add(field + ": removed");
      } else if (old.get(name).isPresent()) {
        found.addAll(incompatibilities(field, old.map(name), now.map(name)));
      } else if (now.map(name).get("default").isPresent()) {
        // The API server adds it to stored specs, which can change the hash of their pods.
        found.add(field + ": new default");
      }
    }
    return found;
  }

  private static boolean isRelaxed(String keyword, JsonValue before, JsonValue after) {
    boolean removed = after instanceof JsonNull;
    boolean added = before instanceof JsonNull;
    return switch (keyword) {
      case "required" -> before.asList().items().containsAll(after.asList().items());
      case "pattern" -> removed;
      case "enum" ->
          removed || (!added && after.asList().items().containsAll(before.asList().items()));
      case "minimum", "minLength", "minItems" ->
          removed || (!added && number(after) < number(before));
      case "maximum", "maxLength", "maxItems" ->
          removed || (!added && number(after) > number(before));
      default -> false;
    };
  }

  private static List<String> rules(JsonValue validations) {
    return validations.asList().maps().stream().map(one -> one.text("rule").orElseThrow()).toList();
  }

  private static double number(JsonValue value) {
    return Double.parseDouble(value.asText().orElseThrow());
  }

  private static JsonValue value(JsonObject object, String name) {
    return object.get(name).orElse(JsonNull.NULL);
  }

  private static Set<String> keys(JsonObject first, JsonObject second) {
    Set<String> keys = new TreeSet<>(first.entries().keySet());
    keys.addAll(second.entries().keySet());
    return keys;
  }

  /** Keeps a field that is named {@code description}, whose value is a schema. */
  private static JsonValue withoutDescriptions(JsonValue value) {
    if (value instanceof JsonArray list) {
      return JsonArray.of(list.items().stream().map(CrdUpgradeTest::withoutDescriptions).toList());
    }
    if (!(value instanceof JsonObject object)) {
      return value;
    }
    Map<String, JsonValue> kept = new TreeMap<>();
    object.entries().forEach((name, inner) -> kept.put(name, withoutDescriptions(inner)));
    if (kept.get("description") instanceof JsonString) {
      kept.remove("description");
    }
    return JsonObject.of(kept);
  }
}
