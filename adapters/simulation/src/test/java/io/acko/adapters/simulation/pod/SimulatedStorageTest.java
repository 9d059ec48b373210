package io.acko.adapters.simulation.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.contracts.DataStorageContract;
import io.acko.adapters.simulation.aerospike.server.VolumeFiles;
import io.acko.adapters.simulation.aerospike.server.VolumeMounts;
import io.acko.application.port.pod.DataStorage;
import io.acko.domain.pod.LockResult;
import org.junit.jupiter.api.Test;

/** Another container of the pod takes the locks of the contract's servers. */
class SimulatedStorageTest extends DataStorageContract {
  private final AgentInPod world = new AgentInPod();
  private final DataStorage storage = world.startAgent().storage();
  private boolean serversRun = true;

  @Override
  protected DataStorage storage() {
    return storage;
  }

  @Override
  protected String path(String name) {
    return "/data/contract-" + name;
  }

  @Override
  protected String createFile(String name, byte[] bytes) {
    VolumeMounts mounts =
        new ServerPodSpec(world.cluster.env().kubernetes().store(), world.pod(AgentInPod.OWN))
            .mounts();
    world
        .aerospike()
        .mesh()
        .files()
        .createImage(VolumeFiles.id(mounts, path(name)))
        .write(0, bytes);
    return path(name);
  }

  @Override
  protected String device() {
    return AgentInPod.DEVICE;
  }

  @Override
  protected boolean startServerOn(String path) {
    return world.startAgent(() -> serversRun).storage().lock(path) instanceof LockResult.Held;
  }

  @Override
  protected void killServers() {
    serversRun = false;
  }

  @Test
  void simulatedServerHasTheLockOfItsFileWhileItRuns() {
    assertThat(storage.lock(AgentInPod.DATA_FILE)).isEqualTo(new LockResult.InUse());

    world.aerospike().kill(world.pod(AgentInPod.OWN).key());

    assertThat(storage.lock(AgentInPod.DATA_FILE)).isEqualTo(new LockResult.Held());
  }
}
