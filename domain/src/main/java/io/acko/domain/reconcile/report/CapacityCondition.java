package io.acko.domain.reconcile.report;

import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.status.CapacityProblem;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.NamespaceStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** The conditions {@code StopWrites} and {@code CapacityLow}, and their events. */
enum CapacityCondition {
  STOP_WRITES(ConditionType.STOP_WRITES, "StopWritesEnded", " is no longer in stop-writes"),
  CAPACITY_LOW(ConditionType.CAPACITY_LOW, "CapacityRecovered", " has enough room again");

  private final ConditionType type;
  private final String endReason;
  private final String endMessage;

  CapacityCondition(ConditionType type, String endReason, String endMessage) {
    this.type = type;
    this.endReason = endReason;
    this.endMessage = endMessage;
  }

  ConditionType type() {
    return type;
  }

  /** Returns the reason of the condition; empty if no namespace has the problem. */
  Optional<String> reason(SortedMap<String, NamespaceStatus> namespaces) {
    return namespaces.values().stream()
        .flatMap(one -> problem(one).stream())
        .findFirst()
        .map(CapacityProblem::text);
  }

  String message(SortedMap<String, NamespaceStatus> namespaces) {
    return namespaces.entrySet().stream()
        .flatMap(one -> message(one.getKey(), one.getValue()).stream())
        .collect(Collectors.joining(" "));
  }

  /** Returns one event for each namespace in which the problem has started or ended. */
  List<ClusterEvent> events(ClusterStatus before, ClusterStatus after) {
    List<ClusterEvent> events = new ArrayList<>();
    after
        .namespaces()
        .forEach(
            (name, status) -> {
              boolean had =
                  Optional.ofNullable(before.namespaces().get(name))
                      .flatMap(this::problem)
                      .isPresent();
              Optional<String> message = message(name, status);
              if (had != message.isPresent()) {
                String reason = had ? endReason : type.text();
                events.add(
                    new ClusterEvent(
                        had ? ClusterEvent.Severity.NORMAL : ClusterEvent.Severity.WARNING,
                        reason,
                        message.orElse("Namespace " + name + endMessage),
                        reason + "/" + name + "/" + EventFactory.lastStatusWrite(before)));
              }
            });
    return events;
  }

  private Optional<CapacityProblem> problem(NamespaceStatus status) {
    return switch (this) {
      case STOP_WRITES -> status.stopWrites();
      case CAPACITY_LOW -> status.warning();
    };
  }

  private Optional<String> message(String name, NamespaceStatus status) {
    String pods =
        this == STOP_WRITES
            ? " is in stop-writes on " + String.join(", ", status.stopWritesPods()) + ": "
            : " ";
    return problem(status).map(problem -> "Namespace " + name + pods + describe(problem, status));
  }

  private static String describe(CapacityProblem problem, NamespaceStatus status) {
    String used = status.usedPercent() + "% of its storage is used";
    String usedAndLimit = used + ", and the limit is " + status.limitPercent() + "%";
    String addRoom = ". Raise data-size or filesize, add nodes, or delete records.";
    return switch (problem) {
      case DATA_USED -> used + ", which has reached stop-writes-used-pct" + addRoom;
      case DATA_AVAILABLE ->
          "its free blocks are below stop-writes-avail-pct, and " + used + addRoom;
      case INDEXES_MEMORY ->
          "its indexes exceed indexes-memory-budget. Raise the budget, add nodes, or delete records.";
      case SYSTEM_MEMORY ->
          "system memory usage exceeds stop-writes-sys-memory-pct. Give the pods more memory, or add nodes.";
      case LIMIT_REACHED ->
          "a limit was reached at the server's last check. Search the server log for 'breached stop-writes limit'.";
      case CLOCK_SKEW ->
          "the clock skew between the nodes is too large. Synchronize the clocks of the Kubernetes nodes.";
      case OUT_OF_BLOCKS ->
          "it is out of free blocks, and "
              + used
              + ". Raise data-size or filesize, which may skip a refill; if the restart waits, add nodes or delete records.";
      case SET_QUOTA ->
          "set "
              + String.join(", ", status.fullSets())
              + " has reached stop-writes-count or stop-writes-size. Raise the quota, or delete records of the set.";
      case NEARLY_FULL -> "is nearly full: " + usedAndLimit + addRoom;
      case INDEXES_NEARLY_FULL ->
          "is nearly full: its indexes are close to indexes-memory-budget. Raise the budget, or add nodes.";
      case NO_ROOM_FOR_NODE_LOSS ->
          "would reach stop-writes after the loss of one node: "
              + usedAndLimit
              + ". Add nodes, or raise data-size, filesize or indexes-memory-budget.";
    };
  }
}
