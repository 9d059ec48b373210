package io.acko.application.pod.erasure;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.state.AgentNotes;
import io.acko.application.pod.witness.RecordFillWitness;
import io.acko.application.pod.witness.RetainedWitnesses;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.StoredNamespace;
import io.acko.domain.pod.surplus.SurplusProof;
import io.acko.domain.pod.surplus.WitnessChoice;
import io.acko.domain.pod.witness.StoredWitness;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Empties the storage of each namespace whose records are surplus, before the pod's server starts.
 * The deleted records in that storage then cannot return. {@link SurplusProof} has the proof.
 *
 * <p>The result lists the namespaces that start without stored records, for whatever reason. The
 * task also writes them to {@link PersistedKey#EMPTIED_NAMESPACES}, if there are any.
 */
public final class DiscardSurplus implements PodTask<List<String>> {
  /** The guide tells users to search the log for this word. */
  private static final String LOG_PREFIX = "aerospike-surplus: ";

  private final PodPorts ports;
  private boolean areMembersSilent;

  public DiscardSurplus(PodPorts ports) {
    this.ports =
        new PodPorts(
            ports.pod(),
            ports.files(),
            ports.storage(),
            ports.network(),
            ports.clock(),
            line -> ports.log().say(LOG_PREFIX + line));
  }

  @Override
  public Next<List<String>> step() {
    Optional<StoredWitness> offer =
        ports
            .configMapEntry(StartupFiles.RESTART_WITNESS)
            .flatMap(entry -> WitnessChoice.offerTo(ports.pod().name(), entry));
    new AgentNotes(ports).forgetLastStart();
    new RetainedWitnesses(ports).forget();
    PodTask<List<String>> all = PodTask.of(List.of());
    for (StoredNamespace namespace : ports.ownConf().storedNamespaces()) {
      all = all.then(empty -> decide(namespace, offer, empty));
    }
    return new ContinueWith<>(all.then(this::recordClusterBeforeFill));
  }

  private PodTask<List<String>> recordClusterBeforeFill(List<String> empty) {
    new RecordFillWitness(ports).beforeStart(empty);
    return PodTask.of(empty);
  }

  private PodTask<List<String>> decide(
      StoredNamespace namespace, Optional<StoredWitness> offer, List<String> emptyBefore) {
    return new DiscardNamespace(ports, namespace, offer, areMembersSilent)
        .then(
            result -> {
              areMembersSilent |= result.unanswered().isPresent();
              ports.storage().releaseLocks();
              new AgentNotes(ports).endWait();
              List<String> empty = result.isEmpty() ? note(emptyBefore, namespace) : emptyBefore;
              return new EndWitness(ports, namespace, offer, result.unanswered())
                  .then(_ -> PodTask.of(empty));
            });
  }

  private List<String> note(List<String> before, StoredNamespace namespace) {
    List<String> empty = Stream.concat(before.stream(), Stream.of(namespace.name())).toList();
    ports.files().write(PersistedKey.EMPTIED_NAMESPACES.key(), String.join("\n", empty) + "\n");
    return empty;
  }
}
