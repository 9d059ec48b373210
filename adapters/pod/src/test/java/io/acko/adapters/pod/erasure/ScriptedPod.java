package io.acko.adapters.pod.erasure;

import io.acko.adapters.pod.RealPod;
import io.acko.domain.aerospike.conffile.ConfParser;
import io.acko.domain.json.JsonObject;
import io.acko.domain.manifest.ScriptedNode;
import io.acko.domain.observation.RestartWitness;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.pod.refill.RefillCommand;
import io.acko.domain.pod.refill.RefillStorage;
import io.acko.domain.pod.volumes.VolumeCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of one pod in a cluster of three scripted servers. The pod's directories are below one
 * temporary directory.
 */
final class ScriptedPod implements AutoCloseable {
  static final String NAME = "demo-0-1";
  static final String VOLUME_INIT_ID = "5f0c3a9e71b2d846";
  static final String MOUNT = "/opt/aerospike/data";

  /** The key of the cluster with this pod. */
  static final String OLD_KEY = "5E1D0C7A93B4";

  /** The key of the next cluster. */
  static final String NEW_KEY = "C81F26D4E07A";

  static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  static final List<String> PEERS =
      List.of("demo-0-0.demo.default.svc", "demo-0-2.demo.default.svc");

  private final Path root;
  private final String configuration;
  private final List<Path> dataPaths;
  private final List<ScriptedNode> nodes = new ArrayList<>();

  /** Creates a member of a stable cluster. The configuration's paths are below {@link #MOUNT}. */
  ScriptedPod(Path root, String configuration, JsonObject volume) throws IOException {
    this.root = root;
    for (String directory : List.of("etc", "configmap", "volumes/data")) {
      Files.createDirectories(root.resolve(directory));
    }
    VolumeImage.restore(volume, volume());
    this.configuration = configuration.replace(MOUNT, volume().toString());
    dataPaths =
        Stream.of(this.configuration.split("\\s+"))
            .filter(word -> word.startsWith("/"))
            .map(Path::of)
            .toList();
    nodes.add(new ScriptedNode(1, 0));
    nodes.add(new ScriptedNode(2, server().port()));
    nodes.add(new ScriptedNode(3, server().port()));
    nodes.forEach(node -> node.set("cluster_key=" + OLD_KEY));

    write("etc/aerospike.conf", this.configuration);
    write("configmap/aerospike.conf", lines("mesh-seed-address-port ", PEERS, " 3002"));
    write("configmap/" + StartupFiles.INITIALIZED_PODS, NAME + "\n");
    write(
        "configmap/" + StartupFiles.MEMBERS,
        lines("", List.of(PEERS.getFirst(), NAME + ".demo.default.svc", PEERS.getLast()), "/3002"));
    write("configmap/" + StartupFiles.MEMBERS_HAVE_DATA, lines("", dataPaths, ""));
    write("configmap/" + StartupFiles.REQUIRED_MEMBERS, "2");
    write("configmap/" + StartupFiles.MIN_CLUSTER_SIZE, "2");
    write("configmap/" + StartupFiles.SURPLUS_NAMESPACES, "test\n");
  }

  /** Returns the variables of the init container of the volumes. */
  Map<String, String> volumeVariables() {
    Path first = dataPaths.getFirst();
    String names = VolumeImage.isDevice(first) ? "data/" + first.getFileName() : "data";
    return Map.of("POD_NAME", NAME, "VOLUME_INIT_ID", VOLUME_INIT_ID, "VOLUME_NAMES", names);
  }

  Path volume() {
    return root.resolve("volumes/data");
  }

  List<Path> dataPaths() {
    return dataPaths;
  }

  /** Returns the pod's own server. */
  ScriptedNode server() {
    return nodes.getFirst();
  }

  /** Lets the other servers notice the pod's departure, and copy its records. */
  void recoverWithoutPod() {
    nodes.forEach(
        node ->
            node.set(
                "cluster_size=2;ns_cluster_size=2;cluster_generation=8;cluster_key=" + NEW_KEY));
  }

  /** Provides the witness that the operator writes for a planned restart. */
  void offerWitness() throws IOException {
    List<RestartWitness.Member> others =
        PEERS.stream()
            .map(host -> new RestartWitness.Member(host, 7, Duration.ofSeconds(100), NOW))
            .toList();
    write(
        "configmap/" + StartupFiles.RESTART_WITNESS,
        new RestartWitness(NAME, OLD_KEY, new TreeMap<>(Map.of("test", 2)), others).text());
  }

  /** Writes the operator's authorization of a refill, and returns the storage to empty. */
  RefillStorage authorizeRefill() throws IOException {
    int port = server().port();
    write(
        "command",
        "refill %s false test 127.0.0.2:%d 127.0.0.3:%d\n%s\n"
            .formatted(NEW_KEY, port, port, OLD_KEY));
    return RefillStorage.in(ConfParser.parse(configuration).known().orElseThrow(), List.of("test"));
  }

  /** Lists members that resolve as {@code POD.mesh}, and answer on the port of their servers. */
  void listMembersOnServicePort() throws IOException {
    write(
        "configmap/" + StartupFiles.MEMBERS,
        "demo-0-0.mesh/%1$d\n%2$s.mesh/%1$d\ndemo-0-2.mesh/%1$d\n"
            .formatted(server().port(), NAME));
  }

  /** Returns the real ports of an agent in this pod. */
  RealPod agent() {
    return agent(NAME);
  }

  RealPod agent(String podName) {
    return new RealPod(root, podName, server().port())
        .mount("/etc/aerospike", root.resolve("etc"))
        .mount(VolumeCommand.FILE, root.resolve("order"))
        .mount(RefillCommand.FILE, root.resolve("command"))
        .mount(PodPaths.TERMINATION_LOG, root.resolve("message"))
        .host(PEERS.getFirst(), "127.0.0.2")
        .host(PEERS.getLast(), "127.0.0.3");
  }

  /** Returns the text of a file below the pod's root, or nothing if the file is missing. */
  String read(String name) throws IOException {
    return Files.exists(root.resolve(name)) ? Files.readString(root.resolve(name)) : "";
  }

  void write(String name, String text) throws IOException {
    Files.writeString(root.resolve(name), text);
  }

  private static String lines(String prefix, List<?> values, String suffix) {
    return values.stream().map(one -> prefix + one + suffix + "\n").collect(Collectors.joining());
  }

  @Override
  public void close() throws IOException {
    for (ScriptedNode node : nodes) {
      node.close();
    }
  }
}
