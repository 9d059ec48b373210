package io.acko.application.pod.witness;

import io.acko.application.pod.PodPorts;
import io.acko.domain.pod.PodIdentity;
import io.acko.domain.pod.StoredNamespace;
import io.acko.domain.pod.witness.MemberReport;
import io.acko.domain.pod.witness.WitnessRules;
import java.util.List;
import java.util.Optional;

/** Writes the witness of each stored namespace, if the pod's cluster is stable. */
public final class RecordWitness {
  private final PodPorts ports;

  public RecordWitness(PodPorts ports) {
    this.ports = ports;
  }

  /** Returns false if another attempt may write a witness that this one has not. */
  public boolean run() {
    List<StoredNamespace> namespaces = ports.ownConf().storedNamespaces();
    if (namespaces.isEmpty()) {
      return true;
    }
    Optional<MemberReport> own =
        MemberQuery.ask(ports, PodIdentity.LOOPBACK).filter(WitnessRules::allowsWitness);
    if (own.isEmpty()) {
      return false;
    }
    List<WitnessRules.Peer> members = MemberQuery.otherMembers(ports, own.get());
    if (!WitnessRules.areAllStable(own.get(), members)) {
      return false;
    }
    WitnessFiles files = new WitnessFiles(ports);
    boolean isStored = true;
    for (StoredNamespace namespace : namespaces) {
      isStored &=
          WitnessRules.ofMembers(
                  ports.pod().name(), namespace.name(), own.get(), members, files.read(namespace))
              .map(change -> files.apply(namespace, change))
              .orElse(true);
    }
    return isStored;
  }
}
