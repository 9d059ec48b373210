package io.acko.adapters.aerospike.info;

import static io.acko.adapters.aerospike.info.ProbeScripts.SUCCESS;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.spec.ObjectNames;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("full")
class SimulatedServersProbesTest extends ServerProbesContract<WireServers> {
  /** A name that fails to resolve without a DNS query, because it has an empty label. */
  private static final String UNRESOLVABLE = "demo..invalid";

  /** A multicast address, to which a TCP connection fails with "Network is unreachable". */
  private static final String UNREACHABLE = "224.0.0.1";

  @Override
  WireServers start() {
    return WireServers.three();
  }

  @Override
  void loseLastNode(WireServers cluster) {
    cluster.kill(ThreeNodeCluster.NODES.getLast());
  }

  @Test
  void singleNodeIsReadyWithoutDns() throws Exception {
    try (WireServers servers = new WireServers()) {
      assertThat(alone(servers).readiness(UNRESOLVABLE, List.of(UNRESOLVABLE))).isEqualTo(SUCCESS);
    }
  }

  @Test
  void joinedNodeIsUnreadyWhileItsReadinessGateIsClosed() throws Exception {
    try (WireServers servers = new WireServers()) {
      ProbeScripts pod = alone(servers);
      List<String> seeds = List.of(pod.server().host());
      Files.writeString(folder.resolve("gate"), ObjectNames.GATE_OPEN);
      assertThat(pod.readiness(seeds)).isEqualTo(SUCCESS);

      Files.writeString(folder.resolve("gate"), ObjectNames.GATE_CLOSED);

      assertThat(pod.readiness(seeds)).contains("outside the majority");
    }
  }

  /** The other pods crash, are not scheduled, are not created yet or were scaled down. */
  @Test
  void nodeIsReadyAloneIfNoOtherServerRuns() throws Exception {
    try (WireServers servers = new WireServers()) {
      ProbeScripts pod = alone(servers);
      List<String> seeds = List.of(pod.server().host(), Loopback.closedPort().host(), UNRESOLVABLE);

      assertThat(pod.readiness(seeds)).isEqualTo(SUCCESS);
    }
  }

  @Test
  void nodeIsNotReadyAloneIfAnotherServerMayRun() throws Exception {
    try (WireServers servers = new WireServers()) {
      ProbeScripts pod = alone(servers);
      String listening = servers.startOther("other", _ -> "").host();

      for (String other : List.of(listening, UNREACHABLE)) {
        assertThat(pod.readiness(List.of(pod.server().host(), other, UNRESOLVABLE)))
            .isEqualTo("the cluster has 1 of 2 nodes");
      }
    }
  }

  /** The arguments of its probe name the original pod, which may no longer exist. */
  @Test
  void singlePodIsReadyInAnotherKubernetesNamespace() throws Exception {
    try (WireServers servers = new WireServers()) {
      assertThat(alone(servers).readiness(UNRESOLVABLE, List.of(UNRESOLVABLE + ".demo.copy.svc")))
          .isEqualTo(SUCCESS);
    }
  }

  @Test
  void nodeIsNotReadyAloneWithoutDns() throws Exception {
    try (WireServers servers = new WireServers()) {
      assertThat(alone(servers).readiness(UNRESOLVABLE, List.of(UNRESOLVABLE, "other..invalid")))
          .endsWith("cannot be resolved or reached");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"-1", "ERROR:4:unrecognized command", ""})
  void startedButNotReadyWithoutPartitionMap(String generation) throws Exception {
    try (WireServers servers = new WireServers()) {
      AerospikeEndpoint server =
          servers.startOther("pod", one -> one.equals("partition-generation") ? generation : "ok");
      ProbeScripts pod = new ProbeScripts(server, folder);

      assertThat(pod.readiness(List.of(server.host()))).contains("no partition map");
      assertThat(pod.startup()).isEqualTo(SUCCESS);
      assertThat(pod.liveness()).isEqualTo(SUCCESS);
    }
  }

  @Test
  void loadingServerIsNeitherStartedNorReady() throws Exception {
    ProbeScripts pod = new ProbeScripts(Loopback.closedPort(), folder);

    assertThat(List.of(pod.startup(), pod.readiness(List.of())))
        .allSatisfy(outcome -> assertThat(outcome).contains("refused"));
  }

