package io.acko.adapters.pod.erasure;

import static io.acko.adapters.pod.erasure.ScriptedPod.NEW_KEY;
import static io.acko.adapters.pod.erasure.ScriptedPod.OLD_KEY;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * A state in which a pod can leave its volume, and the events that make the real scripts leave it.
 *
 * @param isDevice whether the volume is a raw device, and not a directory with two data files
 */
record VolumeState(String name, boolean isDevice, History history) {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  static final List<VolumeState> ALL =
      List.of(
          files("new", _ -> {}),
          files("initialized", pod -> pod.prepareVolume("start")),
          files("initialized for another pod", VolumeState::initializeForAnotherPod),
          files("server runs in a stable cluster", VolumeState::runWithWitness),
          files("stopped in a stable cluster", VolumeState::stopWithWitness),
          files("stopped without a witness", VolumeState::stopWithoutWitness),
          files("stopped in the next cluster", VolumeState::stopInNextCluster),
          files("witness written to a full disk", VolumeState::fillDisk),
          files("late delete", VolumeState::stopAfterLateDelete),
          files("late delete in the last moment", VolumeState::stopDuringLateDelete),
          files(
              "killed before the files were emptied", pod -> interruptErasure(pod, "trap '' TERM")),
          files("emptied, killed before the server started", VolumeState::empty),
          files("emptied, killed before the server opened its files", VolumeState::crashAtStart),
          files("emptied, killed during the fill", VolumeState::crashDuringFill),
          files("emptied by a refill", VolumeState::refill),
          files("data files lost", VolumeState::loseFiles),
          files("data files lost, stopped during the fill", VolumeState::stopDuringFill),
          device("new", pod -> pod.prepareVolume("start")),
          device("stopped in a stable cluster", VolumeState::stopWithWitness),
          device("stopped without a witness", VolumeState::stopWithoutWitness),
          device("stopped in the next cluster", VolumeState::stopInNextCluster),
          device("late delete", VolumeState::stopAfterLateDelete),
          device("late delete in the last moment", VolumeState::stopDuringLateDelete),
          device("killed during the erasure", pod -> interruptErasure(pod, "zero \"$1\" 4096")),
          device("emptied, killed before the server started", VolumeState::empty),
          device("emptied, killed during the fill", VolumeState::crashDuringFill));

  /** Events in the life of a pod that begins with a new volume. */
  interface History {
    void play(ScriptedPod pod) throws Exception;
  }

  String configuration() {
    String storage =
        isDevice ? "device MOUNT/test.raw" : "file MOUNT/first.dat\n\t\tfile MOUNT/second.dat";
    return "service {\n}\nnamespace test {\n\tstorage-engine device {\n\t\t%s\n\t}\n}\n"
        .formatted(storage.replace("MOUNT", ScriptedPod.MOUNT));
  }

  JsonObject newVolume() {
    return isDevice ? JsonObject.of("test.raw", JsonObject.EMPTY) : JsonObject.EMPTY;
  }

  private static VolumeState files(String name, History history) {
    return new VolumeState("files: " + name, false, history);
  }

  private static VolumeState device(String name, History history) {
    return new VolumeState("device: " + name, true, history);
  }

  private static void initializeForAnotherPod(ScriptedPod pod) throws Exception {
    pod.editScripts(script -> "POD_NAME=demo-0-2\n" + script);
    pod.prepareVolume("start");
  }

  private static Process runWithWitness(ScriptedPod pod) throws Exception {
    pod.prepareVolume("start");
    writeData(pod, OLD_KEY);
    Process container = startServer(pod);
    await(() -> hasText(pod, "test=2"));
    return container;
  }

  private static void stopWithWitness(ScriptedPod pod) throws Exception {
    stop(runWithWitness(pod));
  }

  private static void stopWithoutWitness(ScriptedPod pod) throws Exception {
    stopAfterChange(pod, "min-cluster-size=1");
  }

  private static void stopInNextCluster(ScriptedPod pod) throws Exception {
    stopAfterChange(pod, "cluster_key=" + NEW_KEY);
  }

