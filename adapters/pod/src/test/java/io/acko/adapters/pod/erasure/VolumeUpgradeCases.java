package io.acko.adapters.pod.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.FrozenRelease;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonParser;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.PodProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that a pod reads each state of a volume as the release did that wrote it. A pod that
 * misreads a marker can erase the only copy of a record.
 *
 * <p>A line of {@code volumes.jsonl} has the pod's identity, its configuration, its {@linkplain
 * VolumeImage volume}, the files on which a running server holds a lock, and what a new pod
 * concludes. That pod is a member of a cluster of three pods with two replicas, and the two other
 * servers have recovered without it.
 */
@Tag("full")
abstract class VolumeUpgradeCases {
  static final String FILE = "volumes";
  private static final Pattern MINIMUM = Pattern.compile("min-cluster-size (\\d)");

  static final String NO_MEMBER = "no member";
  static final String REQUIRED_MEMBERS = "the required members";
  static final String ALL_MEMBERS = "all members";

  /** What one run of the server's container has done. */
  record ContainerRun(String waitedFor, boolean startedServer) {}

  /** Runs the init container of the volumes without a command, and returns whether it ends. */
  abstract boolean startsWithoutOperator(ScriptedPod pod) throws Exception;

  /** Runs the server's container until it ends or has started its server. */
  abstract ContainerRun runContainer(ScriptedPod pod) throws Exception;

  /** Runs the init container of a refill that the operator has authorized. */
  abstract void runRefill(ScriptedPod pod) throws Exception;

  static List<Named<JsonObject>> states() throws IOException {
    List<Named<JsonObject>> states = new ArrayList<>();
    for (FrozenRelease release : FrozenRelease.all()) {
      for (String line : release.has(FILE) ? release.read(FILE) : List.<String>of()) {
        JsonObject state = JsonParser.parse(line).orElseThrow().asMap();
        states.add(Named.of(release.version() + " " + state.text("name").orElseThrow(), state));
      }
    }
    return states;
  }

  @ParameterizedTest
  @MethodSource("states")
  @Timeout(120)
  void podConcludesWhatTheReleaseConcluded(JsonObject state, @TempDir Path directory)
      throws Exception {
    assertThat(state.text("pod")).contains(ScriptedPod.NAME);
    assertThat(state.text("volumeInitId")).contains(ScriptedPod.VOLUME_INIT_ID);

    assertThat(conclusions(state, directory)).isEqualTo(state.map("conclusions"));
  }

  JsonObject conclusions(JsonObject state, Path directory) throws Exception {
    return JsonObject.build()
        .put("withoutOperator", inNewPod(state, directory, this::prepareUnattended))
        .put("start", inNewPod(state, directory, this::start))
        .put("plannedRestart", inNewPod(state, directory, this::restartAsPlanned))
        .put("refill", inNewPod(state, directory, this::refill))
        .build();
  }

  private interface Reader {
    JsonValue conclude(ScriptedPod pod) throws Exception;
  }

  private static JsonValue inNewPod(JsonObject state, Path directory, Reader reader)
      throws Exception {
    Path root = Files.createTempDirectory(directory, "pod");
    String configuration = state.text("configuration").orElseThrow();
    List<Process> holders = new ArrayList<>();
    try (ScriptedPod pod = new ScriptedPod(root, configuration, state.map("volume"))) {
      for (JsonValue name : state.list("locked").items()) {
        // Not LockHolder, because that takes whichever lock this build uses.
        String file = pod.volume().resolve(name.asText().orElseThrow()).toString();
        holders.add(
            new ProcessBuilder("bash", "-c", "exec 3<>\"$0\"; flock 3 && echo && read -r", file)
                .start());
        assertThat(holders.getLast().inputReader().readLine()).isEmpty();
      }
      pod.recoverWithoutPod();
      return reader.conclude(pod);
    } finally {
      holders.forEach(Process::destroyForcibly);
    }
  }

  private JsonValue prepareUnattended(ScriptedPod pod) throws Exception {
    return JsonValue.of(startsWithoutOperator(pod) ? "starts" : "waits");
  }

  private JsonValue restartAsPlanned(ScriptedPod pod) throws Exception {
    pod.offerWitness();
    return start(pod);
  }

  private JsonValue start(ScriptedPod pod) throws Exception {
    boolean hadData = hasData(pod);
    ContainerRun run = runContainer(pod);
    boolean reportsLoss = pod.read("message").startsWith(PodProblem.DATA_MISSING);
    if (reportsLoss) {
      run = runContainer(pod);
    }
    Matcher minimum = MINIMUM.matcher(pod.read("etc/aerospike.conf"));
    assertThat(minimum.find()).as(pod.read("log")).isTrue();
    return JsonObject.build()
        .put("reportsLoss", reportsLoss)
        .put("waitsFor", run.waitedFor())
        .put("records", records(hadData, pod))
        .put("minClusterSize", Integer.parseInt(minimum.group(1)))
        .put("startsServer", run.startedServer())
        .build();
  }

  private JsonValue refill(ScriptedPod pod) throws Exception {
    boolean hadData = hasData(pod);
    runRefill(pod);
    return JsonValue.of(records(hadData, pod));
  }

  private static String records(boolean hadData, ScriptedPod pod) throws IOException {
    if (!hadData) {
      return "none";
    }
    return hasData(pod) ? "kept" : "erased";
  }

  private static boolean hasData(ScriptedPod pod) throws IOException {
    for (Path path : pod.dataPaths()) {
      if (VolumeImage.hasData(path)) {
        return true;
      }
    }
    return false;
  }
}
