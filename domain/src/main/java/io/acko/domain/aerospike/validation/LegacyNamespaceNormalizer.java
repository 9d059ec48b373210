package io.acko.domain.aerospike.validation;

import io.acko.domain.aerospike.parameter.ConfigParameter;
import io.acko.domain.aerospike.parameter.ParameterTable;
import io.acko.domain.aerospike.parameter.ValueType;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonBoolean;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Translates the legacy namespace settings that the Go operator's samples and templates use.
 *
 * <p>The Go operator admits these settings, although the server rejects them at startup. They are
 * translated with a warning, so that existing resources can still be applied.
 */
final class LegacyNamespaceNormalizer {
  private static final String DATA_SIZE = "data-size";
  private static final String IN_MEMORY = "data-in-memory";

  private final ParameterTable table;
  private final List<ValidationFinding> findings;

  LegacyNamespaceNormalizer(ParameterTable table, List<ValidationFinding> findings) {
    this.table = table;
    this.findings = findings;
  }

  JsonObject translate(JsonObject document) {
    if (!(document.get("namespaces").orElse(null) instanceof JsonArray(List<JsonValue> items))) {
      return document;
    }
    List<JsonValue> translated = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      JsonValue item = items.get(i);
      translated.add(
          item instanceof JsonObject map ? namespace("namespaces[" + i + "]", map) : item);
    }
    return document.with("namespaces", JsonArray.of(translated));
  }

  private JsonObject namespace(String path, JsonObject given) {
    Optional<JsonValue> written = given.get(StorageEngine.SECTION);
    if (written.filter(StorageEngine::isReadable).isEmpty()) {
      return given;
    }
    String here = path + "." + StorageEngine.SECTION;
    JsonObject engine = typed(written.get());
    engine = singular(here, engine, StorageEngine.DEVICE, ConfigNormalizationRules.DEVICES);
    engine = singular(here, engine, "file", ConfigNormalizationRules.FILES);
    engine = inMemory(here, engine);
    Optional<JsonValue> misplaced = given.get(DATA_SIZE);
    engine = sized(path, engine, misplaced);
    return given.without(DATA_SIZE).with(StorageEngine.SECTION, engine);
  }

  /** Returns the engine as a map with an explicit type. */
  private static JsonObject typed(JsonValue written) {
    return written.asMap().with("type", JsonValue.of(StorageEngine.type(written)));
  }

  private JsonObject singular(String here, JsonObject engine, String name, ConfigRule rule) {
    String plural = name + "s";
    if (!engine.has(plural) || engine.has(name)) {
      return engine;
    }
    findings.add(rule.finding(here + "." + plural));
    return engine.without(plural).with(name, engine.get(plural).orElseThrow());
  }

  private JsonObject inMemory(String here, JsonObject engine) {
    Optional<JsonValue> value = engine.get(IN_MEMORY);
    if (value.isEmpty() || !(value.get() instanceof JsonBoolean(boolean inMemory))) {
      return engine;
    }
    ConfigRule rule =
        inMemory ? ConfigNormalizationRules.IN_MEMORY : ConfigNormalizationRules.NOT_IN_MEMORY;
    findings.add(rule.finding(here + "." + IN_MEMORY));
    JsonObject rest = engine.without(IN_MEMORY);
    return inMemory ? rest.with("type", JsonValue.of(StorageEngine.MEMORY)) : rest;
  }

  /**
   * Adds the required {@code data-size} to a memory engine that has no file or device. If the user
   * has set {@code data-size} directly in the namespace, this value is moved into the engine.
   */
  private JsonObject sized(String path, JsonObject engine, Optional<JsonValue> misplaced) {
    boolean needs =
        engine.has("type", StorageEngine.MEMORY)
            && engine.get("file").isEmpty()
            && engine.get(StorageEngine.DEVICE).isEmpty()
            && engine.get(DATA_SIZE).isEmpty();
    String moved = path + "." + StorageEngine.SECTION + "." + DATA_SIZE;
    if (misplaced.isPresent()) {
      ConfigRule rule =
          needs
              ? ConfigNormalizationRules.DATA_SIZE_MOVED
              : ConfigNormalizationRules.DATA_SIZE_IGNORED;
      findings.add(rule.finding(path + "." + DATA_SIZE));
    }
    if (!needs) {
      return engine;
    }
    if (misplaced.isEmpty()) {
      findings.add(ConfigNormalizationRules.DATA_SIZE_SMALLEST.finding(moved, smallest()));
    }
    return engine.with(DATA_SIZE, misplaced.orElseGet(() -> JsonValue.of(smallest())));
  }

  private String smallest() {
    return table
        .parameter("namespace/storage-engine-memory", DATA_SIZE)
        .map(ConfigParameter::type)
        .filter(ValueType.Int.class::isInstance)
        .map(form -> ((ValueType.Int) form).bounds().min().toString())
        .orElseThrow();
  }
}
