package io.acko.domain.disruption.records;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.status.PersistedOperatorState;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The {@link NamespaceRecords} of all Aerospike namespaces that the history has. It answers the
 * questions that concern a whole pod.
 */
public record RecordLocations(List<NamespaceRecords> all) {
  public RecordLocations {
    all = List.copyOf(all);
  }

  /** Compares the history in this state with an observation. */
  public static RecordLocations of(ObservedCluster observed, PersistedOperatorState state) {
    return new RecordLocations(
        state.disruption().namespaces().entrySet().stream()
            .map(one -> new NamespaceRecords(observed, state, one.getKey(), one.getValue()))
            .toList());
  }

  /** Returns the records of one namespace; empty if the history lacks it. */
  public Optional<NamespaceRecords> of(String namespace) {
    return all.stream().filter(one -> one.name().equals(namespace)).findFirst();
  }

  /** Returns the namespaces whose records survive a restart on their PVCs. */
  public List<NamespaceRecords> stored() {
    return all.stream().filter(NamespaceRecords::isStored).toList();
  }

  /** Returns the namespaces that {@code min-cluster-size} protects. */
  public List<NamespaceRecords> protectedByMinimum() {
    return all.stream().filter(NamespaceRecords::isProtected).toList();
  }

  /** Returns the holders of all namespaces, in alphabetical order. */
  public List<String> holders() {
    return all.stream().flatMap(one -> one.holders().stream()).distinct().sorted().toList();
  }

  /**
   * Returns whether these pods together could hold all current copies of some record of a
   * namespace. If the history lacks the namespace, the answer is yes.
   */
  public boolean couldHoldAllCopies(Collection<String> pods, String namespace) {
    return of(namespace).map(records -> records.couldHoldAllCopies(pods)).orElse(true);
  }

  /** Returns whether the pod is a holder, and has not lost all the records that it stored. */
  public boolean mayHaveCurrentRecords(String pod) {
    List<NamespaceRecords> stored = stored();
    return stored.isEmpty()
        ? holders().contains(pod)
        : stored.stream().anyMatch(records -> records.intact().contains(pod));
  }

  /** Returns whether a recreated pod is known to find none of its stored records. */
  public boolean startsEmpty(String pod) {
    List<NamespaceRecords> stored = stored();
    return !stored.isEmpty() && stored.stream().allMatch(one -> one.state(pod) == StoreState.GONE);
  }

  /** Returns whether the pod has not found its data, and waits for the other pods. */
  public boolean waitsWithoutData(String pod) {
    return all.stream()
        .flatMap(records -> records.inspect(pod).stream())
        .anyMatch(StoreInspection::waitsWithoutData);
  }
}
