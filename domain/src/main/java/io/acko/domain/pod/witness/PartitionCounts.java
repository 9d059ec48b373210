package io.acko.domain.pod.witness;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.StringTokenizer;

/** How many records a server has in each partition of one namespace that it holds completely. */
public final class PartitionCounts {
  /** The request for the response that {@link #parse} reads. */
  public static final String COMMAND = "partition-info";

  static final int PARTITIONS = 4096;
  private static final long NOT_HELD = -1;

  /** The state of a replica that needs no migration ({@code partition.c}). */
  private static final String SYNCHRONIZED = "S";

  private final long[] records = new long[PARTITIONS];

  private PartitionCounts() {
    Arrays.fill(records, NOT_HELD);
  }

  /** Returns empty if the response has no row of the namespace, or a row that is malformed. */
  public static Optional<PartitionCounts> parse(String namespace, String response) {
    StringTokenizer rows = new StringTokenizer(response, ";");
    List<String> header = rows.hasMoreTokens() ? List.of(rows.nextToken().split(":")) : List.of();
    int partition = header.indexOf("partition");
    int state = header.indexOf("state");
    int count = header.indexOf("records");
    if (partition < 0 || state < 0 || count < 0) {
      return Optional.empty();
    }
    String prefix = namespace + ":";
    PartitionCounts counts = new PartitionCounts();
    boolean hasRow = false;
    while (rows.hasMoreTokens()) {
      String row = rows.nextToken();
      if (row.startsWith(prefix)) {
        String[] cells = row.split(":");
        if (cells.length != header.size()
            || !counts.add(cells[partition], cells[state], cells[count])) {
          return Optional.empty();
        }
        hasRow = true;
      }
    }
    return hasRow ? Optional.of(counts) : Optional.empty();
  }

  private boolean add(String partition, String state, String count) {
    try {
      records[Integer.parseInt(partition)] =
          state.equals(SYNCHRONIZED) ? Long.parseLong(count) : NOT_HELD;
      return true;
    } catch (NumberFormatException | ArrayIndexOutOfBoundsException _) {
      return false;
    }
  }

  boolean holds(int partition) {
    return records[partition] != NOT_HELD;
  }

  long records(int partition) {
    return records[partition];
  }
}
