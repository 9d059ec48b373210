package io.acko.application.pod.witness;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.state.AgentNotes;
import io.acko.domain.observation.NextStart;
import io.acko.domain.pod.InfoReply;
import java.time.Duration;

/**
 * Lets a pod that is about to stop wait for the end of a recent doubt about a delete. {@link
 * KeepWitness} needs the running server and a stable cluster to refute it.
 */
public final class AwaitRefutation implements PodTask<Boolean> {
  private static final Duration PAUSE = Duration.ofMillis(200);

  private final PodPorts ports;
  private final OwnServer server;
  private final Duration deadline;

  public AwaitRefutation(PodPorts ports, Duration longestWait) {
    this.ports = ports;
    this.server = new OwnServer(ports, OwnServer.USUAL_TIMEOUT);
    this.deadline = ports.clock().elapsed().plus(longestWait);
  }

  @Override
  public Next<Boolean> step() {
    boolean isInDoubt = new AgentNotes(ports).nextStarts().containsValue(NextStart.IN_DOUBT);
    if (isInDoubt && ports.clock().elapsed().compareTo(deadline) < 0 && mayBeStable()) {
      return new Wait<>(PAUSE);
    }
    server.close();
    return new Done<>(!isInDoubt);
  }

  /** A server that is silent may still be in the stall that has caused the doubt. */
  private boolean mayBeStable() {
    InfoReply reply = server.ask(OwnServer.STABLE_KEY);
    return reply.text().isEmpty() || reply.clusterKey().isPresent();
  }
}
