package io.acko.adapters.pod.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.pod.RealPod;
import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.start.PrepareServer;
import io.acko.application.pod.start.RecordShutdown;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.pod.start.StartOrder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Runs {@link PrepareServer} and {@link RecordShutdown} on the real ports. */
@EnabledOnOs(OS.LINUX)
class PrepareServerTest extends PrepareServerCases {
  @Override
  Run run(int serverExit) throws IOException {
    int logged = pod.log().length();
    Optional<StartOrder> order = prepare();
    String log = pod.log().substring(logged);
    Path ownConf = pod.path(PodPaths.OWN_CONF);
    if (order.isEmpty()) {
      return new Run(PodShell.WOULD_WAIT, log, ownConf);
    }
    return switch (order.get()) {
      case StartOrder.EndContainer(String report) -> {
        pod.write(PodPaths.TERMINATION_LOG, report);
        yield new Run(0, log, ownConf);
      }
      case StartOrder.StartServer start -> {
        if (serverExit == 0) {
          pod.run(new RecordShutdown(pod.ports(), start.fill()));
        }
        yield new Run(serverExit, log, pod.path(start.confFile()));
      }
    };
  }

  private Optional<StartOrder> prepare() {
    return pod.start(new PrepareServer(pod.ports(), this::discard))
        .runFor(StartupFiles.LONGEST_DELAY.plusMinutes(1));
  }

  private PodTask<Boolean> discard(PodPorts ports) {
    return PodTask.of(
        !emptied.isEmpty()
            && ports.files().write(PersistedKey.EMPTIED_NAMESPACES.key(), emptied + "\n"));
  }

  /** The supervisor takes the locks itself; {@code SupervisorTest} has its cases. */
  @Test
  void ordersTheLocksOfDataFilesAndShadowFiles() throws IOException {
    pod.write(PodPaths.OWN_CONF, "file /log {\ndevice /raw\nfile /a /b\nfile /a\n");

    assertThat(prepare())
        .map(order -> ((StartOrder.StartServer) order).filesToLock())
        .contains(List.of("/a", "/b"));
  }

  @Test
  void blankDeviceGetsNoMarkerBesideIt() throws IOException {
    pod.write("/dev/disk.raw", "\0\0");
    pod.write(PodPaths.OWN_CONF, "device /dev/disk.raw\n");
    pod.write(PodPaths.inConfigMap(StartupFiles.MEMBERS_HAVE_DATA), "/dev/disk.raw\n");

    assertThat(run(137).code()).isEqualTo(137);

    assertThat(note("unfilled")).hasContent("/dev/disk.raw.acko-unfilled");
    assertThat(pod.path("/dev/disk.raw.acko-unfilled")).doesNotExist();
  }

  @Test
  void emptyMemberRaisesItsMinimumWhereverTheAgentIsKilled() throws IOException {
    boolean wasKilled = true;
    for (int kill = 0; wasKilled; kill++) {
      pod = new RealPod(directory.resolve("pod" + kill), "demo-0-1", 1);
      pod.write("/data/test.dat", "");
      pod.write(PodPaths.OWN_CONF, "service {\n}\nfile /data/test.dat\n");
      pod.write(PodPaths.RACK_CONF, "");
      pod.write(PodPaths.inConfigMap(StartupFiles.MEMBERS_HAVE_DATA), "/data/test.dat\n");
      pod.write(PodPaths.inConfigMap(StartupFiles.REQUIRED_MEMBERS), "1");
      pod.write(PodPaths.inConfigMap(StartupFiles.MIN_CLUSTER_SIZE), "2");
      try (ServerSocket heartbeat = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
        pod.write(
            PodPaths.inConfigMap(StartupFiles.MEMBERS),
            "demo-0-1.demo/1\n127.0.0.1/" + heartbeat.getLocalPort());
        assertThat(run(137).code()).as("reports").isZero();

        wasKilled = prepareUntilChange(kill);
        assertThat(List.of(run(137).code(), run(137).code())).contains(137);
      }
      assertThat(pod.read(PodPaths.OWN_CONF)).containsOnlyOnce("min-cluster-size 3");
      assertThat(pod.read("/data/test.dat.acko-unfilled")).isEqualTo("started\n");
    }
  }

  /** Returns whether the task was killed before it had made more than this many changes. */
  private boolean prepareUntilChange(int count) {
    AtomicInteger left = new AtomicInteger(count);
    pod.beforeChange(
        change -> {
          if (left.getAndDecrement() == 0) {
            throw new CancellationException(change);
          }
        });
    try {
      assertThat(prepare()).isPresent();
      return false;
    } catch (CancellationException _) {
      return true;
    } finally {
      pod.beforeChange(_ -> {});
    }
  }
}
