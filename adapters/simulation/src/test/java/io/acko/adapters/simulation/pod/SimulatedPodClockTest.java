package io.acko.adapters.simulation.pod;

import io.acko.adapters.contracts.PodClockContract;
import io.acko.application.port.pod.PodClock;
import java.time.Duration;
import java.time.Instant;

class SimulatedPodClockTest extends PodClockContract {
  private final AgentInPod world = new AgentInPod();

  @Override
  protected PodClock startClock() {
    return world.startAgent().clock();
  }

  @Override
  protected Instant now() {
    return world.cluster.env().engine().now();
  }

  /** Before each step of a job, the time of the servers catches up with that of the engine. */
  @Override
  protected void pass(Duration time) {
    world.cluster.advance(time);
    world.startAgent();
  }
}
