package io.acko.domain.pod.witness;

import io.acko.domain.aerospike.info.InfoFields;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedStorageUsage;
import java.util.Optional;
import java.util.StringTokenizer;
import java.util.stream.LongStream;

/**
 * The mark of a server that may have missed writes.
 *
 * <p>A replica can reject a write that the master still acknowledges ({@code replica_write.c}).
 * Another pod may then have the only copy, until the replica restarts and is filled again. No
 * statistic shows that later, so the pod gives its server an empty set as a mark. That set ends
 * with the process.
 */
public final class MissedWrites {
  /** A replica rejects writes once its write queue is 192 blocks above its limit. */
  private static final int QUEUED_BLOCKS = 128;

  private MissedWrites() {}

  /**
   * Returns whether a server has the mark, or cannot get it. A server with all set names in use
   * cannot, and it also rejects the writes to every new set.
   *
   * @param sets the response to {@code sets/NAMESPACE}
   */
  public static boolean cannotBeRuledOut(String sets) {
    return sets.contains(":set=" + ObservedNamespace.MISSED_WRITES_SET + ":")
        || new StringTokenizer(sets, ";").countTokens() >= ObservedNamespace.MAX_SETS;
  }

  /**
   * Returns whether a server needs the mark in a namespace.
   *
   * @param fields the response to {@code namespace/NAME}, if there is one
   * @param rejections the warnings about rejected writes that the server has logged
   */
  public static boolean needsMark(
      String namespace, Optional<InfoFields> fields, String rejections) {
    return isLogged(namespace, rejections)
        || fields.filter(one -> isNearRejection(one) || hasReadErrors(one)).isPresent();
  }

  /**
   * A replica reads the old record to update a secondary index, and rejects the write if that fails
   * ({@code record.c}).
   */
  static boolean hasReadErrors(InfoFields fields) {
    return ofEachFile(fields, "read_errors").anyMatch(errors -> errors > 0);
  }

  /** Most of these warnings name their namespace. */
  private static boolean isLogged(String namespace, String rejections) {
    return rejections
        .lines()
        .anyMatch(line -> !line.contains("{") || line.contains("{" + namespace + "}"));
  }

  /**
   * The log level can hide the warnings. A replica rejects writes while one of its files has only
   * the reserved blocks left, or while its write queue is too long.
   */
  private static boolean isNearRejection(InfoFields fields) {
    return fields.count("data_avail_pct").known().filter(percent -> percent <= 1).isPresent()
        || ofEachFile(fields, "free_wblocks")
            .anyMatch(free -> free <= ObservedStorageUsage.RESERVED_BLOCKS_ON_DISK)
        || ofEachFile(fields, "write_q").sum() >= QUEUED_BLOCKS;
  }

  private static LongStream ofEachFile(InfoFields fields, String statistic) {
    return fields.valuesOfKeysThatEndWith(statistic).stream()
        .filter(value -> value.matches("[0-9]{1,18}"))
        .mapToLong(Long::parseLong);
  }

  /** Any setting creates the set. This one has its default, so the operator sees no drift. */
  public static String markCommand(String namespace) {
    return "set-config:context=namespace;namespace=%s;set=%s;disable-eviction=false"
        .formatted(namespace, ObservedNamespace.MISSED_WRITES_SET);
  }
}
