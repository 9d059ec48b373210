package io.acko.application.pod.witness;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.state.AgentNotes;
import io.acko.domain.observation.NextStart;
import io.acko.domain.pod.migration.MigrationTimes;
import java.time.Duration;

/**
 * Lets a pod that is about to stop wait for the end of a recent doubt about a delete. {@link
 * KeepWitness} needs the running server to refute it.
 */
public final class AwaitRefutation implements PodTask<Boolean> {
  private static final Duration PAUSE = Duration.ofMillis(200);

  private final PodPorts ports;
  private final Duration deadline;

  public AwaitRefutation(PodPorts ports) {
    this.ports = ports;
    this.deadline = ports.clock().elapsed().plus(MigrationTimes.HOOK_TIMEOUT);
  }

  @Override
  public Next<Boolean> step() {
    boolean isInDoubt = new AgentNotes(ports).nextStarts().containsValue(NextStart.IN_DOUBT);
    return isInDoubt && ports.clock().elapsed().compareTo(deadline) < 0
        ? new Wait<>(PAUSE)
        : new Done<>(!isInDoubt);
  }
}
