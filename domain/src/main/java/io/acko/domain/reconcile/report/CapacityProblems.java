package io.acko.domain.reconcile.report;

import io.acko.domain.status.NamespaceStatus;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Describes the namespaces that reject writes, or may soon do so. */
final class CapacityProblems {
  private CapacityProblems() {}

  static List<Problem> of(SortedMap<String, NamespaceStatus> namespaces) {
    return namespaces.entrySet().stream()
        .flatMap(namespace -> of(namespace.getKey(), namespace.getValue()))
        .sorted(Problem.BY_URGENCY)
        .toList();
  }

  private static Stream<Problem> of(String name, NamespaceStatus status) {
    String stopped =
        "Namespace %s is in stop-writes on %s: "
            .formatted(name, String.join(", ", status.stopWritesPods()));
    return Stream.concat(
        status
            .stopWrites()
            .map(reason -> new Problem(reason, name, stopped + describe(reason, status)))
            .stream(),
        status
            .warning()
            .map(
                reason ->
                    new Problem(reason, name, "Namespace " + name + " " + describe(reason, status)))
            .stream());
  }

  private static String describe(Reason reason, NamespaceStatus status) {
    String used = status.usedPercent() + "% of its storage is used";
    String usedAndLimit = used + ", and the limit is " + status.limitPercent() + "%";
    return switch (reason) {
      case DATA_USED_PCT -> used + ", which has reached stop-writes-used-pct";
      case DATA_AVAIL_PCT -> "its free blocks are below stop-writes-avail-pct, and " + used;
      case OUT_OF_FREE_BLOCKS -> "it is out of free blocks, and " + used;
      case SET_QUOTA ->
          "set %s has reached stop-writes-count or stop-writes-size"
              .formatted(String.join(", ", status.fullSets()));
      case NEARLY_FULL -> "is nearly full: " + usedAndLimit;
      case INDEXES_NEARLY_FULL -> "is nearly full: its indexes are close to indexes-memory-budget";
      case NO_ROOM_FOR_NODE_LOSS ->
          "would reach stop-writes after the loss of one node: " + usedAndLimit;
      default -> reason.meaning();
    };
  }
}
