package io.acko.domain.pod.witness;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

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

  /**
   * Returns empty if the response has no row of the namespace, or a row that is malformed. It
   * copies no cell, because an agent reads 100,000 rows in a comparison, often on a busy machine.
   */
  public static Optional<PartitionCounts> parse(String namespace, String response) {
    int end = endOfRow(response, 0);
    List<String> header = List.of(response.substring(0, end).split(":"));
    Columns columns =
        new Columns(
            header.indexOf("partition"), header.indexOf("state"), header.indexOf("records"));
    if (columns.partition() < 0 || columns.state() < 0 || columns.records() < 0) {
      return Optional.empty();
    }
    String prefix = namespace + ":";
    PartitionCounts counts = new PartitionCounts();
    int[] cells = new int[header.size() + 1];
    boolean hasRow = false;
    for (int start = end + 1; start < response.length(); start = end + 1) {
      end = endOfRow(response, start);
      if (response.startsWith(prefix, start)) {
        if (!findCells(response, start, end, cells) || !counts.add(response, cells, columns)) {
          return Optional.empty();
        }
        hasRow = true;
      }
    }
    return hasRow ? Optional.of(counts) : Optional.empty();
  }

  private record Columns(int partition, int state, int records) {}

  private static int endOfRow(String response, int start) {
    int end = response.indexOf(';', start);
    return end < 0 ? response.length() : end;
  }

  /** Fills in where each cell begins, and where one more would. Returns false for a short row. */
  private static boolean findCells(String response, int start, int end, int[] cells) {
    cells[0] = start;
    for (int column = 1; column < cells.length - 1; column++) {
      cells[column] = response.indexOf(':', cells[column - 1], end) + 1;
      if (cells[column] == 0) {
        return false;
      }
    }
    cells[cells.length - 1] = end + 1;
    return true;
  }

  private boolean add(String response, int[] cells, Columns columns) {
    try {
      records[Math.toIntExact(number(response, cells, columns.partition()))] =
          response.startsWith(SYNCHRONIZED, cells[columns.state()])
              ? number(response, cells, columns.records())
              : NOT_HELD;
      return true;
    } catch (NumberFormatException | ArithmeticException | ArrayIndexOutOfBoundsException _) {
      return false;
    }
  }

  private static long number(String response, int[] cells, int column) {
    return Long.parseLong(response, cells[column], cells[column + 1] - 1, /* radix= */ 10);
  }

  boolean holds(int partition) {
    return records[partition] != NOT_HELD;
  }

  long records(int partition) {
    return records[partition];
  }
}
