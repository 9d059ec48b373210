package io.acko.application.pod.erasure;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.state.AgentQuery;
import io.acko.application.pod.witness.MemberQuery;
import io.acko.application.pod.witness.RetainedWitnesses;
import io.acko.application.pod.witness.UnwatchedMarks;
import io.acko.application.pod.witness.WitnessFiles;
import io.acko.domain.observation.AgentState;
import io.acko.domain.pod.StoredNamespace;
import io.acko.domain.pod.erasure.StorageHeader;
import io.acko.domain.pod.surplus.WitnessChoice;
import io.acko.domain.pod.witness.ClusterSighting;
import io.acko.domain.pod.witness.MemberReport;
import io.acko.domain.pod.witness.StoredWitness;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Ends the witness of a namespace once the pod has decided, so that it serves only one start. A
 * witness whose members have not responded stays until the server joins a cluster.
 *
 * <p>A note of late deletes ends only when the others have dropped the pod's last server. A server
 * that returns before that sends them none of its records. An unwatched server may have had late
 * deletes too.
 */
final class EndWitness implements PodTask<Boolean> {
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final Duration LONGEST_WAIT = Duration.ofMinutes(1);

  private final PodPorts ports;
  private final StoredNamespace namespace;
  private final Optional<StoredWitness> offer;
  private final Optional<StoredWitness> unanswered;
  private final WitnessFiles files;
  private final Duration began;

  EndWitness(
      PodPorts ports,
      StoredNamespace namespace,
      Optional<StoredWitness> offer,
      Optional<StoredWitness> unanswered) {
    this.unanswered = unanswered;
    this.ports = ports;
    this.namespace = namespace;
    this.offer = offer;
    this.files = new WitnessFiles(ports);
    this.began = ports.clock().elapsed();
  }

  @Override
  public Next<Boolean> step() {
    UnwatchedMarks marks = new UnwatchedMarks(ports);
    boolean isInDoubt =
        files.read(namespace).hasLateDeletes() || namespace.paths().stream().anyMatch(marks::isSet);
    if (!isInDoubt
        && unanswered
            .filter(one -> new RetainedWitnesses(ports).retain(namespace, one))
            .isPresent()) {
      return new Done<>(true);
    }
    if (isInDoubt) {
      if (!mayStillBeMember()) {
        files.apply(namespace, WitnessChoice.afterLateDeletes(ports.pod().name(), offer));
      } else if (waited().compareTo(LONGEST_WAIT) < 0) {
        WaitingNote.write(ports);
        return new Wait<>(PAUSE);
      } else if (!files.read(namespace).hasLateDeletes()) {
        files.apply(namespace, WitnessChoice.inPlaceOfUnwatchedMark(ports.pod().name()));
      }
    }
    boolean hasEnded =
        WitnessChoice.afterDecision(ports.pod().name(), files.read(namespace), offer)
            .map(change -> files.apply(namespace, change))
            .orElse(true);
    if (hasEnded) {
      marks.remove(namespace);
    }
    return new Done<>(true);
  }

  private boolean mayStillBeMember() {
    Optional<StorageHeader> header = files.header(namespace.firstPath());
    List<String> keys =
        ports.peers().stream()
            .flatMap(host -> MemberQuery.ask(ports, host).stream())
            .map(MemberReport::clusterKey)
            .toList();
    if (keys.isEmpty()) {
      // Servers that this pod cannot reach notice its absence within that time too.
      return waited().compareTo(ClusterSighting.CHANGE_WINDOW) < 0
          && !ports.peers().isEmpty()
          && ports.peers().stream().noneMatch(this::hasRestarted);
    }
    return keys.stream().anyMatch(key -> header.filter(own -> own.wasUsedIn(key)).isPresent());
  }

  private boolean hasRestarted(String host) {
    return AgentQuery.ask(ports, host)
        .filter(agent -> agent.server() != AgentState.Server.STARTED)
        .isPresent();
  }

  private Duration waited() {
    return ports.clock().elapsed().minus(began);
  }
}
