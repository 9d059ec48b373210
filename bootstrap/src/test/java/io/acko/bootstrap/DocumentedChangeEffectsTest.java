package io.acko.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.schema.ChangeEffect;
import io.acko.adapters.crd.schema.CrdField;
import io.acko.adapters.crd.schema.SchemaFieldList;
import io.acko.adapters.crd.yaml.InvalidYamlException;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.application.plan.RenderedManifests;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.plan.Manifest;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks the documented change effect of each field, by comparing the pod hashes for two values.
 */
class DocumentedChangeEffectsTest {
  private static final Set<ChangeEffect> RESTARTS =
      EnumSet.of(
          ChangeEffect.RESTART,
          ChangeEffect.RESIZE,
          ChangeEffect.PARAMETER,
          ChangeEffect.TEMPLATE,
          ChangeEffect.SIZE,
          ChangeEffect.RACKS);

  private final ReconcilePlanner reconciliation =
      new ReconcilePlanner("tested", CircuitBreakerConfig.DEFAULT);

  @Test
  @Tag("full")
  void fieldsDocumentedAsRestartFreeKeepPodHashes() throws IOException, InvalidYamlException {
    JsonObject spec =
        YamlCodec.read("f", Files.readString(Path.of("samples/file-3.yaml")))
            .getFirst()
            .object()
            .map("spec")
            .with("rackConfig", racks());
    List<String> wrong = new ArrayList<>();
    int validated = 0;
    for (CrdField field : SchemaFieldList.of(CustomResourceDefinitions.CLUSTERS).all()) {
      List<JsonValue> values = values(field);
      if (field.path().startsWith("spec.") && values.size() == 2) {
        Optional<List<String>> one = pods(at(spec, field.path(), values.getFirst()));
        Optional<List<String>> other = pods(at(spec, field.path(), values.getLast()));
        if (one.isPresent() && other.isPresent()) {
          validated++;
          if (!one.equals(other) && !RESTARTS.contains(field.effect())) {
            wrong.add(
                field.path() + " is documented as " + field.effect() + " but changes the pods");
          }
        }
      }
    }
    assertThat(wrong).isEmpty();
    assertThat(validated).as("fields checked").isGreaterThan(80);
  }

  private static JsonObject racks() {
    JsonObject rack = JsonObject.build().put("id", 1).build();
    return JsonObject.EMPTY.with("racks", JsonArray.of(rack));
  }

  /** Returns the values that determine the pod revision, or empty if the spec is invalid. */
  private Optional<List<String>> pods(JsonObject spec) {
    RenderedManifests manifests =
        RenderedManifests.of(
            reconciliation,
            new ClusterKey("n", "c"),
            ClusterSpec.read(spec),
            _ -> new ReadResult.NotFound<>(),
            "acko",
            Instant.EPOCH);
    return manifests.rejection().isPresent()
        ? Optional.empty()
        : Optional.of(
            manifests.objects().stream()
                .filter(object -> object.ref().kind() == ObjectKind.STATEFUL_SET)
                .map(Manifest::body)
                .map(body -> body.map("spec").map("template").map("metadata").map("annotations"))
                .map(
                    hashes ->
                        hashes.text(ObjectNames.CONFIG_HASH)
                            + "/"
                            + hashes.text(ObjectNames.POD_SPEC_HASH))
                .toList());
  }

  private static List<JsonValue> values(CrdField field) {
    return switch (field.type()) {
      case "string" -> texts(field);
      case "integer" -> List.of(JsonValue.of(1), JsonValue.of(2));
      case "boolean" -> List.of(JsonValue.of(true), JsonValue.of(false));
      case "int-or-string" -> List.of(JsonValue.of(1), JsonValue.of("50%"));
      case "list of strings" ->
          List.of(JsonArray.ofTexts(List.of("a")), JsonArray.ofTexts(List.of("b")));
      case "map of strings" ->
          List.of(
              JsonObject.EMPTY.with("k", JsonValue.of("a")),
              JsonObject.EMPTY.with("k", JsonValue.of("b")));
      default -> List.of();
    };
  }

  private static List<JsonValue> texts(CrdField field) {
    if (field.allowedValues().size() > 1) {
      return List.of(
          JsonValue.of(field.allowedValues().getFirst()),
          JsonValue.of(field.allowedValues().getLast()));
    }
    return field.limits().filter(limits -> limits.contains("form")).isPresent()
        ? List.of(JsonValue.of("1s"), JsonValue.of("2s"))
        : List.of(JsonValue.of("a1"), JsonValue.of("b1"));
  }

  /** Sets a value at a path, using the first item of each list. */
  private static JsonObject at(JsonObject spec, String path, JsonValue value) {
    return put(spec, List.of(path.substring("spec.".length()).split("\\.")), value).asMap();
  }

  private static JsonValue put(JsonValue there, List<String> steps, JsonValue value) {
    if (steps.isEmpty()) {
      return value;
    }
    String name = steps.getFirst();
    List<String> rest = steps.subList(1, steps.size());
    if (!name.endsWith("[]")) {
      JsonObject map = there.asMap();
      return map.with(name, put(map.get(name).orElse(JsonObject.EMPTY), rest, value));
    }
    String list = name.substring(0, name.length() - 2);
    List<JsonValue> items = new ArrayList<>(there.asMap().list(list).items());
    if (items.isEmpty()) {
      items.add(JsonObject.EMPTY);
    }
    items.set(0, put(items.getFirst(), rest, value));
    return there.asMap().with(list, JsonArray.of(items));
  }
}
