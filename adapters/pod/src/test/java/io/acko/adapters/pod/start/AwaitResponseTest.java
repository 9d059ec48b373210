package io.acko.adapters.pod.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.pod.RealPod;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.start.AwaitResponse;
import io.acko.application.pod.start.PrepareServer;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.pod.start.StartOrder;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Runs {@link AwaitResponse} on the real ports, with a shorter timeout. */
@Tag("full")
@EnabledOnOs(OS.LINUX)
@Timeout(60)
class AwaitResponseTest extends AwaitResponseCases {
  private RealPod.Job<Boolean> container;
  private int linesRead;

  @BeforeEach
  void startContainer() throws IOException {
    pod.limitTimeouts(Duration.ofMillis(50));
    container = pod.start(supervise());
    assertFirstStart();
  }

  @Test
  void newAgentDoesNotStopASilentServerThatHasRespondedBefore() throws IOException {
    pod.write(PodPaths.inConfigMap(StartupFiles.MIN_CLUSTER_SIZE), "1");
    Files.delete(pod.path(PersistedKey.UNANSWERED.key()));

    assertThat(nextLine()).isEqualTo("agent");
    assertThat(pod.path(PersistedKey.AWAITING_COPIES.key())).doesNotExist();
  }

  private PodTask<Boolean> supervise() {
    return new PrepareServer(pod.ports(), _ -> PodTask.of(false))
        .then(order -> startServer((StartOrder.StartServer) order))
        .then(
            result -> {
              if (result == AwaitResponse.Result.START_AGAIN) {
                return supervise();
              }
              pod.ports().log().say("agent");
              return PodTask.of(true);
            });
  }

  private AwaitResponse startServer(StartOrder.StartServer start) {
    String settings =
        pod.read(start.confFile())
            .lines()
            .filter(line -> line.startsWith("\t"))
            .map(String::strip)
            .collect(Collectors.joining(" "));
    pod.ports().log().say("server " + settings);
    return new AwaitResponse(pod.ports(), start);
  }

  @Override
  String nextLine() {
    for (int step = 0; step < 100 && pod.log().lines().count() == linesRead; step++) {
      container.step();
    }
    return pod.log().lines().skip(linesRead++).findFirst().orElseThrow();
  }

  @Override
  void awaitSilentRounds(int count) {
    assertThat(container.steps(count)).isEmpty();
  }
}
