package io.acko.adapters.pod.agent;

import io.acko.adapters.pod.LinuxPorts;
import io.acko.adapters.pod.RealPod;
import io.acko.application.pod.PodPorts;
import io.acko.domain.pod.PodIdentity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Like {@link AgentMain}, but on the files and the network of a {@link RealPod}. */
public final class MovedAgent {
  /** The variable with the pod's directory. */
  static final String ROOT = "POD_ROOT";

  /**
   * While the pod has a file with this prefix and the name of a command or of a port's method, the
   * agent hangs before it.
   */
  static final String HANG = "/hang-";

  /** The agent logs this when its JVM begins to end. */
  static final String ENDING = "the JVM ends";

  /** If the pod has this file, a silence of a server takes less time. */
  static final String SHORT_TIMEOUTS = "/short-timeouts";

  private MovedAgent() {}

  public static void main(String[] arguments) throws InterruptedException {
    Runtime.getRuntime().addShutdownHook(new Thread(() -> System.err.println(ENDING)));
    hangBefore(arguments[0]);
    System.exit(
        new Agent(System.getenv(), MovedAgent::ports, System.in, System.out)
            .run(List.of(arguments)));
  }

  private static PodPorts ports(PodIdentity pod) {
    PodPorts real = LinuxPorts.of(pod, System.err);
    RealPod place = new RealPod(Path.of(System.getenv(ROOT)), pod);
    if (Files.exists(place.path(SHORT_TIMEOUTS))) {
      place.limitTimeouts(Duration.ofMillis(200));
    }
    PodPorts moved = place.beforeChange(change -> hangBefore(change.split(" ", 2)[0])).ports();
    return new PodPorts(
        pod, moved.files(), moved.storage(), moved.network(), real.clock(), real.log());
  }

  private static void hangBefore(String action) {
    Path file = Path.of(System.getenv(ROOT), HANG + action);
    if (Files.exists(file)) {
      System.err.println("hangs before " + action);
    }
    while (Files.exists(file)) {
      LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
    }
  }
}
