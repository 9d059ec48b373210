package io.acko.application.pod.witness;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.domain.aerospike.info.InfoFields;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.pod.witness.MissedWrites;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Gives the pod's own server the mark of {@link MissedWrites} when it needs one. It runs apart from
 * {@link KeepWitness}, which can wait seconds for other pods. The task ends when no stored
 * namespace is left to mark.
 */
public final class MarkMissedWrites implements PodTask<Boolean> {
  private static final Duration PERIOD = Duration.ofSeconds(1);

  /** A server that rejects writes is often slow. This is above the highest {@code info-max-ms}. */
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private final PodPorts ports;
  private final OwnServer server;
  private final Set<String> unmarked = new TreeSet<>();

  /** The namespaces that need the mark, even if the server has recovered before it has taken it. */
  private final Set<String> due = new TreeSet<>();

  public MarkMissedWrites(PodPorts ports) {
    this.ports = ports;
    this.server = new OwnServer(ports, TIMEOUT);
    ports.ownConf().storedNamespaces().forEach(namespace -> unmarked.add(namespace.name()));
  }

  @Override
  public Next<Boolean> step() {
    boolean isSettled = true;
    for (String namespace : List.copyOf(unmarked)) {
      isSettled &= check(namespace);
    }
    if (unmarked.isEmpty()) {
      server.close();
      return new Done<>(true);
    }
    return isSettled ? new Idle<>(PERIOD) : new Wait<>(PERIOD);
  }

  /** Returns false if the server must be asked again. */
  private boolean check(String namespace) {
    Optional<InfoFields> fields = server.ask("namespace/" + namespace).fields();
    String rejections = ports.files().read(PersistedKey.MISSED_WRITES.key()).orElse("");
    if (MissedWrites.needsMark(namespace, fields, rejections)) {
      due.add(namespace);
    }
    if (!due.contains(namespace)) {
      return fields.isPresent();
    }
    return server.ask(MissedWrites.markCommand(namespace)).text().equals(Optional.of("ok"))
        && unmarked.remove(namespace);
  }
}
