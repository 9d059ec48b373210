package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.PodFiles;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.pod.InitialConf;
import io.acko.domain.Doc;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.StartFailures;
import io.acko.domain.pod.conf.OwnConf;
import io.acko.domain.spec.ObjectNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the server's start script and the simulator's model of it on the same cases. Both get the
 * ConfigMap and the annotations that the operator has written for a simulated cluster.
 */
@Tag("full")
@EnabledOnOs(OS.LINUX)
@SimulationTest
class StartScriptCasesTest {
  private static final String POD = "demo-0-0";
  private static final int SERVER_RAN = 5;
  private static final int WOULD_WAIT = 9;

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(7);

  @TempDir Path directory;

  /** Only an operator without an image gives its pods the script. */
  @BeforeEach
  void useScripts() {
    cluster.env().operator().setImage(Optional.empty());
  }

  /** What the script did. It reports a path exactly if it waits. */
  private record Outcome(Optional<String> report, boolean startsServer) {}

  /** All pods of a cluster stop while the operator is stopped, and one pod returns. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                    | namespace test     | other    | cache | emptied | missing
          file                      | /v/one/a           |          |       |         |
          file, emptied             | /v/one/a           |          |       | one     | /v/one/a
          file, other PVC emptied   | /v/one/a           |          |       | two     |
          one of two files emptied  | /v/one/a, /v/two/a |          |       | two     | /v/two/a
          shadow                    | /v/tmp/a /v/one/a  |          |       |         |
          shadow, emptied           | /v/tmp/a /v/one/a  |          |       | one     | /v/one/a
          shadow, local PVC emptied | /v/two/a /v/one/a  |          |       | two     |
          only the shadow emptied   | /v/two/a /v/one/a  |          |       | one     | /v/one/a
          device                    | /v/raw             |          |       |         |
          device, emptied           | /v/raw             |          |       | raw     | /v/raw
          device and emptyDir       | /v/raw             | /v/tmp/b |       |         |
          file and device, emptied  | /v/one/a           | /v/raw   |       | raw     | /v/raw
          file and memory           | /v/one/a           | memory   |       |         |
          file and memory, emptied  | /v/one/a           | memory   |       | one     | /v/one/a
          cache emptied             | /v/one/a           | /v/two/b | other | two     |
          cache kept, file emptied  | /v/one/a           | /v/two/b | other | one     | /v/one/a
          only an emptyDir          | /v/tmp/a           |          |       |         |
          """)
  void scriptAndModelAgree(
      String name, String test, String other, String cache, String emptied, String missing)
      throws Exception {
    String namespaces =
        namespace("test", test) + (other == null ? "" : ", " + namespace("other", other));
    cluster.spec().override(spec(namespaces, cache == null ? "" : cache));
    cluster.start();
    cluster.advance(Duration.ofSeconds(30)).stopOperator();
    Outcome expected =
        new Outcome(
            Optional.ofNullable(missing).map(path -> PodProblem.DATA_MISSING + " " + path),
            missing == null);

    assertThat(runScript(Optional.ofNullable(emptied))).as("script: " + name).isEqualTo(expected);
    assertThat(runModel(Optional.ofNullable(emptied))).as("model: " + name).isEqualTo(expected);
  }

  /**
   * The spec is edited, and the pod's server then crashes while the operator is stopped. The last
   * column has a line that the file must have afterwards, or must not have if it starts with "no".
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case           | dynamic | section   | edit                                   | line
          service          | true    | config    | service: {proto-fd-max: 20000}         | proto-fd-max 20000
          network          | true    | config    | network: {heartbeat: {interval: 200}}  | interval 200
          log level        | true    | config    | logging: [{name: console, context: [any info, hb debug]}] | context hb debug
          namespace        | true    | namespace | nsup-period: 60, default-ttl: 3600     | default-ttl 3600
          new section      | true    | namespace | geo2dsphere-within: {max-cells: 20}    | max-cells 20
          storage engine   | true    | engine    | evict-used-pct: 60                     | evict-used-pct 60
          factor           | true    | namespace | replication-factor: 3                  | replication-factor 3
          raised limit     | false   | engine    | stop-writes-used-pct: 80               | stop-writes-used-pct 80
          lowered limit    | false   | engine    | stop-writes-used-pct: 60               | no stop-writes-used-pct 60
          static setting   | true    | engine    | filesize: 2147483648                   | no filesize 2147483648
          """)
  void scriptAndModelAgreeOnSettings(
      String name, boolean dynamic, String section, String edit, String line) throws Exception {
    JsonObject spec =
        spec(namespace("test", "/v/one/a"), "")
            .overlaidBy(Doc.of("{enableDynamicConfigUpdate: %b}".formatted(dynamic)));
    cluster.spec().override(spec);
    cluster.start();
    OwnConf copied =
        new InitialConf(cluster.env().kubernetes().store(), pod()).ofNewPod().orElseThrow();
    // The other pods do not return from a restart, so the operator never restarts this one.
    cluster.env().kubernetes().delayInitContainersUnless(pod -> pod.isPreflightPod());
    cluster.edit(it -> it.override(edited(spec, section, Doc.of("{" + edit + "}"))));
    cluster.advance(Duration.ofMinutes(2)).stopOperator();

    String inModel = cluster.env().aerospike().conf(pod()).orElseThrow();
    write("/etc/aerospike/aerospike.conf", moved(copied.text()));
    write("/etc/aerospike/aerospike.conf.hash", copied.hash() + "\n");
    write(
        ObjectNames.MIGRATION_HOLD_DIRECTORY + "/applied-settings",
        pod().annotation(ObjectNames.APPLIED_SETTINGS).orElse(""));
    write("/v/one/a", "header");
    assertThat(container().start().waitFor()).isEqualTo(SERVER_RAN);

    String byScript = Files.readString(directory.resolve("etc/aerospike/aerospike.conf"));
    assertThat(byScript.replace(directory.toString(), "")).isEqualTo(inModel);
    assertThat(inModel.contains("\t" + line.replace("no ", "") + "\n"))
        .isEqualTo(!line.startsWith("no "));
  }

  private static JsonObject edited(JsonObject spec, String section, JsonObject edit) {
    JsonObject config = spec.map("aerospikeConfig");
    JsonObject namespace = config.list("namespaces").maps().getFirst();
    return spec.with(
        "aerospikeConfig",
        switch (section) {
          case "config" -> config.overlaidBy(edit);
          case "namespace" -> config.with("namespaces", JsonArray.of(namespace.overlaidBy(edit)));
          default ->
              config.with(
                  "namespaces",
                  JsonArray.of(namespace.overlaidBy(JsonObject.of("storage-engine", edit))));
        });
  }

  /**
   * The pod's machine goes down, and the other pods then stop. After a recovery, the ConfigMap no
   * longer lists the pod. The machine returns, and only the container restarts.
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource({"still listed, false, true", "no longer listed, true, false"})
  void scriptAndModelAgreeOnOutdatedPods(String name, boolean recovers, boolean startsServer)
      throws Exception {
    cluster.spec().override(spec(namespace("test", "/v/one/a"), ""));
    cluster.start().advance(Duration.ofSeconds(30));
    new NodeFaults(cluster.env()).reboot(pod(), Duration.ofMinutes(5));
    if (recovers) {
      cluster.advance(Duration.ofMinutes(3));
    }
    cluster.stopOperator();
    cluster.env().kubernetes().delayInitContainersUnless(_ -> false);
    cluster.deletePod("demo-0-1").deletePod("demo-0-2").advance(Duration.ofMinutes(8));

    assertThat(cluster.env().aerospike().server(pod().key()).filter(Server::isRunning).isPresent())
        .as("model")
        .isEqualTo(startsServer);
    assertThat(runScript(Optional.empty())).isEqualTo(new Outcome(Optional.empty(), startsServer));
  }

  /** Each volume is mounted at {@code /v/NAME}. */
  private static JsonObject spec(String namespaces, String cache) {
    return Doc.of(
        """
      {size: 3, image: "aerospike:ce-8.1.1.1", lifecycle: {cacheNamespaces: [%s]},
       aerospikeConfig: {namespaces: [%s]},
       storage: {volumes: [
         {name: one, source: {persistentVolume: {size: 10Gi}}, aerospike: {path: /v/one}},
         {name: two, source: {persistentVolume: {size: 10Gi}}, aerospike: {path: /v/two}},
         {name: raw, source: {persistentVolume: {size: 10Gi, volumeMode: Block}},
          aerospike: {path: /v/raw}},
         {name: tmp, source: {emptyDir: {}}, aerospike: {path: /v/tmp}}]}}
      """
            .formatted(cache, namespaces));
  }

