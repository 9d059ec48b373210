package io.acko.domain.pod.witness;

import io.acko.domain.aerospike.info.InfoFields;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The counters of one namespace that show a late delete.
 *
 * <p>A replica applies a delete without comparing times ({@code replica_write.c}). If the delete
 * arrives after the next write of its key, only the master has that record. The master counts such
 * deletes, because they time out or are sent again.
 *
 * @param values the values above 0 of each group of counters, as one text
 * @param writeDeletedAt when a write or a UDF last removed its record, by the agent's clock
 */
public record TimeoutCounts(Map<Group, String> values, Optional<Duration> writeDeletedAt) {
  public static final TimeoutCounts NONE = new TimeoutCounts(Map.of(), Optional.empty());

  /** Counters, by the endings of their names. */
  public enum Group {
    DELETING_WRITES("deleted_last_bin", "lang_delete_success"),
    LATE_WRITES(
        "_write_timeout",
        "_udf_timeout",
        "_write_repl_write",
        "_udf_repl_write",
        "_sub_repl_write"),
    LATE_DELETES("_delete_timeout", "_delete_repl_write");

    private final String endings;

    Group(String... endings) {
      this.endings = String.join("|", endings);
    }

    private String read(InfoFields fields) {
      return fields.valuesOfKeysThatEndWith(endings.split("\\|")).stream()
          .filter(value -> !value.equals("0"))
          .map(value -> value + " ")
          .collect(Collectors.joining());
    }

    private String linePrefix(String namespace) {
      return namespace + " " + endings + ":";
    }
  }

  /**
   * The next counts, and what they show that the earlier ones did not.
   *
   * @param showsDelay whether any delete or write was late, so that others may still be queued
   */
  public record Comparison(TimeoutCounts counts, boolean showsLateDelete, boolean showsDelay) {}

  public TimeoutCounts {
    values = Map.copyOf(values);
  }

  /** Compares these counts with a response to {@code namespace/NAME}. */
  public Comparison compareWith(InfoFields fields, Duration now) {
    Map<Group, String> next =
        Stream.of(Group.values())
            .collect(Collectors.toMap(group -> group, group -> group.read(fields)));
    Predicate<Group> hasRisen = group -> !values.getOrDefault(group, "").equals(next.get(group));
    Optional<Duration> deletedAt =
        hasRisen.test(Group.DELETING_WRITES) ? Optional.of(now) : writeDeletedAt;
    // The timeout of a write counts only while clients remove records with writes.
    boolean isLate =
        hasRisen.test(Group.LATE_DELETES)
            || (hasRisen.test(Group.LATE_WRITES) && ClusterSighting.isRecent(deletedAt, now));
    return new Comparison(
        new TimeoutCounts(next, deletedAt), isLate, isLate || hasRisen.test(Group.LATE_WRITES));
  }

  /** The file has no times, so a write that has ever removed its record may have done so now. */
  TimeoutCounts withRecentDeletingWrites(Duration now) {
    boolean hasAny = !values.getOrDefault(Group.DELETING_WRITES, "").isEmpty();
    return new TimeoutCounts(values, Optional.of(now).filter(_ -> hasAny));
  }

  /** Returns this namespace's lines for the pod's file. */
  public String text(String namespace) {
    return Stream.of(Group.values())
        .map(group -> group.linePrefix(namespace) + values.getOrDefault(group, "") + "\n")
        .collect(Collectors.joining());
  }

  /** Reads the pod's file. Without saved counts, every timeout is a new one. */
  public static TimeoutCounts parse(String namespace, String text) {
    Map<Group, String> values = new TreeMap<>();
    for (Group group : Group.values()) {
      String prefix = group.linePrefix(namespace);
      text.lines()
          .filter(line -> line.startsWith(prefix))
          .forEach(line -> values.put(group, line.substring(prefix.length())));
    }
    return new TimeoutCounts(values, Optional.empty());
  }
}
