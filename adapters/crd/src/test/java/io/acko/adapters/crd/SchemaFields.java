package io.acko.adapters.crd;

import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Flattens a CRD's schema into a map from each field's path to its type and constraints. */
public final class SchemaFields {
  private final SortedMap<String, SortedMap<String, String>> fields = new TreeMap<>();

  private SchemaFields() {}

  /** All fields, except those inside free-form objects and embedded Kubernetes types. */
  public static SortedMap<String, SortedMap<String, String>> of(
      CustomResourceDefinitions definition) {
    SchemaFields reader = new SchemaFields();
    reader.below(
        definition.parsed().getSpec().getVersions().getFirst().getSchema().getOpenAPIV3Schema(),
        "");
    return reader.fields;
  }

  /** The fields of a cluster's {@code spec} or {@code status}, by their paths inside it. */
  public static SortedMap<String, SortedMap<String, String>> ofCluster(String section) {
    SortedMap<String, SortedMap<String, String>> fields = new TreeMap<>();
    of(CustomResourceDefinitions.CLUSTERS)
        .subMap(section + ".", section + "/")
        .forEach((path, field) -> fields.put(path.substring(section.length() + 1), field));
    return fields;
  }

  private void below(JSONSchemaProps schema, String path) {
    if (schema.getProperties() != null) {
      schema
          .getProperties()
          .forEach(
              (name, property) ->
                  add(
                      path.isEmpty() ? name : path + "." + name,
                      property,
                      schema.getRequired() != null && schema.getRequired().contains(name)));
    }
    if (schema.getItems() != null) {
      add(path + "[]", schema.getItems().getSchema(), false);
    }
    if (schema.getAdditionalProperties() != null) {
      add(path + "{}", schema.getAdditionalProperties().getSchema(), false);
    }
  }

  private void add(String path, JSONSchemaProps schema, boolean required) {
    SortedMap<String, String> facts = new TreeMap<>();
    facts.put("type", type(schema));
    put(facts, "default", text(schema.getDefault()));
    put(facts, "min", whole(schema.getMinimum()));
    put(facts, "max", whole(schema.getMaximum()));
    put(facts, "minLength", schema.getMinLength());
    put(facts, "maxLength", schema.getMaxLength());
    put(facts, "minItems", schema.getMinItems());
    put(facts, "maxItems", schema.getMaxItems());
    put(facts, "required", required ? "yes" : null);
    boolean preserve = Boolean.TRUE.equals(schema.getXKubernetesPreserveUnknownFields());
    put(facts, "preserve", preserve ? "yes" : null);
    put(facts, "format", "date-time".equals(schema.getFormat()) ? schema.getFormat() : null);
    if (schema.getEnum() != null && !schema.getEnum().isEmpty()) {
      put(
          facts,
          "enum",
          String.join(",", schema.getEnum().stream().map(e -> e.asString()).sorted().toList()));
    }
    fields.put(path, facts);
    if (!preserve) {
      below(schema, path);
    }
  }

  private static String type(JSONSchemaProps schema) {
    if (Boolean.TRUE.equals(schema.getXKubernetesIntOrString())) {
      return "int-or-string";
    }
    return schema.getType() == null ? "any" : schema.getType();
  }

  private static @Nullable String text(@Nullable JsonNode value) {
    if (value == null) {
      return null;
    }
    return value.isObject() ? value.toString() : value.asString();
  }

  private static @Nullable String whole(@Nullable Number number) {
    return number == null ? null : String.valueOf(number.longValue());
  }

  private static void put(SortedMap<String, String> facts, String name, @Nullable Object value) {
    if (value != null) {
      facts.put(name, value.toString());
    }
  }
}
