package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.PodFiles;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.Doc;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.PodProblem;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the server's start script and the simulator's model of it on the same cases. In each case,
 * all pods of a cluster stop while the operator is stopped, and one pod returns. Both get the
 * ConfigMap that the operator has written for that cluster.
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

  /** What the script did. It reports a path exactly if it waits. */
  private record Outcome(Optional<String> report, boolean startsServer) {}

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
    env.kubernetes().setReachabilityCheck(_ -> false);
    cluster.pods().forEach(pod -> cluster.deletePod(pod.name()));
    cluster.await(() -> env.aerospike().mesh().running().isEmpty());
    emptied
        .map(volume -> pod().key().sibling(Kinds.PVC, volume + "-" + POD))
        .flatMap(env.kubernetes().store()::get)
        .ifPresent(pvc -> env.aerospike().mesh().wipe(pvc.uid().text()));
    env.kubernetes().setReachabilityCheck(pod -> pod.key().name().equals(POD));
    cluster.advance(Duration.ofMinutes(3));
    return new Outcome(
        pod().pod().lastTermination().map(end -> end.message()),
        env.aerospike().server(pod().key()).isPresent());
  }

  private Outcome runScript(Optional<String> emptied) throws IOException, InterruptedException {
    UnaryOperator<String> moved =
        text ->
            text.replaceAll("/(v|configmap|etc/aerospike)/", directory + "$0")
                .replace("/dev/termination-log", directory + "/message")
                // No other member runs, so the wait must not look one up.
                .replace("\"/dev/tcp/$member\"", "/nowhere/member")
                .replace("sleep 2", "exit " + WOULD_WAIT);
    JsonObject configMap = PodFiles.inConfigMap(cluster.env().kubernetes().store(), pod());
    for (Map.Entry<String, String> entry : configMap.texts().entrySet()) {
      write("/configmap/" + entry.getKey(), moved.apply(entry.getValue()));
    }
    String conf = configMap.text("aerospike.conf").orElseThrow();
    write("/etc/aerospike/aerospike.conf", moved.apply(conf));
    for (MatchResult path : Pattern.compile("/v/(\\w+)\\S*").matcher(conf).results().toList()) {
      boolean isKept = !path.group(1).equals("tmp") && !emptied.equals(Optional.of(path.group(1)));
      if (isKept) {
        write(path.group(), "header");
      } else if (path.group(1).equals("raw")) {
        write(path.group(), "\0".repeat(4096));
      }
    }
    List<String> command =
        pod().spec().list("containers").maps().getFirst().list("command").texts();
    ProcessBuilder container =
        new ProcessBuilder(
                "bash",
                "-c",
                moved.apply(command.get(2)),
                "start",
                "bash",
                "-c",
                "exit " + SERVER_RAN)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("log").toFile());
    container.environment().put("POD_NAME", POD);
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
}
