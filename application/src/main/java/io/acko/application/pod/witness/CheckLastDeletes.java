package io.acko.application.pod.witness;

import io.acko.application.pod.PodPorts;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.pod.StoredNamespace;
import io.acko.domain.pod.witness.LateDeleteWatch;
import io.acko.domain.pod.witness.TimeoutCounts;

/** Notes a late delete that {@link KeepWitness} has not seen, just before the server is stopped. */
public final class CheckLastDeletes {
  private final PodPorts ports;

  public CheckLastDeletes(PodPorts ports) {
    this.ports = ports;
  }

  public void run() {
    String saved = ports.files().read(PersistedKey.TIMEOUT_COUNTS.key()).orElse("");
    OwnServer server = new OwnServer(ports, OwnServer.USUAL_TIMEOUT);
    for (StoredNamespace namespace : ports.ownConf().storedNamespaces()) {
      TimeoutCounts counts = TimeoutCounts.parse(namespace.name(), saved);
      server
          .ask("namespace/" + namespace.name())
          .fields()
          .flatMap(fields -> LateDeleteWatch.atStop(ports.pod().name(), counts, fields))
          .ifPresent(change -> new WitnessFiles(ports).apply(namespace, change));
    }
    server.close();
  }
}
