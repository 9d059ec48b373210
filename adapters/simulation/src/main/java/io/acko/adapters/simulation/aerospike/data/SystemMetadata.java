package io.acko.adapters.simulation.aerospike.data;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjLongConsumer;

/**
 * The content of one node's system metadata ({@code smd}) directory.
 *
 * <p>Nodes that form a cluster merge their metadata, and the latest change of each item wins. A
 * removed item is kept without a value, so a merge with an older copy cannot restore it.
 */
public final class SystemMetadata {
  /** Truncation marks count milliseconds from this instant. */
  public static final Instant EPOCH = Instant.parse("2010-01-01T00:00:00Z");

  private static final Comparator<Item> AGE =
      Comparator.comparingLong(Item::at).thenComparingInt(Item::generation);

  /** In insertion order. */
  private final List<Item> items = new ArrayList<>();

  private final Map<Module, Integer> changes = new EnumMap<>(Module.class);

  private final Map<Module, ObjLongConsumer<String>> processes = new EnumMap<>(Module.class);

  /** The kind of an item. */
  public enum Module {
    EVICT,
    SINDEX,
    TRUNCATE,
    UDF
  }

  /** An item that has a value. */
  public record Entry(String key, String value) {}

  private record Item(Module module, String key, Optional<String> value, long at, int generation) {}

  /** Sets an item, or removes it if the value is empty. */
  public void set(Module module, String key, Optional<String> value, long now) {
    int generation = find(module, key).map(Item::generation).orElse(0) + 1;
    accept(new Item(module, key, value, now, generation));
  }

  /** Adds the items for which the other node has a later change. */
  public void merge(SystemMetadata other) {
    List.copyOf(other.items).forEach(this::accept);
  }

  /**
   * Sets the callback for a module's changes. The callback receives the key and the numeric value
   * of each changed item. The value of a removed item is 0.
   */
  public void onChange(Module module, ObjLongConsumer<String> process) {
    processes.put(module, process);
  }

  public Optional<String> get(Module module, String key) {
    return find(module, key).flatMap(Item::value);
  }

  /** Returns a module's items in insertion order. */
  public List<Entry> entries(Module module) {
    return items.stream()
        .filter(item -> item.module() == module)
        .flatMap(item -> item.value().map(value -> new Entry(item.key(), value)).stream())
        .toList();
  }

  /** Returns the number of a module's updates. */
  public int changes(Module module) {
    return changes.getOrDefault(module, 0);
  }

  private void accept(Item item) {
    Optional<Item> known = find(item.module(), item.key());
    if (known.filter(ours -> AGE.compare(ours, item) >= 0).isPresent()) {
      return;
    }
    known.ifPresentOrElse(ours -> items.set(items.indexOf(ours), item), () -> items.add(item));
    changes.merge(item.module(), 1, Integer::sum);
    if (processes.containsKey(item.module())) {
      processes.get(item.module()).accept(item.key(), item.value().map(Long::parseLong).orElse(0L));
    }
  }

  private Optional<Item> find(Module module, String key) {
    return items.stream()
        .filter(item -> item.module() == module && item.key().equals(key))
        .findFirst();
  }
}
