package io.acko.adapters.crd.mapping;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.fabric8.zjsonpatch.CompatibilityFlags;
import io.fabric8.zjsonpatch.DiffFlags;
import io.fabric8.zjsonpatch.JsonDiff;
import io.fabric8.zjsonpatch.JsonPatch;
import io.fabric8.zjsonpatch.JsonPatchException;
import java.util.EnumSet;
import java.util.TreeMap;

/** JSON Patch (RFC 6902) and JSON Merge Patch (RFC 7386) on the domain's JSON values. */
public final class JsonPatches {
  private JsonPatches() {}

  /** Returns the add, remove and replace operations that turn one object into the other. */
  public static JsonArray diff(JsonObject before, JsonObject after) {
    return diff(before, after, DiffFlags.OMIT_VALUE_ON_REMOVE);
  }

  /**
   * Like {@link #diff}, but includes the old values. A remove operation has the old value in {@code
   * value}, and a replace operation has it in {@code fromValue}.
   */
  public static JsonArray diffWithOldValues(JsonObject before, JsonObject after) {
    return diff(before, after, DiffFlags.ADD_ORIGINAL_VALUE_ON_REPLACE);
  }

  private static JsonArray diff(JsonObject before, JsonObject after, DiffFlags flag) {
    EnumSet<DiffFlags> flags =
        EnumSet.of(DiffFlags.OMIT_MOVE_OPERATION, DiffFlags.OMIT_COPY_OPERATION, flag);
    return JsonConverter.read(
            JsonDiff.asJson(JsonConverter.toTree(before), JsonConverter.toTree(after), flags))
        .asList();
  }

  /**
   * Applies a JSON Patch.
   *
   * @throws IllegalArgumentException if a test fails, a path is missing or the patch is malformed
   */
  public static JsonObject apply(JsonObject object, JsonArray operations) {
    try {
      return JsonConverter.read(
              JsonPatch.apply(
                  JsonConverter.toTree(operations),
                  JsonConverter.toTree(object),
                  EnumSet.of(CompatibilityFlags.FORBID_REMOVE_MISSING_OBJECT)))
          .asMap();
    } catch (JsonPatchException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  /** Applies a JSON Merge Patch: null removes a key, objects merge, all else replaces. */
  public static JsonObject merge(JsonObject object, JsonObject patch) {
    TreeMap<String, JsonValue> merged = new TreeMap<>(object.entries());
    patch
        .entries()
        .forEach(
            (name, value) -> {
              if (value instanceof JsonNull) {
                merged.remove(name);
              } else {
                merged.put(
                    name, value instanceof JsonObject map ? merge(object.map(name), map) : value);
              }
            });
    return new JsonObject(merged);
  }
}
