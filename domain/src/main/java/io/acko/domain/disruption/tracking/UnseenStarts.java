package io.acko.domain.disruption.tracking;

import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.records.NamespaceRecords;
import io.acko.domain.state.topology.SurplusRecords;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.Store;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the stores that a server may have loaded while the operator was away, although nothing
 * shows that any more: the volume has since been lost, or the pod is gone.
 */
final class UnseenStarts {
  private UnseenStarts() {}

  /**
   * Returns those of the stores, by pod name. A single pod that may start empty has done so, and is
   * not returned.
   */
  static SortedMap<String, Store> of(
      SafetyContext facts, NamespaceRecords records, SortedMap<String, Store> stores) {
    SortedMap<String, Store> missed = new TreeMap<>(stores);
    missed.keySet().removeIf(pod -> !hasLeftUnobserved(facts, records, pod));
    if (missed.size() == 1 && SurplusRecords.allowed(facts.observed()).contains(records.name())) {
      missed.clear();
    }
    missed
        .keySet()
        .removeIf(pod -> facts.pod(pod).isPresent() && !records.mayBeLost().contains(pod));
    return missed;
  }

  /** A running operator notes the departure of a pod before the other servers do. */
  private static boolean hasLeftUnobserved(
      SafetyContext facts, NamespaceRecords records, String pod) {
    PersistedOperatorState stored = facts.observed().storedState();
    boolean wasNoted =
        stored.disruption().lostNodes().containsKey(pod)
            || stored.hibernation().isPresent()
            || stored.journal().active().stream().anyMatch(one -> one.pods().containsKey(pod));
    String key = records.history().clusterKey();
    return !wasNoted
        && records.stopped().contains(pod)
        && facts.nodes().stream()
            .anyMatch(node -> node.membership().key().map(key::equals).is(false));
  }
}
