package io.acko.adapters.pod.conf;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.aerospike.config.AerospikeNodeId;
import io.acko.domain.aerospike.config.LuaSandbox;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ConfigHash;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.InitResult;
import io.acko.domain.pod.PodVariables;
import io.acko.domain.state.storage.EarlierConfigurations;
import io.acko.domain.state.storage.EarlierConfigurations.Entry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The init container that writes {@code aerospike.conf}. */
@EnabledOnOs(OS.LINUX)
@Timeout(60)
abstract class PrepareConfCases {
  private static final String REQUEST = "0123456789abcdef";
  private static final String SEAL = ConfigHash.seal(REQUEST, "as made\n");

  @TempDir Path directory;

  /** What changes in the pod's files while the container pauses. */
  interface Change {
    void apply() throws IOException;
  }

  /** How the container has ended, or that it has begun a pause. */
  record Ended(Optional<InitResult> result, String log) {}

  private Optional<Change> duringPause = Optional.empty();

  /**
   * Runs the container on the files below {@link #directory}. The timeout for the operator has
   * passed, and the variable BUILD is the server's version.
   *
   * @param duringPause if it is empty, the run ends at the first pause
   */
  abstract Ended run(Map<String, String> environment, Optional<Change> duringPause)
      throws IOException, InterruptedException;

  @BeforeEach
  void createDirectories() throws IOException {
    for (String name : List.of("configmap", "etc/aerospike", "dev", "advertised")) {
      Files.createDirectories(directory.resolve(name));
    }
  }

  private Path entry(String key) {
    return directory.resolve("configmap").resolve(key);
  }

  /** Returns the written file, or else the log. */
  private String filledIn(String text, Map<String, String> environment)
      throws IOException, InterruptedException {
    Files.writeString(entry("aerospike.conf"), text);
    Files.writeString(entry(ConfigHash.KEY), SEAL);
    Path written = directory.resolve("etc/aerospike/aerospike.conf");
    Files.deleteIfExists(written);
    Ended ended = run(environment, duringPause);
    assertThat(ended.result())
        .as(ended.log())
        .isEqualTo(Optional.of(InitResult.SUCCEEDED).filter(_ -> Files.exists(written)));
    return Files.exists(written) ? Files.readString(written) : ended.log();
  }

  @Test
  void failsWithoutAConfiguration() throws IOException, InterruptedException {
    Ended ended = run(Map.of(), Optional.empty());

    assertThat(ended.result()).contains(InitResult.FAILED);
    assertThat(ended.log()).contains("aerospike.conf is missing");
  }

  @Test
  void failsIfThePodCannotReceiveItsAccessAddresses() throws IOException, InterruptedException {
    Files.writeString(entry("aerospike.conf"), "MY_ACCESS_PORT");
    Files.delete(directory.resolve("advertised"));

    Ended ended = run(Map.of(), Optional.empty());

    assertThat(ended.result()).contains(InitResult.FAILED);
    assertThat(ended.log()).contains("this pod predates its configuration");
  }

  @Test
  void replacesPodPlaceholders() throws IOException, InterruptedException {
    Map<String, String> pod = new TreeMap<>();
    pod.put("POD_IP", "10.0.0.7");
    pod.put("POD_NAME", "demo-1-2");
    pod.put("NODE_IP", "192.168.0.1");
    assertThat(filledIn("a MY_POD_IP\nb MY_NODE_IP\nc MY_POD_NAME\nd MY_NODE_ID\n", pod))
        .isEqualTo("a 10.0.0.7\nb 192.168.0.1\nc demo-1-2\nd AC000000010002\n");
  }

  @Test
  @Tag("B106")
  void keepsIpv6AddressIntact() throws IOException, InterruptedException {
    assertThat(filledIn("access-address MY_POD_IP\n", Map.of("POD_IP", "fd00::12")))
        .isEqualTo("access-address fd00::12\n");
  }

  /** ACKO also replaces placeholders inside longer names. */
  @Test
  @Tag("F127")
  void replacesOnlyWholeWords() throws IOException, InterruptedException {
    Map<String, String> pod = Map.of("POD_NAME", "demo-1-2", "POD_IP", "10.0.0.7");
    String own = "file /d/DUMMY_POD_NAME.dat\nname MY_POD_IPS MY_ACCESS_PORT_2\n";
    assertThat(filledIn(own, pod)).isEqualTo(own);
    assertThat(filledIn("file /d/MY_POD_NAME.dat\na MY_POD_IP MY_POD_IP\nMY_POD_IP", pod))
        .isEqualTo("file /d/demo-1-2.dat\na 10.0.0.7 10.0.0.7\n10.0.0.7\n");
  }

