package io.acko.application.pod.witness;

import io.acko.application.pod.PodPorts;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.pod.StoredNamespace;
import io.acko.domain.pod.witness.LateDeleteWatch;
import io.acko.domain.pod.witness.TimeoutCounts;
import java.time.Duration;

/** Notes a late delete that {@link KeepWitness} has not seen, just before the server is stopped. */
public final class CheckLastDeletes {
  /** A server that hangs delays its own stop by this time for each namespace. */
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final PodPorts ports;

  public CheckLastDeletes(PodPorts ports) {
    this.ports = ports;
  }

  /** Returns false if a note is due and cannot be written. A silent server counts as crashed. */
  public boolean run() {
    String saved = ports.files().read(PersistedKey.TIMEOUT_COUNTS.key()).orElse("");
    OwnServer server = new OwnServer(ports, TIMEOUT);
    boolean isNoted = true;
    for (StoredNamespace namespace : ports.ownConf().storedNamespaces()) {
      TimeoutCounts counts = TimeoutCounts.parse(namespace.name(), saved);
      isNoted &=
          server
              .ask("namespace/" + namespace.name())
              .fields()
              .flatMap(fields -> LateDeleteWatch.atStop(ports.pod().name(), counts, fields))
              .map(change -> new WitnessFiles(ports).apply(namespace, change))
              .orElse(true);
    }
    server.close();
    return isNoted;
  }
}
