package io.acko.adapters.webhook.server;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;

/** Random mutations of a JSON document, for fuzzing. */
final class Mutation {
  private static final List<JsonValue> UNEXPECTED_VALUES =
      List.of(
          JsonNull.NULL,
          JsonValue.of(""),
          JsonValue.of(" "),
          JsonValue.of("\u0000\ud800\n\"\\"),
          JsonValue.of("x".repeat(5_000)),
          JsonValue.of(-1),
          JsonValue.of(Long.MAX_VALUE),
          JsonValue.of(true),
          JsonObject.EMPTY,
          JsonArray.EMPTY,
          JsonArray.of(JsonNull.NULL, JsonValue.of(1), JsonObject.EMPTY),
          JsonObject.EMPTY.with("", JsonNull.NULL),
          JsonValue.of("CREATE"),
          JsonValue.of("100%"),
          deep());

  private Mutation() {}

  private static JsonValue deep() {
    JsonValue value = JsonValue.of(1);
    for (int level = 0; level < 60; level++) {
      value = level % 2 == 0 ? JsonArray.of(value) : JsonObject.EMPTY.with("k", value);
    }
    return value;
  }

  /** Replaces, renames, duplicates or removes one node. */
  static JsonValue ofTree(JsonValue value, Random random) {
    return switch (value) {
      case JsonObject map when !map.entries().isEmpty() && random.nextInt(5) > 0 -> {
        List<String> names = List.copyOf(map.entries().keySet());
        String name = names.get(random.nextInt(names.size()));
        JsonValue child = map.get(name).orElseThrow();
        yield switch (random.nextInt(8)) {
          case 0 -> map.without(name);
          case 1 -> map.with(name, unexpectedValue(random));
          case 2 -> map.without(name).with(name + "x", child);
          case 3 -> map.with("field-" + random.nextInt(9), unexpectedValue(random));
          default -> map.with(name, ofTree(child, random));
        };
      }
      case JsonArray list when !list.items().isEmpty() && random.nextInt(5) > 0 -> {
        List<JsonValue> items = new ArrayList<>(list.items());
        int index = random.nextInt(items.size());
        switch (random.nextInt(4)) {
          case 0 -> items.remove(index);
          case 1 -> items.add(items.get(index));
          case 2 -> items.set(index, unexpectedValue(random));
          default -> items.set(index, ofTree(items.get(index), random));
        }
        yield new JsonArray(items);
      }
      default -> random.nextInt(4) == 0 ? new JsonObject(new TreeMap<>()) : unexpectedValue(random);
    };
  }

  /** Flips a bit, or removes, duplicates or truncates a range of bytes. */
  static byte[] ofBytes(byte[] bytes, Random random) {
    if (bytes.length == 0) {
      return new byte[] {(byte) random.nextInt(256)};
    }
    int from = random.nextInt(bytes.length);
    int to = Math.min(bytes.length, from + 1 + random.nextInt(40));
    return switch (random.nextInt(4)) {
      case 0 -> {
        byte[] copy = bytes.clone();
        copy[from] ^= (byte) (1 << random.nextInt(8));
        yield copy;
      }
      case 1 -> joined(Arrays.copyOf(bytes, from), Arrays.copyOfRange(bytes, to, bytes.length));
      case 2 -> joined(Arrays.copyOf(bytes, to), Arrays.copyOfRange(bytes, from, bytes.length));
      default -> Arrays.copyOf(bytes, from);
    };
  }

  private static byte[] joined(byte[] one, byte[] other) {
    byte[] all = Arrays.copyOf(one, one.length + other.length);
    System.arraycopy(other, 0, all, one.length, other.length);
    return all;
  }

  private static JsonValue unexpectedValue(Random random) {
    return UNEXPECTED_VALUES.get(random.nextInt(UNEXPECTED_VALUES.size()));
  }
}