  @Test
  void waitsForAllAccessAddresses() throws IOException, InterruptedException {
    Path addressFile = directory.resolve("advertised/addresses");
    Files.writeString(addressFile, "MY_ACCESS_ADDRESS=203.0.113.7");
    duringPause =
        Optional.of(
            () ->
                Files.writeString(
                    addressFile, "MY_ACCESS_ADDRESS=203.0.113.7 MY_ALTERNATE_ACCESS_PORT=31234"));

    assertThat(filledIn("a MY_ACCESS_ADDRESS\nb MY_ALTERNATE_ACCESS_PORT\n", Map.of()))
        .isEqualTo("a 203.0.113.7\nb 31234\n");
  }

  @Test
  void annotationSetsNothingButAddresses() throws IOException, InterruptedException {
    Files.writeString(
        directory.resolve("advertised/addresses"),
        "2=1 r.*r=x MY_ACCESS_ADDRESS=} MY_ACCESS_ADDRESS= MY_ACCESS_ADDRESS=db.example");

    assertThat(filledIn("replication-factor 2\na MY_ACCESS_ADDRESS\n", Map.of()))
        .isEqualTo("replication-factor 2\na db.example\n");
    assertThat(directory.resolve("dev/termination-log")).content().containsOnlyOnce("=");
  }

  @Test
  void usesIpv4AddressesInDualStackCluster() throws IOException, InterruptedException {
    Map<String, String> pod =
        Map.of(
            "POD_IP", "fd00::7",
            "POD_IPS", "fd00::7,10.0.0.7",
            "NODE_IP", "fd01::1",
            "NODE_IPS", "fd01::1,192.168.0.1");

    assertThat(filledIn("MY_POD_IP MY_NODE_IP\n", pod)).isEqualTo("10.0.0.7 192.168.0.1\n");
  }

  @ParameterizedTest
  @CsvSource({"n1,203.0.113.1", "n10,203.0.113.10"})
  void usesRecordedAddressOfItsOwnNodeWithoutOperator(String node, String address)
      throws IOException, InterruptedException {
    assertThat(withRecordedAddresses("demo-0-1", node)).isEqualTo(address + " 31001\n");
    assertThat(directory.resolve("dev/termination-log"))
        .content()
        .endsWith(" MY_ACCESS_PORT=31001 MY_ACCESS_ADDRESS=" + address);
  }

  @ParameterizedTest
  @CsvSource({"demo-0-1,unknown", "demo-0-1,n", "demo-0-1,rebooted", "demo-0-2,n1"})
  void waitsRatherThanUseAnotherHostsAddress(String pod, String node)
      throws IOException, InterruptedException {
    assertThat(withRecordedAddresses(pod, node)).contains("waiting for the operator");
  }

  @Test
  void prefersAnnotationToRecordedAddresses() throws IOException, InterruptedException {
    Files.writeString(
        directory.resolve("advertised/addresses"), "MY_ACCESS_ADDRESS=new MY_ACCESS_PORT=1");

    assertThat(withRecordedAddresses("demo-0-1", "n1")).isEqualTo("new 1\n");
  }

  private String withRecordedAddresses(String pod, String node)
      throws IOException, InterruptedException {
    Files.writeString(directory.resolve("boot_id"), "b1\n");
    Files.writeString(
        entry(StartupFiles.POD_ADDRESSES),
        "demo-0-1 MY_ACCESS_PORT=31001\ndemo-0-10 MY_ACCESS_PORT=31010\n");
    Files.writeString(
        entry(StartupFiles.NODE_ADDRESSES),
        """
        # ACCESS:HOST_EXTERNAL
        n1 b1 MY_ACCESS_ADDRESS=203.0.113.1
        n10 - MY_ACCESS_ADDRESS=203.0.113.10
        rebooted b0 MY_ACCESS_ADDRESS=203.0.113.2
        """);
    return filledIn(
        "MY_ACCESS_ADDRESS MY_ACCESS_PORT\n", Map.of("POD_NAME", pod, "NODE_NAME", node));
  }

