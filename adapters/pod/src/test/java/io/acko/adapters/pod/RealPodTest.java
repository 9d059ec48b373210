package io.acko.adapters.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.pod.PodTask;
import io.acko.domain.pod.LockResult;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.pod.StorageKind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RealPodTest {
  @Test
  void keepsEveryPathBelowItsRoot(@TempDir Path root) throws IOException {
    try (RealPod pod = new RealPod(root, "demo-0-0", 0).mount("/dev/log", root.resolve("log"))) {
      pod.write("/data/test.raw", "records");

      assertThat(pod.path(PodPaths.OWN_CONF))
          .isEqualTo(root.resolve("etc/aerospike/aerospike.conf"));
      assertThat(pod.path("/dev/log")).isEqualTo(root.resolve("log"));
      assertThat(pod.path("/../x")).isEqualTo(root.resolve("x"));
      assertThat(pod.read(root + "/data/test.raw")).isEqualTo("records");
      assertThat(pod.ports().storage().kind("/data/test.raw")).isEqualTo(StorageKind.DEVICE);
      assertThat(pod.ports().storage().lock("/data/test.dat")).isEqualTo(new LockResult.Held());
    }
  }

  @Test
  void eachWaitMovesTheClock(@TempDir Path root) {
    RealPod pod = new RealPod(root, "demo-0-0", 0);
    PodTask<Long> task =
        () ->
            pod.ports().clock().elapsed().toSeconds() < 60
                ? new PodTask.Wait<>(Duration.ofSeconds(7))
                : new PodTask.Done<>(pod.ports().clock().elapsed().toSeconds());

    assertThat(pod.start(task).steps(2)).isEmpty();
    assertThat(pod.ports().clock().wallTime()).isEqualTo(RealPod.START.plusSeconds(14));
    assertThat(pod.run(task)).isEqualTo(63);
  }
}
