package io.acko.domain.capacity;

import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/**
 * An estimate of what migrations send between the Aerospike nodes. A migration sends every record
 * of a partition, also to a node that has most of them.
 */
public record MovedData(double records, double bytes) {
  public static final MovedData NONE = new MovedData(0, 0);

  /** Returns what the nodes receive when the cluster gets other nodes or replication factors. */
  public static MovedData between(ClusterCapacity before, ClusterCapacity after) {
    return sum(before, name -> gain(name, before.layout(), after.layout()));
  }

  /**
   * Returns what the restart of a pod moves: the other nodes copy its records, unless they hold
   * migrations, and then fill the pod. Records without a second replica stay where they are.
   */
  public static MovedData ofRestart(ClusterCapacity cluster, String pod) {
    Layout all = cluster.layout();
    Layout others = all.without(List.of(pod));
    boolean isHeld = cluster.whileAway(List.of(pod)).isHeld();
    return sum(
        cluster,
        name ->
            all.replicas().getOrDefault(name, 1) == 1 || others.nodes().isEmpty()
                ? 0
                : (isHeld ? 0 : gain(name, all, others)) + gain(name, others, all));
  }

  public MovedData plus(MovedData other) {
    return new MovedData(records + other.records, bytes + other.bytes);
  }

  /** Returns a text such as {@code 80.0 GiB in 88,000,000 records}. */
  public String text() {
    double gibibytes = bytes / (1L << 30);
    String size =
        gibibytes < 1
            ? Math.max(1, Math.round(gibibytes * 1_024)) + " MiB"
            : String.format(Locale.ROOT, "%.1f GiB", gibibytes);
    return String.format(Locale.ROOT, "%s in %,d records", size, Math.round(records));
  }

  /** Returns how many copies of the whole namespace the nodes receive. */
  private static double gain(String namespace, Layout before, Layout after) {
    return after.nodes().stream()
        .mapToDouble(node -> before.node(node.pod()).isPresent() ? before.share(namespace) : 0)
        .map(present -> Math.max(0, after.share(namespace) - present))
        .sum();
  }

  private static MovedData sum(ClusterCapacity cluster, ToDoubleFunction<String> copies) {
    return cluster.loads().entrySet().stream()
        .map(one -> one.getValue().withoutSets().times(copies.applyAsDouble(one.getKey())))
        .map(load -> new MovedData(load.records(), load.dataBytes()))
        .reduce(NONE, MovedData::plus);
  }
}
