package io.acko.adapters.pod.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.pod.RealPod;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.observation.WaitingServers;
import io.acko.domain.pod.PodPaths;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The server's container beside a port that is silent, like that of a waiting server of 8.2. */
abstract class AwaitResponseCases {
  private static final String CONF = "service {\n}\nnamespace a {\n\treplication-factor %d\n}\n";

  @TempDir Path directory;
  RealPod pod;
  ServerSocket port;

  /**
   * Returns the next line of the container's log. Each server logs its two settings, and the jobs
   * beside a server log "agent".
   */
  abstract String nextLine() throws IOException;

  /** Returns after this many further requests have got no response. */
  abstract void awaitSilentRounds(int count) throws IOException;

  /** Each subclass then starts the container, and stops it after the test. */
  @BeforeEach
  void createPodWithMinimumOfThree() throws IOException {
    port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    pod = new RealPod(directory, "demo-0-0", port.getLocalPort());
    pod.write(PodPaths.OWN_CONF, CONF.formatted(2));
    pod.write(PodPaths.RACK_CONF, CONF.formatted(2));
    setMinimum(3);
  }

  void assertFirstStart() throws IOException {
    assertThat(nextLine()).isEqualTo("server min-cluster-size 3 replication-factor 2");
  }

  @AfterEach
  void closePort() throws IOException {
    port.close();
  }

  @Test
  void lowerMinimumStartsTheServerAgainInTheSameContainer() throws IOException {
    setMinimum(1);

    assertThat(nextLine()).endsWith("so it starts again");
    assertThat(nextLine()).isEqualTo("server min-cluster-size 1 replication-factor 2");
    assertThat(pod.path(PersistedKey.UNANSWERED.key())).exists();
  }

  @Test
  void anotherReplicationFactorStartsTheServerAgain() throws IOException {
    pod.write(PodPaths.RACK_CONF, CONF.formatted(3));

    assertThat(nextLine()).endsWith("so it starts again");
    assertThat(nextLine()).isEqualTo("server min-cluster-size 3 replication-factor 3");
  }

  @Test
  void otherwiseTheServerWaitsAndItsFirstResponseEndsTheProtection() throws IOException {
    setMinimum(4);
    pod.write(PodPaths.RACK_CONF, CONF.formatted(2) + "namespace b {\n}\n");
    awaitSilentRounds(WaitingServers.OUTDATED_ROUNDS + 2);
    assertThat(pod.path(PersistedKey.UNANSWERED.key())).exists();
    assertThat(pod.path(PersistedKey.AWAITING_COPIES.key())).exists();

    Thread.startVirtualThread(this::respond);

    assertThat(nextLine()).isEqualTo("agent");
    assertThat(pod.path(PersistedKey.UNANSWERED.key())).doesNotExist();
    assertThat(pod.path(PersistedKey.AWAITING_COPIES.key())).doesNotExist();
  }

  private void respond() {
    try {
      while (true) {
        port.accept().close();
      }
    } catch (IOException _) {
      // The test has closed the port.
    }
  }

  private void setMinimum(int minimum) throws IOException {
    pod.write(PodPaths.inConfigMap(StartupFiles.MIN_CLUSTER_SIZE), String.valueOf(minimum));
  }
}
