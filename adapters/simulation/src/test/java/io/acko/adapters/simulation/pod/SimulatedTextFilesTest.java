package io.acko.adapters.simulation.pod;

import io.acko.adapters.contracts.TextFilesContract;
import io.acko.application.port.pod.TextFiles;
import io.acko.domain.pod.PodPaths;

class SimulatedTextFilesTest extends TextFilesContract {
  private final TextFiles files = new AgentInPod().startAgent().files();

  @Override
  protected TextFiles files() {
    return files;
  }

  @Override
  protected String path(String name) {
    return "/data/" + name;
  }

  @Override
  protected String unwritablePath() {
    return PodPaths.inConfigMap("note");
  }
}
