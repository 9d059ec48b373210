package io.acko.adapters.pod.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.FrozenRelease;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Lets the scripts read the frozen volumes. It also freezes those of a new release. */
@EnabledOnOs(OS.LINUX)
class VolumeScriptUpgradeTest extends VolumeUpgradeCases {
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
      states.add(
          recorded.with(
              "conclusions", new VolumeScriptUpgradeTest().conclusions(recorded, directory)));
    }
    FrozenRelease.toFreeze().get().freeze(FILE, states);
  }

  @Override
  boolean startsWithoutOperator(ScriptedPod pod) throws Exception {
    int code = pod.prepareVolume("");
    assertThat(code).as(pod.read("log")).isIn(0, ScriptedPod.WAITS);
    return code == 0;
  }

  @Override
  ContainerRun runContainer(ScriptedPod pod) throws Exception {
    int code = pod.startContainer("exit " + SERVER_RAN).waitFor();
    return new ContainerRun(awaitedMembers(pod.read("waits").strip()), code == SERVER_RAN);
  }

  @Override
  void runRefill(ScriptedPod pod) throws Exception {
    pod.refill();
  }

  private static String awaitedMembers(String reason) {
    return switch (reason) {
      case "" -> NO_MEMBER;
      case "emptied" -> REQUIRED_MEMBERS;
      case "interrupted" -> ALL_MEMBERS;
      default -> throw new AssertionError("unexpected reason to wait: " + reason);
    };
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
}
