package io.acko.domain.policy.rollout;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.disruption.NamespacePresence;
import io.acko.domain.disruption.ReplicaTolerance;
import io.acko.domain.disruption.SplitBrainNodes;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.state.storage.LostLocalPvcs;
import io.acko.domain.state.topology.PodRevisions;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.OperatorState;
import io.acko.domain.status.RestartReason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Which pods are still to be made anew, in what order.
 *
 * @param outdated pods that the user wants otherwise: racks in the order of the spec, in each the
 *     highest ordinal first
 */
record RollingRestartPlan(
    ObservedCluster observed,
    OperatorState ledger,
    RackTopology formation,
    PodRevisions revisions,
    List<ObservedPod> outdated) {

  static RollingRestartPlan of(ObservedCluster observed, OperatorState ledger) {
    RackTopology formation = RackTopology.of(observed);
    PodRevisions revisions = PodRevisions.of(observed);
    List<ObservedPod> outdated = new ArrayList<>();
    for (RackStatefulSet set : formation.sets()) {
      for (String name : set.pods().reversed()) {
        observed
            .pod(name)
            .filter(pod -> !pod.terminating() && !revisions.isCurrent(name))
            .ifPresent(outdated::add);
      }
    }
    return new RollingRestartPlan(observed, ledger, formation, revisions, outdated);
  }

  /**
   * The first that is broken: one that is surely down before one that may come up, and that before
   * one that serves in a cluster of its own.
   */
  Optional<ObservedPod> broken() {
    return first(pod -> pod.server().isKnownToBeDown())
        .or(() -> first(pod -> pod.server() != ServerContainerState.READY))
        .or(() -> first(this::isStray))
        .or(this::stranded);
  }

  /** One that is as wanted and cannot be placed, since its volume went with its node. */
  private Optional<ObservedPod> stranded() {
    return observed.pods().stream().filter(pod -> LostLocalPvcs.hold(observed, pod)).findFirst();
  }

  private Optional<ObservedPod> first(Predicate<ObservedPod> test) {
    return outdated.stream().filter(test).findFirst();
  }

  /** A pod is none for a rollout that has only led the others astray. */
  private boolean isStray(ObservedPod pod) {
    return ledger.disruption().lostNodes().containsKey(pod.name())
        && SplitBrainNodes.isStray(observed, pod.name());
  }

  /**
   * Those that go together next. A pod that is to leave for good need not be made anew before. Who
   * lacks a namespace is first: another may have its only copy so far.
   */
  List<ObservedPod> next() {
    List<ObservedPod> staying =
        outdated.stream()
            .filter(pod -> !isLeaving(pod) || wouldMissOthers())
            .sorted(Comparator.comparing(pod -> !NamespacePresence.lacksAny(observed, pod.name())))
            .toList();
    if (staying.isEmpty()) {
      return List.of();
    }
    Optional<RackStatefulSet> set = formation.setOf(staying.getFirst().name());
    return staying.stream()
        .filter(pod -> formation.setOf(pod.name()).equals(set))
        .limit(set.map(this::batch).orElse(1))
        .toList();
  }

  boolean hasOthersThan(ObservedPod pod) {
    return observed.pods().stream().anyMatch(other -> !other.name().equals(pod.name()));
  }

  RestartReason reason(ObservedPod pod) {
    return Optional.ofNullable(revisions.superseded().get(pod.name()))
        .orElse(
            LostLocalPvcs.hold(observed, pod)
                ? RestartReason.NODE_GONE
                : RestartReason.MANUAL_RESTART);
  }

  /** More than one only when asked for, when copies allow it, and when one has shown it works. */
  private int batch(RackStatefulSet set) {
    int asked =
        observed.resource().spec().restartBatch().map(share -> share.of(set.replicas())).orElse(1);
    return hasCanary(set) ? Math.max(1, Math.min(asked, ReplicaTolerance.spare(observed))) : 1;
  }

  /** Of this very rack: a change may be of one rack alone. */
  private boolean hasCanary(RackStatefulSet set) {
    return observed.pods().stream()
        .filter(pod -> set.pods().contains(pod.name()))
        .anyMatch(pod -> pod.isServerReady() && revisions.isCurrent(pod.name()));
  }

  /** Whether servers as they were would serve nobody in a cluster as small as it is to become. */
  private boolean wouldMissOthers() {
    return observed.resource().status().appliedSpec().map(ClusterSpec::read).stream()
        .flatMap(spec -> spec.racks().stream().map(rack -> ServerConfig.of(spec, rack)))
        .anyMatch(config -> config.leastServers() > observed.resource().spec().size());
  }

  private boolean isLeaving(ObservedPod pod) {
    return formation
        .setOf(pod.name())
        .filter(set -> set.pods().indexOf(pod.name()) >= set.target())
        .isPresent();
  }
}
