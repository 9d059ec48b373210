package io.acko.domain.admission;

import io.acko.domain.Doc;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.aerospike.config.TestConfig;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonString;
import io.acko.domain.json.JsonValue;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * An admission request that a rule accepts or reports.
 *
 * @param rule the id of the rule
 * @param valid whether the rule accepts it
 */
public record RuleExample(String rule, boolean valid, String text, AdmissionRequest request) {
  private static final Set<String> MORE =
      Set.of("spec", "before", "metadata", "status", "template", "kind");

  /** The base spec that every example overlays. */
  public static final JsonObject SPEC =
      JsonObject.build()
          .put("size", 3)
          .put("image", "aerospike:ce-8.1.1.1")
          .put("aerospikeConfig", TestConfig.BASE)
          .build();

  private static final Map<String, String> SHORT =
      Map.of(
          "$MEM",
          "storage-engine: {type: memory, data-size: 1G}",
          "$FILE",
          "storage-engine: {type: device, file: /opt/aerospike/data/a.dat, filesize: 1G}",
          "$BLOCK",
          "storage: {volumes: [{name: d, source: {persistentVolume: {size: 4Gi, volumeMode:"
              + " Block}}, aerospike: {path: /dev/xvda}}]}",
          "$LONG",
          "/" + "a".repeat(1100),
          "$XFILES",
          IntStream.range(0, 129)
              .mapToObj(i -> "/d/f" + i)
              .collect(Collectors.joining(", ", "[", "]")));

  static RuleExample of(String rule, boolean fine, String text) {
    String whole = text.replace("$FILES129", "$XFILES");
    for (Map.Entry<String, String> one : SHORT.entrySet()) {
      whole = whole.replace(one.getKey(), one.getValue());
    }
    JsonObject given = Doc.of(whole);
    boolean more = given.entries().keySet().stream().anyMatch(MORE::contains);
    JsonObject all = more ? given : JsonObject.build().put("spec", given).build();
    return new RuleExample(rule, fine, text, request(all));
  }

  private static AdmissionRequest request(JsonObject example) {
    ValidatedResourceKind kind =
        ValidatedResourceKind.valueOf(
            example.text("kind").orElse("cluster").toUpperCase(Locale.ROOT));
    JsonObject below =
        switch (kind) {
          case CLUSTER -> SPEC;
          case TEMPLATE -> JsonObject.EMPTY;
          case BACKUP -> Doc.of("{clusterName: demo, destination: {s3: {bucket: backups}}}");
          case RESTORE -> Doc.of("{clusterName: demo, backupName: nightly}");
          case SCHEDULE ->
              Doc.of(
                  "{clusterName: demo, destination: {pvc: {claimName: c}}, schedule: \"0 2 * * *\"}");
        };
    JsonObject after = object(example, below, example.map("spec"));
    Optional<JsonObject> before =
        example.get("before").map(spec -> object(example, below, spec.asMap()));
    return new AdmissionRequest(
        before.isPresent() ? AdmissionOperation.UPDATE : AdmissionOperation.CREATE,
        kind,
        before,
        after,
        templates(example),
        example.text("cronError"));
  }

  private static JsonObject object(JsonObject example, JsonObject below, JsonObject spec) {
    JsonObject metadata =
        JsonObject.build()
            .put("name", "demo")
            .put("namespace", "data")
            .build()
            .overlaidBy(example.map("metadata"));
    return JsonObject.build()
        .put("metadata", metadata)
        .put("spec", withoutNulls(below.overlaidBy(spec)))
        .putUnlessEmpty("status", example.map("status"))
        .build();
  }

  private static JsonObject withoutNulls(JsonObject map) {
    JsonObject rest = map;
    for (String name : map.entries().keySet()) {
      rest = map.get(name).orElseThrow() == JsonNull.NULL ? rest.without(name) : rest;
    }
    return rest;
  }

  private static Map<String, ReadResult<JsonObject>> templates(JsonObject example) {
    Optional<JsonValue> template = example.get("template");
    if (template.isEmpty()) {
      return Map.of();
    }
    return Map.of(
        "t",
        switch (template.get()) {
          case JsonObject spec ->
              new ReadResult.Found<>(JsonObject.build().put("spec", spec).build());
          case JsonString(String word) when word.equals("missing") -> new ReadResult.NotFound<>();
          default -> new ReadResult.Unknown<>("the cache is empty");
        });
  }

  @Override
  public String toString() {
    return rule + (valid ? " accepts " : " reports ") + text;
  }

  /** Returns both values of {@code fine}. */
  static List<Boolean> kinds() {
    return List.of(true, false);
  }
}