  @ParameterizedTest
  @CsvSource({"demo-0-0,0,0", "a-b-3-10-7,10,7", "x-1000000-5,1000000,5"})
  void derivesExpectedNodeId(String pod, int rack, int ordinal)
      throws IOException, InterruptedException {
    assertThat(filledIn("node-id MY_NODE_ID\n", Map.of("POD_NAME", pod)))
        .isEqualTo("node-id " + new AerospikeNodeId(rack, ordinal).text() + "\n");
  }

  @ParameterizedTest
  @CsvSource({"as made,true", "édited,false"})
  void reportsConfigHashOnExit(String line, boolean ofTheDesiredSpec)
      throws IOException, InterruptedException {
    filledIn(line + "\n", Map.of());

    String output = Files.readString(directory.resolve("dev/termination-log"));
    JsonObject data =
        JsonObject.ofTexts(Map.of("aerospike.conf", line + "\n", ConfigHash.KEY, SEAL));
    assertThat(output).isEqualTo(ConfigHash.in(data));
    assertThat(directory.resolve("etc/aerospike/aerospike.conf.hash"))
        .content()
        .isEqualTo(output + "\n");
    assertThat(output.equals(REQUEST)).isEqualTo(ofTheDesiredSpec);
  }

  @ParameterizedTest
  @CsvSource({
    // On the pod network, the hosts file decides.
    "10.0.0.7 demo-0-1.demo.copy.svc.cluster.local demo-0-1, '', false",
    "10.0.0.7 demo-0-1.demo.shop.svc.example.org demo-0-1, search ci.svc.cluster.local, true",
    "10.0.0.7 demo-0-1.demo.shop-2.svc.cluster.local demo-0-1, search shop.svc.local, false",
    // On the host network, the hosts file is that of the Kubernetes node.
    "10.0.0.7 node-1, search copy.svc.cluster.local svc.cluster.local cluster.local, false",
    "10.0.0.7 node-1, search shop.svc.cluster.local svc.cluster.local cluster.local, true",
    "10.0.0.8 demo-0-1.demo.shop.svc.cluster.local, search copy.svc.cluster.local, false",
    // Without the cluster's DNS, the namespace is unknown, and no seed can be resolved.
    "10.0.0.7 node-1, search example.org, true"
  })
  void startsOnlyWithConfigurationForItsKubernetesNamespace(
      String hosts, String resolver, boolean starts) throws IOException, InterruptedException {
    Files.writeString(entry(StartupFiles.KUBERNETES_NAMESPACE), "shop");
    Files.writeString(directory.resolve("etc/hosts"), "127.0.0.1\tlocalhost\n" + hosts + "\n");
    Files.writeString(directory.resolve("etc/resolv.conf"), "nameserver 10.96.0.10\n" + resolver);

    assertThat(filledIn("started", Map.of("POD_NAME", "demo-0-1", "POD_IP", "10.0.0.7")))
        .contains(starts ? "started" : "was written for the Kubernetes namespace shop");
  }

  @Test
  void copiedPodUsesTheFilesThatTheOperatorRewrites() throws IOException, InterruptedException {
    Path namespace = entry(StartupFiles.KUBERNETES_NAMESPACE);
    Path members = entry(StartupFiles.MEMBERS);
    Files.writeString(namespace, "shop");
    Files.writeString(members, "127.0.0.1/1\n");
    Files.writeString(directory.resolve("etc/resolv.conf"), "search copy.svc.cluster.local\n");
    duringPause =
        Optional.of(
            () -> {
              Files.writeString(namespace, "copy");
              Files.delete(members);
              Files.writeString(entry("aerospike.conf"), "own\n");
            });

    assertThat(filledIn("original", Map.of("POD_NAME", "demo-0-1"))).isEqualTo("own\n");
  }

