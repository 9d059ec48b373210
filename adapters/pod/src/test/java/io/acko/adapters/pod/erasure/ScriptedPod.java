package io.acko.adapters.pod.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.json.JsonObject;
import io.acko.domain.manifest.ErasureScripts;
import io.acko.domain.manifest.InitScripts;
import io.acko.domain.manifest.MigrationAgent;
import io.acko.domain.manifest.ScriptedNode;
import io.acko.domain.manifest.StartScripts;
import io.acko.domain.manifest.SurplusScript;
import io.acko.domain.observation.RestartWitness;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.spec.ObjectNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs all scripts of one pod in bash, in a cluster of three scripted servers. The pod's
 * directories are below one temporary directory, and its clock stands still.
 */
final class ScriptedPod implements AutoCloseable {
  static final String NAME = "demo-0-1";
  static final String VOLUME_INIT_ID = "5f0c3a9e71b2d846";
  static final String MOUNT = "/opt/aerospike/data";

  /** The key of the cluster with this pod. */
  static final String OLD_KEY = "5E1D0C7A93B4";

  /** The key of the next cluster. */
  static final String NEW_KEY = "C81F26D4E07A";

  /** The exit code of a script that would wait. */
  static final int WAITS = 75;

  static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  static final List<String> PEERS =
      List.of("demo-0-0.demo.default.svc", "demo-0-2.demo.default.svc");

  private final Path root;
  private final String configuration;
  private final List<Path> dataPaths;
  private final List<ScriptedNode> nodes = new ArrayList<>();
  private final List<Process> processes = new ArrayList<>();
  private UnaryOperator<String> edit = UnaryOperator.identity();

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
    // The real script waits for the other members. This one only notes the reason.
    write("configmap/aerospike-init.sh", "echo $1 >> " + root.resolve("waits"));
    write("configmap/" + StartupFiles.INITIALIZED_PODS, NAME + "\n");
    write(
        "configmap/" + StartupFiles.MEMBERS,
        lines("", List.of(PEERS.getFirst(), NAME + ".demo.default.svc", PEERS.getLast()), "/3002"));
    write("configmap/" + StartupFiles.MEMBERS_HAVE_DATA, lines("", dataPaths, ""));
    write("configmap/" + StartupFiles.REQUIRED_MEMBERS, "2");
    write("configmap/" + StartupFiles.MIN_CLUSTER_SIZE, "2");
    write("configmap/" + StartupFiles.SURPLUS_NAMESPACES, "test\n");
  }

  Path root() {
    return root;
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

  /** Changes the scripts that start from now on, for example to interrupt them. */
  void editScripts(UnaryOperator<String> edit) {
    this.edit = edit;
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

  /** Runs the init container of the volumes, and returns its exit code. */
  int prepareVolume(String order) throws IOException, InterruptedException {
    write("order", order);
    return start(InitScripts.VOLUMES, "volumes", "prepare").waitFor();
  }

  /** Writes the operator's authorization of a refill, and returns the container's arguments. */
  List<String> authorizeRefill() throws IOException {
    int port = server().port();
    write(
        "command",
        "refill %s false test 127.0.0.2:%d 127.0.0.3:%d\n%s\n"
            .formatted(NEW_KEY, port, port, OLD_KEY));
    return InitScripts.refillArguments(configuration, List.of("test"));
  }

  /** Runs the init container of a refill that the operator has authorized. */
  void refill() throws IOException, InterruptedException {
    String[] arguments =
        Stream.concat(Stream.of(ObjectNames.REFILL_CONTAINER), authorizeRefill().stream())
            .toArray(String[]::new);
    int code = start(InitScripts.REFILL, arguments).waitFor();
    assertThat(code).as(read("log")).isZero();
  }

  /** Starts the server's container, with shell commands in place of the server. */
  Process startContainer(String server) throws IOException {
    return start(StartScripts.SERVER, "start", "bash", "-c", server);
  }

  /** Runs one task of {@link SurplusScript}. */
  void runTask(String task) throws IOException, InterruptedException {
    start(ErasureScripts.SURPLUS, task).waitFor();
  }

  /** Returns the text of a file below the pod's root, or nothing if the file is missing. */
  String read(String name) throws IOException {
    return Files.exists(root.resolve(name)) ? Files.readString(root.resolve(name)) : "";
  }

  void write(String name, String text) throws IOException {
    Files.writeString(root.resolve(name), text);
  }

  private Process start(String script, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of("bash", "-c", local(script)));
    command.addAll(List.of(arguments));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(root.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(root.resolve("log").toFile()));
    Map<String, String> variables = builder.environment();
    variables.putAll(volumeVariables());
    variables.put(SurplusScript.VARIABLE, local(ErasureScripts.SURPLUS));
    variables.put(MigrationAgent.PORT_VARIABLE, String.valueOf(server().port()));
    processes.add(builder.start());
    return processes.getLast();
  }

  /** Replaces the paths, names, devices and clock of a pod by those of this test. */
  private String local(String script) {
    String hosts =
        "declare -A hosts=([%s]=127.0.0.2 [%s]=127.0.0.3)\n"
            .formatted(PEERS.getFirst(), PEERS.getLast());
    return hosts
        + edit.apply(script)
            .replace("/dev/tcp/$1/$2", "/dev/tcp/${hosts[$1]:-$1}/$2")
            .replace("[ -b \"$1\" ]", "[[ $1 == *.raw ]]")
            .replace("blockdev --getsize64", "stat -L -c %s")
            .replace("/etc/aerospike", root + "/etc")
            .replace("/configmap/", root + "/configmap/")
            .replace("/order/order", root + "/order")
            .replace("/refill-command/", root + "/")
            .replace("volumes=/volumes", "volumes=" + root + "/volumes")
            .replace("/dev/termination-log", root + "/message")
            .replace(ObjectNames.MIGRATION_HOLD_DIRECTORY, root.toString())
            .replaceAll("\\$?EPOCHSECONDS", String.valueOf(NOW.getEpochSecond()))
            .replace("operator_timeout=20", "operator_timeout=0")
            .replace("sleep \"$pause\"", "exit " + WAITS)
            .replace("sleep 0.2", "true");
  }

  private static String lines(String prefix, List<?> values, String suffix) {
    return values.stream().map(one -> prefix + one + suffix + "\n").collect(Collectors.joining());
  }

  /** Ends every process of the pod at once, as a crash of its machine does. */
  void kill() {
    for (Process process : processes) {
      if (process.isAlive()) {
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly().onExit().join();
        children.forEach(ProcessHandle::destroyForcibly);
      }
    }
  }

  @Override
  public void close() throws IOException {
    kill();
    for (ScriptedNode node : nodes) {
      node.close();
    }
  }
}
