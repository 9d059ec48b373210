package io.acko.adapters.pod.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.pod.RealPod;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.pod.start.WaitReason;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The waits for members and peers, in the init container and before each start of the server. */
abstract class AwaitMembersCases {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  @TempDir Path directory;

  /** Returns what the pod has logged if it waits, or empty if it goes on. */
  abstract Optional<String> obstacle(RealPod pod, WaitReason reason) throws Exception;

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                        | reason      | members        | required | obstacle
          new pod, no member runs       | NEW_POD     | down           |          | 0 of 1
          new pod, one member runs      | NEW_POD     | down up        |          |
          new pod, too few run          | NEW_POD     | down up        | 2        | 1 of 2
          new pod, enough run           | NEW_POD     | up up          | 2        |
          recreated member              | NEW_POD     | down self      | 1        |
          restarted member              | OUTDATED    | down self      | 1        |
          no longer a member            | OUTDATED    | down up        | 2        | 1 of 2
          emptied member                | EMPTIED     | self down up   | 2        | 1 of 2
          emptied, all others run       | EMPTIED     | self up        | 2        |
          emptied, without a minimum    | EMPTIED     | self down      |          |
          emptied, the only member      | EMPTIED     | self           | 1        | 0 of 1
          interrupted, one is down      | INTERRUPTED | self up down   | 1        | 1 of 2
          interrupted, all others run   | INTERRUPTED | self up up     | 1        |
          interrupted, no minimum       | INTERRUPTED | self down      |          |
          interrupted, the only member  | INTERRUPTED | self           | 1        |
          """)
  void podWithoutCurrentRecordsWaitsForTheMembers(
      String name,
      WaitReason reason,
      String members,
      @Nullable String required,
      @Nullable String obstacle)
      throws Exception {
    RealPod pod = new RealPod(directory, "demo-0-3", 1);
    pod.write(PodPaths.RACK_CONF, "");
    pod.write(PodPaths.inConfigMap(StartupFiles.MEMBERS_HAVE_DATA), "/data/test.dat\n");
    if (required != null) {
      pod.write(PodPaths.inConfigMap(StartupFiles.REQUIRED_MEMBERS), required);
    }
    try (ServerSocket heartbeat = new ServerSocket(0, 50, LOOPBACK)) {
      pod.write(
          PodPaths.inConfigMap(StartupFiles.MEMBERS),
          members
              .replace(" ", "")
              .replace("down", "127.0.0.1/1\n")
              .replace("up", "127.0.0.1/" + heartbeat.getLocalPort() + "\n")
              .replace("self", "demo-0-3..none/3002\n"));

      assertObstacle(obstacle(pod, reason), obstacle);
    }
    assertThat(pod.ports().files().exists(PersistedKey.AWAITING_COPIES.key()))
        .as("the note for the startup probe")
        .isEqualTo(obstacle != null && reason != WaitReason.NEW_POD);
  }

  @ParameterizedTest
  @CsvSource({"shop, ", "copy, was written for the Kubernetes namespace shop"})
  void restartWaitsForAConfigMapOfItsOwnKubernetesNamespace(String own, @Nullable String obstacle)
      throws Exception {
    RealPod pod = new RealPod(directory, "demo-0-3", 1);
    pod.write("/etc/resolv.conf", "search " + own + ".svc.cluster.local\n");
    pod.write(PodPaths.inConfigMap(StartupFiles.KUBERNETES_NAMESPACE), "shop");

    assertObstacle(obstacle(pod, WaitReason.OUTDATED), obstacle);
  }

  /** The pod is named 127, so its own name is a loopback address or a name that is malformed. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                     | own name  | peers          | entry              | obstacle
          a peer runs                | 127..none | absent running |                    |
          all peers are down         | 127.0.0.1 | absent stopped |                    |
          only pod                   | 127..none | ''             |                    |
          no DNS                     | 127..none | absent absent  |                    | DNS does not resolve 127..none
          no DNS, but a minimum      | 127..none | absent absent  | min-cluster-size=1 |
          no DNS, a calculated 1     | 127..none | absent         | min-cluster-size=1 required-members=1 | DNS does not resolve
          no DNS, a calculated 2     | 127..none | absent absent  | min-cluster-size=2 required-members=2 |
          no DNS, and a lost peer    | 127..none | absent         | lost-pods=demo-0-2 | DNS does not resolve
          a peer may run             | 127.0.0.1 | stopped silent | lost-pods=demo-0-2 | refuse connections: localhost;
          that peer's machine failed | 127.0.0.1 | stopped silent | lost-pods=localhost |
          """)
  void serverStartsOnlyIfItReachesAPeerOrNoneRuns(
      String name, String self, String peers, @Nullable String entries, @Nullable String obstacle)
      throws Exception {
    RealPod pod = new RealPod(directory, "127", 1).host("localhost", "127.0.0.1");
    for (String entry : entries == null ? new String[0] : entries.split(" ", -1)) {
      String[] parts = entry.split("=", 2);
      pod.write(PodPaths.inConfigMap(parts[0]), parts[1] + "\n");
    }
    // Linux drops the connections that exceed the backlog by more than one.
    try (ServerSocket running = new ServerSocket(0, 50, LOOPBACK);
        ServerSocket silent = new ServerSocket(0, 1, LOOPBACK);
        var _ = new Socket(LOOPBACK, silent.getLocalPort());
        var _ = new Socket(LOOPBACK, silent.getLocalPort())) {
      String seed = "\t\tmesh-seed-address-port ";
      pod.write(
          PodPaths.RACK_CONF,
          (seed + self + " 1\n")
              + peers
                  .replace(" ", "")
                  .replace("absent", seed + "demo-0-2..none 1\n")
                  .replace("stopped", seed + "localhost 1\n")
                  .replace("running", seed + "localhost " + running.getLocalPort() + "\n")
                  .replace("silent", seed + "localhost " + silent.getLocalPort() + "\n"));

      assertObstacle(obstacle(pod, WaitReason.NEW_POD), obstacle);
    }
  }

  private static void assertObstacle(Optional<String> found, @Nullable String expected) {
    if (expected == null) {
      assertThat(found).isEmpty();
    } else {
      assertThat(found.orElse("")).contains(expected);
    }
  }
}
