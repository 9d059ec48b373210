package io.acko.adapters.cli.importer;

import java.util.List;
import java.util.Optional;

/** Chooses the number of pods and the replication factors so that pods can be restarted. */
final class Replicas {
  private static final String FACTOR = "replication-factor";
  private static final int DEFAULT_FACTOR = 2;
  private static final int USUAL_SIZE = 3;
  private static final int LARGEST_SIZE = 8;
  private static final List<String> LOCAL_HOSTS = List.of("localhost", "127.0.0.1");

  /**
   * The limits that are doubled when the replication factor is raised from 1 to 2. Each limit
   * applies to one Aerospike node, and counts both master and replica records.
   */
  private static final List<String> AMOUNTS =
      List.of(
          "memory-size",
          "indexes-memory-budget",
          "data-size",
          "filesize",
          "stop-writes-count",
          "stop-writes-size");

  private final ConfEditor editor;
  private final int size;

  /**
   * Uses the given number of pods, or else derives the number from the heartbeat seeds and
   * replication factors in the file. Call this before the translation drops the heartbeat settings.
   */
  Replicas(ConfEntry root, Optional<Integer> givenSize, ConfEditor editor) {
    this.editor = editor;
    this.size = givenSize.orElseGet(() -> chooseSize(root, editor));
  }

  int size() {
    return size;
  }

  /**
   * Returns whether a namespace is a cache: it evicts records, has one replica and is stored only
   * in memory. The definition is strict, because data loss is allowed for a cache.
   */
  static boolean isCache(ConfEntry namespace) {
    boolean evicts = namespace.evicts() || namespace.number("high-water-memory-pct", 0) > 0;
    return evicts && factor(namespace) == 1 && !namespace.isPersistent();
  }

  /**
   * Adjusts the replication factor of a namespace to the number of pods. A factor above that number
   * is lowered. With several pods, a factor of 1 is raised to 2, unless the namespace is a cache.
   *
   * @return the multiplier for the storage of each node: 2 if the factor was raised, otherwise 1
   */
  int fit(ConfEntry namespace) {
    ConfEntry source = namespace.get(FACTOR).orElse(namespace);
    if (size >= 1 && factor(namespace) > size) {
      editor.set(namespace, source.as(FACTOR, size), "each replica needs its own pod");
      return 1;
    }
    if (size <= 1 || factor(namespace) != 1 || isCache(namespace)) {
      return 1;
    }
    editor.set(
        namespace,
        source.as(FACTOR, 2),
        "with one replica on %d pods, every drain and upgrade would wait until you allow data loss"
            .formatted(size));
    doubleAmounts(namespace);
    return 2;
  }

  /** Records a note about the effect of pod restarts on a translated namespace. */
  void explainRestarts(ConfEntry namespace, boolean isCache) {
    String advice = "If it is a cache, list it in spec.lifecycle.cacheNamespaces";
    if (isCache) {
      editor.note(
          namespace,
          "listed in spec.lifecycle.cacheNamespaces, because it evicts and has one replica in memory. As before, a restart loses its records");
    } else if (size == 1 && !namespace.isPersistent()) {
      editor.note(
          namespace,
          "a restart loses its records, so an upgrade waits until you allow data loss. " + advice);
    } else if (namespace.evicts()) {
      editor.note(
          namespace,
          "evictions are reported as a problem, and a drain or an upgrade waits if it would cause one. "
              + advice);
    }
  }

  private void doubleAmounts(ConfEntry section) {
    for (ConfEntry entry : List.copyOf(section.children())) {
      long amount = entry.size().orElse(0L);
      if (AMOUNTS.contains(entry.name()) && amount > 0) {
        ConfEntry doubled = entry.as(entry.name(), ConfEntry.sizeText(2 * amount));
        section.children().set(section.children().indexOf(entry), doubled);
        editor.note(entry, "doubled for the second replica");
      }
      doubleAmounts(entry);
    }
  }

  private static int chooseSize(ConfEntry root, ConfEditor editor) {
    long seeds =
        root.all("network").stream()
            .flatMap(network -> network.all("heartbeat").stream())
            .flatMap(heartbeat -> heartbeat.all("mesh-seed-address-port").stream())
            .map(seed -> seed.value().split(" ", -1)[0])
            .filter(host -> !LOCAL_HOSTS.contains(host))
            .distinct()
            .count();
    long factor = root.all("namespace").stream().mapToLong(Replicas::factor).max().orElse(1);
    boolean isSingle = factor == 1 && seeds == 0;
    int size = isSingle ? 1 : Math.clamp(Math.max(seeds, factor), USUAL_SIZE, LARGEST_SIZE);
    editor.note(
        "size %d: %s. Each pod holds as much as one old node, so set --size to the number of old nodes"
            .formatted(
                size,
                isSingle
                    ? "the file has one replica and names no other node"
                    : "aerospike.conf does not say how many nodes there are"));
    return size;
  }

  private static long factor(ConfEntry namespace) {
    return namespace.number(FACTOR, DEFAULT_FACTOR);
  }
}
