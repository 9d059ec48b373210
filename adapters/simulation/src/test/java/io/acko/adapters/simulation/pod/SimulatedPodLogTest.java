package io.acko.adapters.simulation.pod;

import io.acko.adapters.contracts.PodLogContract;
import io.acko.application.port.pod.PodLog;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;

class SimulatedPodLogTest extends PodLogContract {
  private final AgentInPod world = new AgentInPod();
  private final PodLog log = world.startAgent().log();
  private final List<String> lines = new ArrayList<>();

  @BeforeEach
  void followTheLog() {
    world.aerospike().agents().onLog((_, line) -> lines.add(line));
  }

  @Override
  protected PodLog log() {
    return log;
  }

  @Override
  protected List<String> lines() {
    return lines;
  }
}
