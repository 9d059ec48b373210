package io.acko.domain.json;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;

/** Generates random JSON documents and mutations from a seed. */
public final class RandomDocuments {
  private static final List<String> TEXTS =
      List.of("", "a", "-1", "0", "3000", "1e9", "true", "{", "a\nb", "é", "100%", "1Gi", "/a/..");

  private static final List<String> NAMES =
      List.of("a", "b", "c", "name", "id", "[0]", "[x", "a.b/c", "~", "", "t x");

  private final Random random;

  public RandomDocuments(Random random) {
    this.random = random;
  }

  /** Returns a random value of at most this depth. */
  public JsonValue value(int depth) {
    return switch (random.nextInt(depth > 0 ? 7 : 5)) {
      case 0 -> JsonNull.NULL;
      case 1 -> JsonValue.of(random.nextBoolean());
      case 2 -> number();
      case 3, 4 -> JsonValue.of(TEXTS.get(random.nextInt(TEXTS.size())));
      case 5 -> list(depth);
      default -> map(depth);
    };
  }

  /** Returns a random object of at most this depth. */
  public JsonObject map(int depth) {
    TreeMap<String, JsonValue> entries = new TreeMap<>();
    for (int i = random.nextInt(4); i > 0; i--) {
      entries.put(NAMES.get(random.nextInt(NAMES.size())), value(depth - 1));
    }
    return new JsonObject(entries);
  }

  private JsonArray list(int depth) {
    List<JsonValue> items = new ArrayList<>();
    for (int i = random.nextInt(4); i > 0; i--) {
      items.add(value(depth - 1));
    }
    return new JsonArray(items);
  }

  private JsonValue number() {
    return switch (random.nextInt(4)) {
      case 0 -> JsonValue.of(random.nextInt());
      case 1 -> new JsonNumber(new BigDecimal("0.5"));
      case 2 -> new JsonNumber(new BigDecimal("1e30"));
      default -> JsonValue.of(random.nextInt(10));
    };
  }

  /** Returns the value with one field changed, added or removed. */
  public JsonValue mutated(JsonValue value) {
    if (random.nextInt(5) == 0) {
      return value(2);
    }
    return switch (value) {
      case JsonObject map when !map.isEmpty() -> {
        String name = map.entries().keySet().stream().toList().get(pick(map.entries().size()));
        yield random.nextInt(6) == 0
            ? map.without(name)
            : map.with(name, mutated(map.get(name).orElseThrow()));
      }
      case JsonArray(List<JsonValue> items) when !items.isEmpty() -> {
        List<JsonValue> changed = new ArrayList<>(items);
        int index = pick(items.size());
        switch (random.nextInt(4)) {
          case 0 -> changed.remove(index);
          case 1 -> changed.add(index, value(1));
          default -> changed.set(index, mutated(items.get(index)));
        }
        yield new JsonArray(changed);
      }
      case JsonObject _, JsonArray _, JsonString _, JsonNumber _, JsonBoolean _, JsonNull _ ->
          value(1);
    };
  }

  private int pick(int size) {
    return random.nextInt(size);
  }
}
