package io.acko.adapters.pod.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.start.PrepareServer;
import io.acko.application.pod.start.RecordShutdown;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.pod.start.StartOrder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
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

  /** The script takes the locks itself; {@code ServerStartScriptTest} has its cases. */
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
}