  @ParameterizedTest
  @CsvSource({
    "asd,S,0,false",
    "asd,T,0,false",
    "asd,R,0,true",
    "asd,D,0,true",
    "unknown,S,0,true",
    "asd,S,4096,true"
  })
  void silentServerIsAliveWhileAThreadWaitsForCpuDiskOrClient(
      String program, String state, int unsentBytes, boolean alive) throws Exception {
    Files.writeString(
        Files.createDirectories(folder.resolve("proc/7/task/8")).resolve("stat"),
        "8 (asd) " + state + " 1\n");
    Files.writeString(folder.resolve("proc/7/comm"), program + "\n");
    try (ServerSocket silent = new ServerSocket(0)) {
      ProbeScripts pod =
          new ProbeScripts(
              new AerospikeEndpoint("pod", "127.0.0.1", silent.getLocalPort()), folder);

      Files.writeString(
          Files.createDirectories(folder.resolve("proc/net")).resolve("tcp"),
          "0: 0100007F:%04X 0100007F:C000 01 %08X:00000000 00:00000000\n"
              .formatted(silent.getLocalPort(), unsentBytes));

      assertThat(pod.briefLiveness()).startsWith(alive ? SUCCESS : "the server does not respond");
    }
  }

  @Test
  void noProbeEndsAServerThatHasNeverResponded() throws Exception {
    Files.writeString(
        Files.createDirectories(folder.resolve("proc/7/task/8")).resolve("stat"), "8 (asd) S 1\n");
    Files.writeString(folder.resolve("proc/7/comm"), "asd\n");
    try (ServerSocket silent = new ServerSocket(0)) {
      ProbeScripts pod =
          new ProbeScripts(
              new AerospikeEndpoint("pod", "127.0.0.1", silent.getLocalPort()), folder);
      Files.createFile(folder.resolve("unanswered"));
      Files.createFile(folder.resolve("waiting"));

      assertThat(pod.briefLiveness()).isEqualTo(SUCCESS);
      assertThat(pod.startup()).as("with a limit").isEqualTo(SUCCESS);
      assertThat(pod.startupWithoutLimit()).endsWith("waits for other servers");
    }
  }

  @Test
  void serverAtItsConnectionLimitStaysUpAndIsReadOnItsAdminPort() throws Exception {
    try (WireServers servers = new WireServers();
        ServerSocket full = new ServerSocket(0)) {
      Thread.startVirtualThread(() -> closeEveryConnection(full));
      AerospikeEndpoint admin = alone(servers).server();
      AerospikeEndpoint plain = new AerospikeEndpoint("pod", admin.host(), full.getLocalPort());
      AerospikeEndpoint both =
          new AerospikeEndpoint("pod", admin.host(), plain.port(), Optional.of(admin.port()));
      AerospikeEndpoint blocked =
          new AerospikeEndpoint("pod", admin.host(), plain.port(), Optional.of(1));
      ProbeScripts pod = new ProbeScripts(plain, folder);

      assertThat(List.of(pod.startup(), pod.liveness())).containsOnly(SUCCESS);
      assertThat(pod.readiness(List.of())).contains("proto-fd-max");
      assertThat(new ProbeScripts(both, folder).readiness(List.of())).isEqualTo(SUCCESS);
      assertThat(pod.readiness(List.of())).as("once it has joined").isEqualTo(SUCCESS);
      assertThat(readFailures(both)).isEmpty();
      assertThat(readFailures(plain)).containsExactly(AerospikeEndpoint.CONNECTION_CLOSED);
      assertThat(readFailures(blocked)).containsExactly(AerospikeEndpoint.CONNECTION_CLOSED);
    }
  }

  private static List<String> readFailures(AerospikeEndpoint server) {
    return new InfoProtocolReader()
        .read(List.of(server), Duration.ofMinutes(1)).values().stream()
            .flatMap(reading -> reading.unknownReason().stream())
            .toList();
  }

  private static void closeEveryConnection(ServerSocket listener) {
    try {
      while (true) {
        listener.accept().close();
      }
    } catch (IOException _) {
      // The test has closed the listener.
    }
  }

  private ProbeScripts alone(WireServers servers) throws IOException {
    servers.start("A1");
    return new ProbeScripts(servers.addresses().getFirst(), folder);
  }
}
