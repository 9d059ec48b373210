package io.acko.application.pod.witness;

import io.acko.application.pod.PodPorts;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.observation.RestartWitness;
import io.acko.domain.pod.PodIdentity;
import io.acko.domain.pod.StoredNamespace;
import io.acko.domain.pod.witness.FillWitness;
import io.acko.domain.pod.witness.MemberReport;
import io.acko.domain.pod.witness.WitnessRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Gives a pod that starts empty its {@link FillWitness}, in two steps. */
public final class RecordFillWitness {
  private static final String CLUSTER_BEFORE = PersistedKey.CLUSTER_BEFORE_FILL.key();

  /**
   * The start of the server waits, so the search ends after this time unless it has found a member.
   */
  private static final Duration SEARCH_TIME = Duration.ofSeconds(3);

  private final PodPorts ports;

  public RecordFillWitness(PodPorts ports) {
    this.ports = ports;
  }

  /** Notes the cluster that the server is about to join with these namespaces empty. */
  public void beforeStart(List<String> emptied) {
    ports.files().delete(CLUSTER_BEFORE);
    if (!emptied.isEmpty()) {
      FillWitness.clusterBefore(ports.pod().name(), emptied, members())
          .ifPresent(cluster -> ports.files().write(CLUSTER_BEFORE, cluster.text()));
    }
  }

  private List<WitnessRules.Peer> members() {
    Duration deadline = ports.clock().elapsed().plus(SEARCH_TIME);
    List<WitnessRules.Peer> found = new ArrayList<>();
    for (String host : ports.peers()) {
      boolean isComplete = !found.isEmpty() && found.size() >= found.getFirst().report().size();
      if (!isComplete && (!found.isEmpty() || ports.clock().elapsed().compareTo(deadline) < 0)) {
        MemberQuery.peer(ports, host)
            .filter(peer -> peer.report().size() > 1)
            .filter(
                peer ->
                    found.isEmpty()
                        || WitnessRules.isFurtherMember(
                            found.getFirst().report(), found, peer.report()))
            .ifPresent(found::add);
      }
    }
    return found;
  }

  /** Writes the witnesses. Returns false if another attempt may write one that this one has not. */
  boolean afterJoin() {
    Optional<RestartWitness> before =
        ports.files().read(CLUSTER_BEFORE).flatMap(RestartWitness::parse);
    if (before.isEmpty()) {
      return true;
    }
    return MemberQuery.ask(ports, PodIdentity.LOOPBACK)
        .filter(own -> !FillWitness.isTooEarly(own))
        .map(own -> !FillWitness.isPossible(before.get(), own) || write(before.get(), own))
        .orElse(false);
  }

  /** A namespace shows a new cluster a moment later than its node, so a refusal is not final. */
  private boolean write(RestartWitness before, MemberReport own) {
    List<WitnessRules.Peer> members = MemberQuery.otherMembers(ports, own);
    WitnessFiles files = new WitnessFiles(ports);
    boolean isStored = true;
    for (StoredNamespace namespace : ports.ownConf().storedNamespaces()) {
      if (before.factors().containsKey(namespace.name())) {
        isStored &=
            FillWitness.afterJoin(before, namespace.name(), own, members, files.read(namespace))
                .map(change -> files.apply(namespace, change))
                .orElse(false);
      }
    }
    return isStored;
  }
}
