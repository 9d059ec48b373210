package io.acko.domain.reconcile.report;

import io.acko.domain.disruption.facts.MissingWrites;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.facts.SurplusNamespaces;
import io.acko.domain.observation.NextStart;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServiceState;
import io.acko.domain.state.topology.SurplusRecords;
import io.acko.domain.status.NamespaceStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Says for each stored namespace whether its deletes would survive the crash of any one pod now.
 */
final class DeleteOutlook {
  private static final String SURVIVE = "would stay deleted";
  private static final String RETURN = "could return, because ";

  /** How often the operator asks whether a recent doubt has ended. */
  private static final Duration RECHECK = Duration.ofSeconds(5);

  private static final Duration TIME_FOR_WITNESS = Duration.ofMinutes(1);

  private final SafetyContext facts;
  private final ObservedCluster observed;

  DeleteOutlook(SafetyContext facts) {
    this.facts = facts;
    this.observed = facts.observed();
  }

  /** Adds the outlook to each namespace that has data files or raw devices. */
  SortedMap<String, NamespaceStatus> addTo(SortedMap<String, NamespaceStatus> namespaces) {
    List<String> stored = SurplusNamespaces.inFiles(facts);
    SortedMap<String, NamespaceStatus> result = new TreeMap<>(namespaces);
    result.replaceAll(
        (name, status) ->
            status.withDeletesAfterCrash(
                stored.contains(name) ? Optional.of(of(name)) : Optional.empty()));
    return result;
  }

  /** Returns when to ask the agents again, because no watch event shows the end of a doubt. */
  Optional<Instant> nextChange() {
    boolean isTransient =
        observed.aerospike().agents().values().stream()
            .flatMap(agent -> agent.nextStarts().entrySet().stream())
            .filter(one -> SurplusRecords.allowed(observed).contains(one.getKey()))
            .anyMatch(one -> one.getValue() == NextStart.IN_DOUBT);
    return isTransient && isStable() ? Optional.of(facts.now().plus(RECHECK)) : Optional.empty();
  }

  private String of(String namespace) {
    return SurplusNamespaces.causeOfKeeping(facts, namespace)
        .or(
            () ->
                isStable()
                    ? ofStableCluster(namespace)
                    : Optional.of("a pod is away or partitions migrate"))
        .map(RETURN::concat)
        .or(
            () ->
                cause(
                    pod -> nextStart(pod, namespace).isEmpty(),
                    SURVIVE + " unless a pod has a doubt, which is not known for %s"))
        .orElse(SURVIVE);
  }

  private boolean isStable() {
    return observed.pods().size() >= facts.topology().pods().size()
        && observed.pods().stream().allMatch(pod -> ServiceState.isStable(observed, pod));
  }

  private Optional<String> ofStableCluster(String namespace) {
    if (!SurplusRecords.allowed(observed).contains(namespace)) {
      return Optional.of(whyNotAllowed(namespace));
    }
    return cause(pod -> !pod.containers().hasSurplusScript(), "ACKO or release 0.1.0 created %s")
        .or(
            () ->
                cause(
                    pod -> new MissingWrites(facts, namespace).hasNoRoomForMark(pod.name()),
                    "all set names are in use on %s"))
        .or(
            () ->
                cause(
                    pod ->
                        observed
                            .node(pod.name())
                            .map(node -> node.minClusterSize().orElse(1))
                            .is(1),
                    "min-cluster-size is 1 on %s"))
        .or(
            () ->
                cause(
                    pod -> nextStart(pod, namespace).filter(NextStart::isInDoubt).isPresent(),
                    "a delete has timed out on %s, and the replicas are not yet known to be equal"))
        .or(
            () ->
                cause(
                    pod ->
                        isWitnessOverdue()
                            && nextStart(pod, namespace).equals(Optional.of(NextStart.NO_WITNESS)),
                    "the agent of %s has not been able to note the present members"));
  }

  /** An agent writes its witness within about a second, which is sooner than a status is read. */
  private boolean isWitnessOverdue() {
    return observed
        .aerospike()
        .service()
        .steadySince()
        .filter(since -> facts.now().isAfter(since.plus(TIME_FOR_WITNESS)))
        .isPresent();
  }

  private String whyNotAllowed(String namespace) {
    if (SurplusNamespaces.withoutRoom(facts).contains(namespace)) {
      return "the other pods have no room to copy a pod's records";
    }
    if (SurplusNamespaces.commitsOnMaster(facts, namespace)) {
      return "a server acknowledges writes before it replicates them";
    }
    return SurplusNamespaces.mayHaveMissedWrites(facts, namespace)
        ? "a server may have missed writes"
        : "a change is unfinished";
  }

  private Optional<NextStart> nextStart(ObservedPod pod, String namespace) {
    return observed.agent(pod.name()).flatMap(agent -> agent.nextStart(namespace));
  }

  /** Puts the names of the matching pods into the text, if there are any. */
  private Optional<String> cause(Predicate<ObservedPod> which, String text) {
    List<String> pods = observed.pods().stream().filter(which).map(ObservedPod::name).toList();
    return pods.isEmpty()
        ? Optional.empty()
        : Optional.of(text.replace("%s", String.join(", ", pods)));
  }
}