  private static void stopAfterLateDelete(ScriptedPod pod) throws Exception {
    // Saves the wait until the first cluster is no longer a recent change.
    pod.editScripts(script -> script.replace("is_recent \"$changed_at\"", "false"));
    stopAfterChange(pod, "client_delete_timeout=1");
  }

  /** Stops the pod when it has reacted to a change of its server that ends its witness. */
  private static void stopAfterChange(ScriptedPod pod, String fields) throws Exception {
    Process container = runWithWitness(pod);
    pod.server().set(fields);
    await(() -> !hasText(pod, "test=2"));
    pod.server().awaitRounds(1);
    stop(container);
  }

  private static void fillDisk(ScriptedPod pod) throws Exception {
    stopWithWitness(pod);
    pod.editScripts(script -> "trap '' XFSZ; ulimit -f 0\n" + script);
    pod.runTask("record");
  }

  private static void stopDuringLateDelete(ScriptedPod pod) throws Exception {
    stopWithWitness(pod);
    pod.server().set("client_delete_timeout=1");
    pod.runTask("last-check");
  }

  /** Ends the erasure of surplus records just before a command of its script. */
  private static void interruptErasure(ScriptedPod pod, String command) throws Exception {
    stopWithWitness(pod);
    pod.recoverWithoutPod();
    pod.editScripts(script -> script.replace(command, "exit; " + command));
    pod.runTask("decide");
  }

  private static void empty(ScriptedPod pod) throws Exception {
    stopWithWitness(pod);
    pod.recoverWithoutPod();
    pod.runTask("decide");
  }

  private static void crashAtStart(ScriptedPod pod) throws Exception {
    stopWithWitness(pod);
    pod.recoverWithoutPod();
    // The server never opens its port.
    pod.editScripts(script -> script.replace("connect_locally || return", "return"));
    pod.startContainer("exit 137").waitFor();
  }

  private static void crashDuringFill(ScriptedPod pod) throws Exception {
    stopWithWitness(pod);
    startFill(pod);
    pod.kill();
  }

  private static void refill(ScriptedPod pod) throws Exception {
    stopWithWitness(pod);
    pod.recoverWithoutPod();
    pod.refill();
  }

  private static void loseFiles(ScriptedPod pod) throws Exception {
    stopWithWitness(pod);
    for (Path path : pod.dataPaths()) {
      Files.delete(path);
    }
  }

  private static void stopDuringFill(ScriptedPod pod) throws Exception {
    loseFiles(pod);
    // The first container only reports the loss.
    pod.startContainer("true").waitFor();
    stop(startFill(pod));
  }

  private static Process startFill(ScriptedPod pod) throws Exception {
    pod.recoverWithoutPod();
    pod.server().set("cluster-stable=ERROR::unstable-cluster");
    Process container = startServer(pod);
    writeData(pod, NEW_KEY);
    pod.server().awaitRounds(1);
    return container;
  }

  private static Process startServer(ScriptedPod pod) throws Exception {
    pod.write("server", "");
    Process container =
        pod.startContainer("trap 'exit 0' TERM; echo runs > server; while sleep 0.1; do :; done");
    await(() -> !pod.read("server").isEmpty());
    return container;
  }

  private static void writeData(ScriptedPod pod, String clusterKey) throws IOException {
    for (Path path : pod.dataPaths()) {
      VolumeImage.writeServerData(path, clusterKey);
    }
  }

  private static void stop(Process container) throws InterruptedException {
    container.destroy();
    container.waitFor();
  }

  private static boolean hasText(ScriptedPod pod, String text) throws IOException {
    try {
      return JsonPrinter.print(VolumeImage.read(pod.volume())).contains(text);
    } catch (NoSuchFileException justRemoved) {
      return hasText(pod, text);
    }
  }

  private static void await(Callable<Boolean> condition) throws Exception {
    while (!condition.call()) {
      Thread.sleep(POLL_INTERVAL);
    }
  }
}
