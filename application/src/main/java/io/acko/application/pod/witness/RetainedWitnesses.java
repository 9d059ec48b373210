package io.acko.application.pod.witness;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.state.AgentNotes;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.observation.NextStart;
import io.acko.domain.pod.StorageKind;
import io.acko.domain.pod.StoredNamespace;
import io.acko.domain.pod.witness.NoteChange;
import io.acko.domain.pod.witness.StoredWitness;

/**
 * Keeps the witness of a pod whose members have not responded, until its server joins a cluster. A
 * data file simply keeps its witness. A starting server clears the witness of a raw device, so a
 * file of the pod has it until then. If that file is lost, the pod keeps its records.
 */
public record RetainedWitnesses(PodPorts ports) {
  /** Returns whether the witness stays on the volume while the server starts. */
  public boolean retain(StoredNamespace namespace, StoredWitness witness) {
    if (ports.storage().kind(namespace.firstPath()) != StorageKind.DEVICE) {
      return store(namespace, witness);
    }
    ports.files().replace(copyOf(namespace), witness.text() + "\n");
    return false;
  }

  /** Writes the witnesses back to the devices. The server must have opened its port. */
  public void restore() {
    for (StoredNamespace namespace : ports.ownConf().storedNamespaces()) {
      ports
          .files()
          .read(copyOf(namespace))
          .filter(_ -> ports.files().delete(copyOf(namespace)))
          .map(StoredWitness::read)
          .filter(StoredWitness::listsMembers)
          .ifPresent(witness -> store(namespace, witness));
    }
  }

  /** Removes what an earlier start has left. */
  public void forget() {
    ports.ownConf().storedNamespaces().forEach(one -> ports.files().delete(copyOf(one)));
  }

  private boolean store(StoredNamespace namespace, StoredWitness witness) {
    boolean isStored = new WitnessFiles(ports).apply(namespace, new NoteChange.First(witness));
    if (isStored) {
      new AgentNotes(ports).expect(namespace.name(), NextStart.COULD_BE_EMPTY);
    }
    return isStored;
  }

  private static String copyOf(StoredNamespace namespace) {
    return PersistedKey.DEVICE_WITNESS.key() + namespace.name();
  }
}
