package io.acko.adapters.pod.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.pod.LinuxVolumes;
import io.acko.adapters.pod.RealPod;
import io.acko.application.pod.erasure.DiscardSurplus;
import io.acko.application.pod.refill.RunRefill;
import io.acko.application.pod.start.PrepareServer;
import io.acko.application.pod.volumes.PrepareVolumes;
import io.acko.application.port.pod.Volumes;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.InitResult;
import io.acko.domain.pod.LockResult;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.pod.refill.RefillCommand;
import io.acko.domain.pod.refill.RefillStorage;
import io.acko.domain.pod.start.StartOrder;
import io.acko.domain.pod.volumes.PodVolumes;
import io.acko.domain.pod.volumes.VolumeCommand;
import io.acko.domain.pod.volumes.VolumeEntry;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Lets the use cases of the agent read the frozen volumes, on the real ports. */
@EnabledOnOs(OS.LINUX)
class VolumeUpgradeTest extends VolumeUpgradeCases {
  private static final int MAX_STEPS = 100;

  @Override
  boolean startsWithoutOperator(ScriptedPod files) throws IOException {
    files.write("order", "");
    try (RealPod pod = agentIn(files)) {
      Optional<InitResult> result =
          pod.start(
                  new PrepareVolumes(
                      pod.ports(),
                      new ReadOnlyVolumes(pod),
                      PodVolumes.of(files.volumeVariables())))
              .runFor(StartupFiles.OPERATOR_TIMEOUT.multipliedBy(2));
      assertThat(result).as(pod.log()).isNotEqualTo(Optional.of(InitResult.FAILED));
      return result.isPresent();
    }
  }

  /**
   * At first no member answers on its heartbeat port. Only the wait for all members has a time
   * limit, which tells it from the wait for the required ones.
   */
  @Override
  ContainerRun runContainer(ScriptedPod files) throws IOException {
    try (RealPod pod = agentIn(files)) {
      pod.write(
          PodPaths.inConfigMap(StartupFiles.MEMBERS),
          "demo-0-0.mesh/%1$d\n%2$s.mesh/%1$d\ndemo-0-2.mesh/%1$d\n"
              .formatted(files.server().port(), ScriptedPod.NAME));
      RealPod.Job<StartOrder> job = pod.start(new PrepareServer(pod.ports(), DiscardSurplus::new));
      step(pod, job);
      pod.advance(StartupFiles.LONGEST_DELAY);
      step(pod, job);
      long attempts = pod.log().lines().filter(line -> line.startsWith("aerospike-init:")).count();

      pod.host("demo-0-0.mesh", "127.0.0.2").host("demo-0-2.mesh", "127.0.0.3");
      Optional<StartOrder> order = Optional.empty();
      for (int done = 0; done < MAX_STEPS && order.isEmpty(); done++) {
        order = step(pod, job);
      }
      assertThat(order).as(pod.log()).isPresent();
      return new ContainerRun(
          List.of(NO_MEMBER, ALL_MEMBERS, REQUIRED_MEMBERS).get((int) attempts),
          carryOut(pod, order.orElseThrow()));
    }
  }

  /** Acts as the first process of the container, and returns whether it starts the server. */
  private static boolean carryOut(RealPod pod, StartOrder order) throws IOException {
    return switch (order) {
      case StartOrder.EndContainer(String report) -> {
        pod.write(PodPaths.TERMINATION_LOG, report);
        yield false;
      }
      case StartOrder.StartServer start ->
          start.filesToLock().stream()
              .map(pod.ports().storage()::lock)
              .noneMatch(LockResult.InUse.class::isInstance);
    };
  }

  @Override
  void runRefill(ScriptedPod files) throws IOException {
    List<String> places = files.authorizeRefill();
    try (RealPod pod = agentIn(files)) {
      InitResult result = pod.run(new RunRefill(pod.ports(), new RefillStorage(places)));

      assertThat(result).as(pod.log()).isEqualTo(InitResult.SUCCEEDED);
    }
  }

  /** The date stands still, as the servers' uptimes do. */
  private static <R> Optional<R> step(RealPod pod, RealPod.Job<R> job) {
    pod.setWallTime(ScriptedPod.NOW);
    return job.step();
  }

  private static RealPod agentIn(ScriptedPod files) {
    return new RealPod(files.root(), ScriptedPod.NAME, files.server().port())
        .mount("/etc/aerospike", files.root().resolve("etc"))
        .mount(VolumeCommand.FILE, files.root().resolve("order"))
        .mount(RefillCommand.FILE, files.root().resolve("command"))
        .mount(PodPaths.TERMINATION_LOG, files.root().resolve("message"))
        .host(ScriptedPod.PEERS.getFirst(), "127.0.0.2")
        .host(ScriptedPod.PEERS.getLast(), "127.0.0.3");
  }

  /** The real volumes below the pod's root. Without a command, a pod must erase nothing. */
  private static final class ReadOnlyVolumes implements Volumes {
    private final Volumes real = new LinuxVolumes();
    private final RealPod pod;

    ReadOnlyVolumes(RealPod pod) {
      this.pod = pod;
    }

    @Override
    public boolean isDirectory(String path) {
      return real.isDirectory(pod.path(path).toString());
    }

    @Override
    public Optional<List<VolumeEntry>> list(String directory) {
      String local = pod.path(directory).toString();
      return real.list(local)
          .map(
              entries ->
                  entries.stream()
                      .map(
                          one ->
                              new VolumeEntry(
                                  one.path().replace(local, directory), one.isDirectory()))
                      .toList());
    }

    @Override
    public boolean remove(String path) {
      throw new AssertionError("removes " + path);
    }

    @Override
    public boolean discard(String device) {
      throw new AssertionError("discards " + device);
    }

    @Override
    public boolean runAll(List<BooleanSupplier> jobs, int threads) {
      throw new AssertionError("erases the volumes");
    }
  }
}
