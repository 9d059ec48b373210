package io.acko.adapters.crd.schema;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.yaml.InvalidYamlException;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The OpenAPI schema of one CRD field. */
record Schema(JsonObject node) {

  /**
   * Each CRD is parsed on first use, and only once, because a file may have thousands of objects.
   */
  private static final Map<CustomResourceDefinitions, Schema> ROOTS = new ConcurrentHashMap<>();

  /** The schema of {@code metadata}, which the CRDs leave to the API server. */
  static final Schema METADATA =
      new Schema(
          parsed(
              """
              type: object
              properties:
                name: {type: string}
                generateName: {type: string}
                namespace: {type: string}
                labels: {type: object, additionalProperties: {type: string}}
                annotations: {type: object, additionalProperties: {type: string}}
                finalizers: {type: array, items: {type: string}}
                ownerReferences: {type: array}
                managedFields: {type: array}
                uid: {type: string}
                resourceVersion: {type: string}
                selfLink: {type: string}
                generation: {type: integer}
                creationTimestamp: {}
                deletionTimestamp: {}
                deletionGracePeriodSeconds: {type: integer}
              """));

  /** Returns the root schema of a CRD. */
  static Schema of(CustomResourceDefinitions definition) {
    return ROOTS.computeIfAbsent(definition, Schema::parse);
  }

  private static Schema parse(CustomResourceDefinitions definition) {
    return new Schema(parsed(definition.schemaJson()));
  }

  private static JsonObject parsed(String text) {
    try {
      return YamlCodec.read("definition", text).getFirst().object();
    } catch (InvalidYamlException e) {
      throw new IllegalStateException("cannot parse the generated CRD: " + e.getMessage());
    }
  }

  /** Returns the OpenAPI type, or {@code any} if it is unrestricted. */
  String type() {
    return isTrue("x-kubernetes-int-or-string") ? "int-or-string" : node.text("type").orElse("any");
  }

  JsonObject properties() {
    return node.map("properties");
  }

  Optional<Schema> property(String name) {
    return properties().get(name).map(Schema::read);
  }

  /** Returns the schema of the list items. */
  Optional<Schema> items() {
    return node.get("items").map(Schema::read);
  }

  /** Returns the schema of the map values. */
  Optional<Schema> values() {
    return node.get("additionalProperties").map(Schema::read);
  }

  List<String> required() {
    return node.list("required").texts();
  }

  List<String> allowedValues() {
    return node.list("enum").texts();
  }

  /** Whether unknown fields are preserved. */
  boolean isFreeForm() {
    return isTrue("x-kubernetes-preserve-unknown-fields");
  }

  Optional<JsonValue> defaultValue() {
    return node.get("default");
  }

  Optional<Long> number(String facet) {
    return node.text(facet).map(Double::valueOf).map(Math::round);
  }

  Optional<String> text(String facet) {
    return node.text(facet);
  }

  private boolean isTrue(String flag) {
    return node.has(flag, "true");
  }

  private static Schema read(JsonValue value) {
    return new Schema(value.asMap());
  }
}
