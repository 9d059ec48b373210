package io.acko.adapters.pod.erasure;

import static io.acko.adapters.pod.erasure.ScriptedPod.NEW_KEY;
import static io.acko.adapters.pod.erasure.ScriptedPod.OLD_KEY;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A state in which a pod can leave its volume, and the events that make the agent leave it.
 *
 * @param isDevice whether the volume is a raw device, and not a directory with two data files
 */
record VolumeState(String name, boolean isDevice, History history) {
  static final List<VolumeState> ALL =
      List.of(
          files("new", _ -> {}),
          files("initialized", pod -> pod.prepareVolume(ScriptedPod.NAME)),
          files("initialized for another pod", pod -> pod.prepareVolume("demo-0-2")),
          files("server runs in a stable cluster", VolumeState::runWithWitness),
          files("stopped in a stable cluster", VolumeState::stopWithWitness),
          files("stopped without a witness", VolumeState::stopWithoutWitness),
          files("stopped in the next cluster", VolumeState::stopInNextCluster),
          files("witness written to a full disk", VolumeState::fillDisk),
          files("late delete", VolumeState::stopAfterLateDelete),
          files("late delete in the last moment", VolumeState::stopDuringLateDelete),
          files("killed before the files were emptied", pod -> interruptErasure(pod, "truncate")),
          files("emptied, killed before the server started", VolumeState::empty),
          files("emptied, killed before the server opened its files", VolumeState::crashAtStart),
          files("emptied, killed during the fill", VolumeState::crashDuringFill),
          files("emptied by a refill", VolumeState::refill),
          files("data files lost", VolumeState::loseFiles),
          files("data files lost, stopped during the fill", VolumeState::stopDuringFill),
          device("new", pod -> pod.prepareVolume(ScriptedPod.NAME)),
          device("stopped in a stable cluster", VolumeState::stopWithWitness),
          device("stopped without a witness", VolumeState::stopWithoutWitness),
          device("stopped in the next cluster", VolumeState::stopInNextCluster),
          device("late delete", VolumeState::stopAfterLateDelete),
          device("late delete in the last moment", VolumeState::stopDuringLateDelete),
          device("killed during the erasure", pod -> interruptErasure(pod, "zero")),
          device("emptied, killed before the server started", VolumeState::empty),
          device("emptied, killed during the fill", VolumeState::crashDuringFill));

  /** Events in the life of a pod that begins with a new volume. */
  interface History {
    void play(AgentLife pod) throws Exception;
  }

  private String configuration() {
    String storage =
        isDevice ? "device MOUNT/test.raw" : "file MOUNT/first.dat\n\t\tfile MOUNT/second.dat";
    return "service {\n}\nnamespace test {\n\tstorage-engine device {\n\t\t%s\n\t}\n}\n"
        .formatted(storage.replace("MOUNT", ScriptedPod.MOUNT));
  }

  private JsonObject newVolume() {
    return isDevice ? JsonObject.of("test.raw", JsonObject.EMPTY) : JsonObject.EMPTY;
  }

  private static VolumeState files(String name, History history) {
    return new VolumeState("files: " + name, false, history);
  }

  private static VolumeState device(String name, History history) {
    return new VolumeState("device: " + name, true, history);
  }

  /** Lets the agent of this build produce the state, and returns its record. */
  JsonObject play(Path directory) throws Exception {
    Path root = Files.createTempDirectory(directory, "pod");
    try (ScriptedPod pod = new ScriptedPod(root, configuration(), newVolume());
        AgentLife agent = new AgentLife(pod)) {
      history.play(agent);
      JsonObject volume = VolumeImage.read(pod.volume());
      Path copy = Files.createTempDirectory(directory, "copy");
      VolumeImage.restore(volume, copy);
      List<JsonValue> locked = new ArrayList<>();
      for (String entry : volume.entries().keySet()) {
        Path file = pod.volume().resolve(entry);
        assertThat(Files.mismatch(file, copy.resolve(entry)))
            .as("the first byte of %s that the record of '%s' lacks", entry, name)
            .isEqualTo(-1);
        if (new ProcessBuilder("flock", "-n", file.toString(), "true").start().waitFor() != 0) {
          locked.add(JsonValue.of(entry));
        }
      }
      return JsonObject.build()
          .put("name", name)
          .put("pod", ScriptedPod.NAME)
          .put("volumeInitId", ScriptedPod.VOLUME_INIT_ID)
          .put("configuration", configuration())
          .put("volume", volume)
          .put("locked", new JsonArray(locked))
          .build();
    }
  }

  private static void runWithWitness(AgentLife pod) throws IOException {
    pod.prepareVolume(ScriptedPod.NAME);
    for (Path path : pod.files().dataPaths()) {
      VolumeImage.writeServerData(path, OLD_KEY);
    }
    pod.startContainer();
    pod.runServer(OLD_KEY);
  }

  private static void stopWithWitness(AgentLife pod) throws IOException {
    runWithWitness(pod);
    pod.stop();
  }

  private static void stopWithoutWitness(AgentLife pod) throws IOException {
    stopAfterChange(pod, "min-cluster-size=1");
  }

  private static void stopInNextCluster(AgentLife pod) throws IOException {
    stopAfterChange(pod, "cluster_key=" + NEW_KEY);
  }

  private static void stopAfterLateDelete(AgentLife pod) throws IOException {
    stopAfterChange(pod, "client_delete_timeout=1");
  }

  /** Stops the pod when it has reacted to a change of its server that ends its witness. */
  private static void stopAfterChange(AgentLife pod, String fields) throws IOException {
    runWithWitness(pod);
    pod.files().server().set(fields);
    pod.watch();
    pod.stop();
  }

  private static void fillDisk(AgentLife pod) throws IOException {
    stopWithWitness(pod);
    pod.failToWriteWitness();
  }

  private static void stopDuringLateDelete(AgentLife pod) throws IOException {
    runWithWitness(pod);
    pod.files().server().set("client_delete_timeout=1");
    pod.stop();
  }

  private static void leave(AgentLife pod) throws IOException {
    stopWithWitness(pod);
    pod.files().recoverWithoutPod();
  }

  /** Ends the erasure of surplus records just before a change of this kind. */
  private static void interruptErasure(AgentLife pod, String change) throws IOException {
    leave(pod);
    pod.discardSurplusUntil(change);
  }

  private static void empty(AgentLife pod) throws IOException {
    leave(pod);
    pod.discardSurplus();
  }

  private static void crashAtStart(AgentLife pod) throws IOException {
    leave(pod);
    pod.startContainer();
    pod.kill();
  }

  private static void crashDuringFill(AgentLife pod) throws IOException {
    leave(pod);
    startFill(pod);
    pod.kill();
  }

  private static void refill(AgentLife pod) throws IOException {
    leave(pod);
    pod.refill();
  }

  private static void loseFiles(AgentLife pod) throws IOException {
    stopWithWitness(pod);
    for (Path path : pod.files().dataPaths()) {
      Files.delete(path);
    }
  }

  private static void stopDuringFill(AgentLife pod) throws IOException {
    loseFiles(pod);
    // The first container only reports the loss.
    pod.startContainer();
    pod.files().recoverWithoutPod();
    startFill(pod);
    pod.stop();
  }

  private static void startFill(AgentLife pod) throws IOException {
    pod.files().server().set("cluster-stable=ERROR::unstable-cluster");
    pod.startContainer();
    pod.runServer(NEW_KEY);
  }
}
