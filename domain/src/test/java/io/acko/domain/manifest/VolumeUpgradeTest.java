package io.acko.domain.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.FrozenRelease;
import io.acko.domain.json.JsonArray;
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
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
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
@EnabledOnOs(OS.LINUX)
@Tag("full")
class VolumeUpgradeTest {
  private static final String FILE = "volumes";
  private static final Pattern MINIMUM = Pattern.compile("min-cluster-size (\\d)");

  /** The exit code of the server's stand-in, which shows that the container has started it. */
  private static final int SERVER_RAN = 5;

  @BeforeAll
  @Timeout(600)
  static void freeze(@TempDir Path directory) throws Exception {
    if (FrozenRelease.toFreeze().isEmpty()) {
      return;
    }
    List<JsonObject> states = new ArrayList<>();
    for (VolumeState state : VolumeState.ALL) {
      JsonObject recorded = play(state, directory);
      states.add(recorded.with("conclusions", conclusions(recorded, directory)));
    }
    FrozenRelease.toFreeze().get().freeze(FILE, states);
  }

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

  /** Lets the scripts of this build produce a state. */
  private static JsonObject play(VolumeState state, Path directory) throws Exception {
    Path root = Files.createTempDirectory(directory, "pod");
    try (ScriptedPod pod = new ScriptedPod(root, state.configuration(), state.newVolume())) {
      state.history().play(pod);
      JsonObject volume = VolumeImage.read(pod.volume());
      Path copy = Files.createTempDirectory(directory, "copy");
      VolumeImage.restore(volume, copy);
      List<JsonValue> locked = new ArrayList<>();
      for (String name : volume.entries().keySet()) {
        Path file = pod.volume().resolve(name);
        assertThat(Files.mismatch(file, copy.resolve(name)))
            .as("the first byte of %s that the record of '%s' lacks", name, state.name())
            .isEqualTo(-1);
        if (new ProcessBuilder("flock", "-w", "2", file.toString(), "true").start().waitFor()
            != 0) {
          locked.add(JsonValue.of(name));
        }
      }
      return JsonObject.build()
          .put("name", state.name())
          .put("pod", ScriptedPod.NAME)
          .put("volumeInitId", ScriptedPod.VOLUME_INIT_ID)
          .put("configuration", state.configuration())
          .put("volume", volume)
          .put("locked", new JsonArray(locked))
          .build();
    }
  }

  private static JsonObject conclusions(JsonObject state, Path directory) throws Exception {
    return JsonObject.build()
        .put("withoutOperator", inNewPod(state, directory, VolumeUpgradeTest::prepareUnattended))
        .put("start", inNewPod(state, directory, VolumeUpgradeTest::start))
        .put("plannedRestart", inNewPod(state, directory, VolumeUpgradeTest::restartAsPlanned))
        .put("refill", inNewPod(state, directory, VolumeUpgradeTest::refill))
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

  private static JsonValue prepareUnattended(ScriptedPod pod) throws Exception {
    int code = pod.prepareVolume("");
    assertThat(code).as(pod.read("log")).isIn(0, ScriptedPod.WAITS);
    return JsonValue.of(code == 0 ? "starts" : "waits");
  }

  private static JsonValue restartAsPlanned(ScriptedPod pod) throws Exception {
    pod.offerWitness();
    return start(pod);
  }

  private static JsonValue start(ScriptedPod pod) throws Exception {
    boolean hadData = hasData(pod);
    int code = pod.startContainer("exit " + SERVER_RAN).waitFor();
    boolean reportsLoss = pod.read("message").startsWith(PodProblem.DATA_MISSING);
    if (reportsLoss) {
      code = pod.startContainer("exit " + SERVER_RAN).waitFor();
    }
    Matcher minimum = MINIMUM.matcher(pod.read("etc/aerospike.conf"));
    assertThat(minimum.find()).as(pod.read("log")).isTrue();
    return JsonObject.build()
        .put("reportsLoss", reportsLoss)
        .put("waitsFor", awaitedMembers(pod.read("waits").strip()))
        .put("records", records(hadData, pod))
        .put("minClusterSize", Integer.parseInt(minimum.group(1)))
        .put("startsServer", code == SERVER_RAN)
        .build();
  }

  private static String awaitedMembers(String reason) {
    return switch (reason) {
      case "" -> "no member";
      case "emptied" -> "the required members";
      case "interrupted" -> "all members";
      default -> throw new AssertionError("unexpected reason to wait: " + reason);
    };
  }

  private static JsonValue refill(ScriptedPod pod) throws Exception {
    boolean hadData = hasData(pod);
    pod.refill();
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