  private static String namespace(String name, String paths) {
    String engine =
        switch (paths) {
          case "memory" -> "type: memory, data-size: 1073741824";
          case "/v/raw" -> "type: device, device: /v/raw";
          default -> "type: device, filesize: 1073741824, file: [" + paths + "]";
        };
    return "{name: %s, replication-factor: 2, storage-engine: {%s}}".formatted(name, engine);
  }

  private Outcome runModel(Optional<String> emptied) {
    SimulationEnvironment env = cluster.env();
    env.kubernetes().delayInitContainersUnless(_ -> false);
    cluster.pods().forEach(pod -> cluster.deletePod(pod.name()));
    cluster.await(() -> env.aerospike().mesh().running().isEmpty());
    emptied
        .map(volume -> pod().key().sibling(Kinds.PVC, volume + "-" + POD))
        .flatMap(env.kubernetes().store()::get)
        .ifPresent(pvc -> env.aerospike().mesh().wipe(pvc.uid().text()));
    env.kubernetes().delayInitContainersUnless(pod -> pod.key().name().equals(POD));
    cluster.advance(Duration.ofMinutes(3));
    return new Outcome(
        pod().pod().lastTermination().map(end -> end.message()),
        env.aerospike().server(pod().key()).isPresent());
  }

  private Outcome runScript(Optional<String> emptied) throws IOException, InterruptedException {
    JsonObject configMap = PodFiles.inConfigMap(cluster.env().kubernetes().store(), pod());
    String conf = configMap.text("aerospike.conf").orElseThrow();
    write("/etc/aerospike/aerospike.conf", moved(conf));
    for (MatchResult path : Pattern.compile("/v/(\\w+)\\S*").matcher(conf).results().toList()) {
      boolean isKept = !path.group(1).equals("tmp") && !emptied.equals(Optional.of(path.group(1)));
      if (isKept) {
        write(path.group(), "header");
      } else if (path.group(1).equals("raw")) {
        write(path.group(), "\0".repeat(4096));
      }
    }
    ProcessBuilder container = container();
    int code = container.start().waitFor();
    Optional<String> report = Optional.empty();
    if (code == 0) {
      String message = Files.readString(directory.resolve("message"));
      report = Optional.of(message.strip().replace(directory.toString(), ""));
      code = container.start().waitFor();
    }
    assertThat(code).isIn(SERVER_RAN, WOULD_WAIT);
    return new Outcome(report, code == SERVER_RAN);
  }

