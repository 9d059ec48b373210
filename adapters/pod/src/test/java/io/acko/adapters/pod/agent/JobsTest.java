package io.acko.adapters.pod.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.pod.PodTask;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class JobsTest {
  @Test
  void jobThatFailsIsLoggedAndStartsAnew() throws InterruptedException {
    List<String> log = new CopyOnWriteArrayList<>();
    PodTask<Boolean> failing =
        () -> {
          throw new IllegalStateException("a bug");
        };
    PodTask<Boolean> working = () -> new PodTask.Done<>(log.add("done"));

    new Jobs(log::add).keepRunning("witness", () -> log.isEmpty() ? failing : working).join();

    assertThat(log).hasSize(2).endsWith("done");
    assertThat(log.getFirst())
        .startsWith("aerospike-agent: the job witness has failed: ")
        .contains("a bug", JobsTest.class.getName());
  }
}