  @ParameterizedTest
  @CsvSource({"demo-0-0, true", "demo-0-1, false", "demo-0-2, false"})
  void podCopiesAndReportsTheEarlierConfigurationOnlyIfThatIsKept(String pod, boolean isKept)
      throws IOException, InterruptedException {
    EarlierConfigurations earlier =
        new EarlierConfigurations(
            new TreeMap<>(
                Map.of(
                    "demo-0-0", new Entry("5eed", "earlier MY_POD_NAME\n", /* isKept= */ true),
                    "demo-0-1", new Entry("5eed", "earlier MY_POD_NAME\n", /* isKept= */ false))));
    for (Map.Entry<String, String> file : earlier.data().texts().entrySet()) {
      Files.writeString(entry(file.getKey()), file.getValue());
    }

    assertThat(filledIn("as made\n", Map.of("POD_NAME", pod)))
        .isEqualTo(isKept ? "earlier demo-0-0\n" : "as made\n");
    assertThat(directory.resolve("dev/termination-log")).hasContent(isKept ? "5eed" : REQUEST);
  }

  @Test
  void newPodWaitsUntilItReachesARunningMember() throws IOException, InterruptedException {
    Map<String, String> pod = Map.of("POD_NAME", "demo-0-3");
    Path members = entry(StartupFiles.MEMBERS);
    String closed = "127.0.0.1/1\n";

    Files.writeString(members, closed);
    assertThat(filledIn("first", pod)).contains("0 of 1 required members answer");

    Files.writeString(members, closed + "demo-0-3.demo.data.svc/3002\n");
    assertThat(filledIn("member", pod)).isEqualTo("member\n");

    try (ServerSocket heartbeat = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Files.writeString(members, closed + "127.0.0.1/" + heartbeat.getLocalPort() + "\n");
      assertThat(filledIn("reached", pod)).isEqualTo("reached\n");

      Files.writeString(entry(StartupFiles.REQUIRED_MEMBERS), "2");
      assertThat(filledIn("too few", pod)).contains("1 of 2 required members answer");

      Files.writeString(members, ("127.0.0.1/" + heartbeat.getLocalPort() + "\n").repeat(2));
      assertThat(filledIn("enough", pod)).isEqualTo("enough\n");
    }
  }

  @ParameterizedTest
  @CsvSource({"8.0.0.9,false", "8.1.2.0,true"})
  void addsAdminPortOnceIfTheServerKnowsIt(String build, boolean added)
      throws IOException, InterruptedException {
    Map<String, String> pod =
        Map.of(PodVariables.ADMIN_PORT, "3008", "POD_IP", "10.0.0.7", "BUILD", build);
    String plain = "namespace network {\n}\nnetwork {\n}\n";
    String withAdmin =
        "namespace network {\n}\nnetwork {\n\tadmin {\n\t\taddress 10.0.0.7\n\t\tport 3008\n\t}\n}\n";

    assertThat(filledIn(plain, pod)).isEqualTo(added ? withAdmin : plain);
    assertThat(filledIn(withAdmin, pod)).isEqualTo(withAdmin);
  }

  @ParameterizedTest
  @CsvSource({
    "8.0.0.9,false",
    "8.0.0.16,false",
    "8.0.0.17,true",
    "8.1.1.20,false",
    "8.1.2.1,false",
    "8.1.2.2,true",
    "8.1.2.10-3-gabcdef0,true",
    "8.1.3.0,true",
    "8.2.0.2,true",
    "unknown,false"
  })
  void sandboxesLuaIfTheServerHasTheSetting(String build, boolean added)
      throws IOException, InterruptedException {
    String plain = "network {\n}\n";

    assertThat(filledIn(plain, Map.of(LuaSandbox.VARIABLE, "true", "BUILD", build)))
        .isEqualTo(added ? plain + "mod-lua {\n\tallow-unsafe-lua false\n}\n" : plain);
  }

  @Test
  void keepsTheLuaSettingsOfTheSpecAndOfEarlierClusters() throws IOException, InterruptedException {
    Map<String, String> pod = Map.of(LuaSandbox.VARIABLE, "true", "BUILD", "8.1.2.5");
    String cached = "mod-lua {\n\tcache-enabled false\n}\n";
    String unsafe = "mod-lua {\n\tallow-unsafe-lua true\n}\n";

    assertThat(filledIn(cached, pod))
        .isEqualTo("mod-lua {\n\tallow-unsafe-lua false\n\tcache-enabled false\n}\n");
    assertThat(filledIn(unsafe, pod)).isEqualTo(unsafe);
    assertThat(filledIn(cached, Map.of("BUILD", "8.1.2.5"))).isEqualTo(cached);
  }
}
