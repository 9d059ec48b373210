package io.acko.adapters.kubernetes.client;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.plan.WritePrecondition;
import java.util.ArrayList;
import java.util.List;

/** Builds a JSON Patch that starts with {@code test} operations as preconditions. */
public final class GuardedJsonPatch {
  private final List<JsonValue> operations = new ArrayList<>();

  private GuardedJsonPatch() {}

  /** Starts a patch that requires the same UID. */
  public static GuardedJsonPatch ofObject(WritePrecondition seen) {
    return new GuardedJsonPatch().test("/metadata/uid", JsonValue.of(seen.uid().text()));
  }

  /** Starts a patch that requires the same UID and resource version. */
  public static GuardedJsonPatch ofVersion(WritePrecondition seen) {
    return ofObject(seen).test("/metadata/resourceVersion", JsonValue.of(seen.version().text()));
  }

  private GuardedJsonPatch test(String path, JsonValue value) {
    return operation("test", path, value);
  }

  /** Adds or replaces a field. */
  public GuardedJsonPatch add(String path, JsonValue value) {
    return operation("add", path, value);
  }

  private GuardedJsonPatch remove(String path) {
    operations.add(JsonObject.build().put("op", "remove").put("path", path).build());
    return this;
  }

  /** Removes an annotation if it still has this value. */
  public GuardedJsonPatch removeAnnotation(String key, String value) {
    String path = "/metadata/annotations/" + escaped(key);
    return test(path, JsonValue.of(value)).remove(path);
  }

  public JsonArray build() {
    return new JsonArray(operations);
  }

  /** Escapes a key for use in a JSON Pointer. */
  private static String escaped(String key) {
    return key.replace("~", "~0").replace("/", "~1");
  }

  private GuardedJsonPatch operation(String name, String path, JsonValue value) {
    operations.add(
        JsonObject.build().put("op", name).put("path", path).put("value", value).build());
    return this;
  }
}
