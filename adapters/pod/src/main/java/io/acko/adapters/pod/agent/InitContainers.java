package io.acko.adapters.pod.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.acko.adapters.pod.LinuxVolumes;
import io.acko.adapters.pod.RealTimeLoop;
import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.TaskRun;
import io.acko.application.pod.conf.PrepareConf;
import io.acko.application.pod.refill.RunRefill;
import io.acko.application.pod.volumes.AwaitStart;
import io.acko.application.pod.volumes.PrepareVolumes;
import io.acko.domain.pod.InitResult;
import io.acko.domain.pod.conf.PodEnvironment;
import io.acko.domain.pod.refill.RefillStorage;
import io.acko.domain.pod.volumes.PodVolumes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** The commands of the init containers. */
final class InitContainers {
  private static final String SERVER = "/usr/bin/asd";
  private static final String BOOT_ID = "/proc/sys/kernel/random/boot_id";

  private InitContainers() {}

  static int writeConf(PodPorts ports, Map<String, String> variables) throws InterruptedException {
    String bootId = ports.files().read(BOOT_ID).orElse("").strip();
    return run(new PrepareConf(ports, PodEnvironment.of(variables, bootId, serverVersion())));
  }

  static int prepareVolumes(PodPorts ports, Map<String, String> variables)
      throws InterruptedException {
    return run(new PrepareVolumes(ports, new LinuxVolumes(), PodVolumes.of(variables)));
  }

  static int awaitVolumes(PodPorts ports) throws InterruptedException {
    return run(new AwaitStart(ports));
  }

  static int refill(PodPorts ports, List<String> places) throws InterruptedException {
    return run(new RunRefill(ports, new RefillStorage(places)));
  }

  /** The image's tag may not tell the version. */
  private static Optional<String> serverVersion() throws InterruptedException {
    try {
      Process server =
          new ProcessBuilder(SERVER, "--version")
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
      String output = new String(server.getInputStream().readAllBytes(), UTF_8).strip();
      return server.waitFor() == 0 ? Optional.of(output) : Optional.empty();
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /**
   * A SIGTERM ends the process only between two steps. An erasure is one step, and a namespace that
   * is emptied in part can bring deleted records back.
   */
  private static int run(PodTask<InitResult> job) throws InterruptedException {
    // The lock is fair, so that no further step begins after the signal.
    Lock stepping = new ReentrantLock(/* fair= */ true);
    Runtime.getRuntime().addShutdownHook(new Thread(stepping::lock));
    TaskRun<InitResult> steps = new TaskRun<>(job);
    PodTask<InitResult> guarded =
        () -> {
          stepping.lock();
          try {
            return steps.step();
          } finally {
            stepping.unlock();
          }
        };
    return RealTimeLoop.run(guarded) == InitResult.SUCCEEDED ? Agent.SUCCEEDED : Agent.FAILED;
  }
}