  /** Mounts the present ConfigMap, and returns the server container of the pod. */
  private ProcessBuilder container() throws IOException {
    JsonObject configMap = PodFiles.inConfigMap(cluster.env().kubernetes().store(), pod());
    for (Map.Entry<String, String> entry : configMap.texts().entrySet()) {
      write("/configmap/" + entry.getKey(), moved(entry.getValue()));
    }
    List<String> command =
        pod().spec().list("containers").maps().getFirst().list("command").texts();
    ProcessBuilder container =
        new ProcessBuilder(
                "bash", "-c", moved(command.get(2)), "start", "bash", "-c", "exit " + SERVER_RAN)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("log").toFile());
    container.environment().put("POD_NAME", POD);
    return container;
  }

  /** Moves the paths of a pod into the test's directory. */
  private String moved(String text) {
    return text.replaceAll("/(v|configmap|etc/aerospike|migration-hold)/", directory + "$0")
        .replace("/dev/termination-log", directory + "/message")
        // No other member runs, so the wait must not look one up.
        .replace("\"/dev/tcp/$member\"", "/nowhere/member")
        .replace("\"/dev/udp/$1/$2\" \"/dev/tcp/$1/$2\"", "/dev/null /dev/tcp/127.0.0.1/1")
        .replace("sleep 2", "exit " + WOULD_WAIT);
  }

  private void write(String path, String text) throws IOException {
    Path file = Path.of(directory + path);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private StoredObject pod() {
    return cluster.env().user().pods().stream()
        .filter(pod -> pod.key().name().equals(POD))
        .findFirst()
        .orElseThrow();
  }

  /** The volume {@code shared} of the pod leads to the directory in which another server runs. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case              | namespace test     | shared | in use
          file                | /v/one/a           | one    | /v/one/a
          other volume shared | /v/one/a           | two    |
          one of two files    | /v/one/a, /v/two/a | two    | /v/two/a
          shadow              | /v/tmp/a /v/one/a  | one    | /v/one/a
          device              | /v/raw             | raw    |
          """)
  void scriptAndModelAgreeOnFilesInUse(String name, String test, String shared, String inUse)
      throws Exception {
    cluster.spec().override(spec(namespace("test", test), ""));
    cluster.start();
    cluster.advance(Duration.ofSeconds(30)).stopOperator();
    Optional<String> expected =
        Optional.ofNullable(inUse).map(path -> StartFailures.FILE_IN_USE + " " + path);

    assertThat(runScriptBesideServer(shared)).as("script: " + name).isEqualTo(expected);

    SharedDirectoryTest.share(cluster, shared + "-" + POD, shared + "-demo-0-1");
    cluster.deletePod(POD);
    cluster.advance(Duration.ofMinutes(3));
    assertThat(pod().pod().lastTermination().map(end -> end.message()))
        .as("model: " + name)
        .isEqualTo(expected);
    assertThat(cluster.env().aerospike().server(pod().key()).isEmpty())
        .isEqualTo(expected.isPresent());
  }

  /**
   * Runs the script in two pods that share one volume, while the server of the first pod runs.
   * Returns why the second server does not start.
   */
  private Optional<String> runScriptBesideServer(String shared) throws Exception {
    Files.createDirectories(directory.resolve("shared"));
    Process first = startInOwnDirectory("first", shared, "echo up; read -r < /proc/$PPID/fd/0");
    try {
      assertThat(first.inputReader().lines().anyMatch("up"::equals)).isTrue();
      if (startInOwnDirectory("second", shared, "exit " + SERVER_RAN).waitFor() == SERVER_RAN) {
        return Optional.empty();
      }
      return Optional.of(
          Files.readAllLines(directory.resolve("second/message"))
              .getLast()
              .replace(directory + "/second", ""));
    } finally {
      first.getOutputStream().close();
      first.waitFor();
    }
  }

  private Process startInOwnDirectory(String name, String shared, String server)
      throws IOException {
    Path root = directory.resolve(name);
    Files.createSymbolicLink(
        Files.createDirectories(root.resolve("v")).resolve(shared), directory.resolve("shared"));
    for (String volume : List.of("one", "two", "tmp")) {
      Files.createDirectories(root.resolve("v/" + volume));
    }
    UnaryOperator<String> moved =
        text ->
            text.replaceAll("/(v|configmap|etc/aerospike)/", root + "$0")
                .replace("/dev/termination-log", root + "/message");
    JsonObject configMap = PodFiles.inConfigMap(cluster.env().kubernetes().store(), pod());
    write(
        "/" + name + "/etc/aerospike/aerospike.conf",
        moved.apply(configMap.text("aerospike.conf").orElseThrow()));
    // The ConfigMap has only an empty init script, so that the pod waits for no other pod.
    write("/" + name + "/configmap/aerospike-init.sh", "");
    String script =
        pod().spec().list("containers").maps().getFirst().list("command").texts().get(2);
    return new ProcessBuilder("bash", "-c", moved.apply(script), "start", "bash", "-c", server)
        .redirectErrorStream(true)
        .start();
  }
}
