package io.acko.application.pod.witness;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.state.AgentNotes;
import io.acko.domain.observation.NextStart;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.InfoReply;
import io.acko.domain.pod.surplus.WitnessChoice;
import io.acko.domain.pod.witness.ClusterSighting;
import java.time.Duration;

/**
 * Lets a pod that is about to stop wait for the end of a recent doubt about a delete. {@link
 * KeepWitness} needs the running server and a stable cluster to refute it. A namespace that may not
 * start empty is no reason to wait.
 */
public final class AwaitRefutation implements PodTask<Boolean> {
  private static final Duration PAUSE = Duration.ofMillis(200);

  private final PodPorts ports;
  private final OwnServer server;
  private final Duration deadline;
  private Duration respondedAt;

  public AwaitRefutation(PodPorts ports, Duration longestWait) {
    this.ports = ports;
    this.server = new OwnServer(ports, OwnServer.USUAL_TIMEOUT);
    this.respondedAt = ports.clock().elapsed();
    this.deadline = respondedAt.plus(longestWait);
  }

  @Override
  public Next<Boolean> step() {
    String allowed = ports.configMapEntry(StartupFiles.SURPLUS_NAMESPACES).orElse("");
    boolean isInDoubt =
        new AgentNotes(ports)
            .nextStarts().entrySet().stream()
                .filter(one -> WitnessChoice.isAllowed(one.getKey(), allowed))
                .anyMatch(one -> one.getValue() == NextStart.IN_DOUBT);
    if (isInDoubt && ports.clock().elapsed().compareTo(deadline) < 0 && mayBeStable()) {
      return new Wait<>(PAUSE);
    }
    server.close();
    return new Done<>(!isInDoubt);
  }

  /** A silent server may still be in the stall that has caused the doubt, until it is dropped. */
  private boolean mayBeStable() {
    InfoReply reply = server.ask(OwnServer.STABLE_KEY);
    if (reply.text().isEmpty()) {
      return ports.clock().elapsed().minus(respondedAt).compareTo(ClusterSighting.CHANGE_WINDOW)
          < 0;
    }
    respondedAt = ports.clock().elapsed();
    return reply.clusterKey().isPresent();
  }
}
