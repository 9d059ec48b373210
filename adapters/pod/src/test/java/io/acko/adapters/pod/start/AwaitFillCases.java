package io.acko.adapters.pod.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.pod.RealPod;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.PodPaths;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The job beside a server that has started without its records. */
abstract class AwaitFillCases {
  private static final int READINGS = 5;

  /** The running job. */
  interface Job {
    void awaitReadings(int count) throws Exception;

    void awaitEnd() throws Exception;
  }

  abstract Job start(RealPod pod, FillingServer server, Optional<Integer> raised) throws Exception;

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                              | raised | on the server | ConfigMap | afterwards
          the pod lowers what it has raised   | 3      | 3             | 2         | 2
          the operator has set another value  | 3      | 4             | 2         | 4
          the operator still needs that value | 3      | 3             | 3         | 3
          the pod has raised nothing          |        | 3             | 2         | 3
          """)
  void endsTheRaisedMinimumOnlyWhenTheServerIsFilled(
      String name,
      @Nullable Integer raised,
      int present,
      String inConfigMap,
      int expected,
      @TempDir Path directory)
      throws Exception {
    try (FillingServer server = new FillingServer(present)) {
      RealPod pod = new RealPod(directory, "demo-0-0", server.port());
      Path onVolume = Files.createFile(directory.resolve("test.dat.acko-unfilled"));
      Path unfilled = Files.writeString(pod.path(PersistedKey.UNFILLED.key()), onVolume + "\n");
      pod.write(PodPaths.inConfigMap(StartupFiles.MIN_CLUSTER_SIZE), inConfigMap);

      Job job = start(pod, server, Optional.ofNullable(raised));
      job.awaitReadings(READINGS);
      assertThat(server.minimum()).as(name).isEqualTo(present);
      assertThat(unfilled).exists();

      server.fill();
      job.awaitEnd();
      assertThat(server.minimum()).as(name).isEqualTo(expected);
      assertThat(unfilled).doesNotExist();
      assertThat(onVolume).doesNotExist();
    }
  }
}
