package io.acko.adapters.pod.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.pod.RealPod;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.erasure.DiscardSurplus;
import io.acko.application.pod.refill.RunRefill;
import io.acko.application.pod.start.PrepareServer;
import io.acko.application.pod.start.RecordShutdown;
import io.acko.application.pod.volumes.PrepareVolumes;
import io.acko.application.pod.witness.CheckLastDeletes;
import io.acko.application.pod.witness.KeepWitness;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.pod.InitResult;
import io.acko.domain.pod.start.StartOrder;
import io.acko.domain.pod.volumes.PodVolumes;
import io.acko.domain.pod.witness.ClusterSighting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;

/** Runs the agent of a {@link ScriptedPod} through the events that leave marks on its volume. */
final class AgentLife implements AutoCloseable {
  private static final int MAX_STEPS = 100;

  private final ScriptedPod files;
  private final RealPod pod;
  private Optional<StartOrder.StartServer> order = Optional.empty();
  private Optional<RealPod.Job<Boolean>> keeper = Optional.empty();

  AgentLife(ScriptedPod files) throws IOException {
    this.files = files;
    pod = files.agent().host("demo-0-0.mesh", "127.0.0.2").host("demo-0-2.mesh", "127.0.0.3");
    files.listMembersOnServicePort();
  }

  ScriptedPod files() {
    return files;
  }

  void prepareVolume(String podName) throws IOException {
    files.write("order", "start");
    Map<String, String> variables = new TreeMap<>(files.volumeVariables());
    variables.put("POD_NAME", podName);
    RealPod named = files.agent(podName);
    named.run(
        new PrepareVolumes(named.ports(), new ReadOnlyVolumes(named), PodVolumes.of(variables)));
  }

  /** Prepares a start, and takes the locks as the supervisor does if a server is to start. */
  void startContainer() {
    if (finish(new PrepareServer(pod.ports(), DiscardSurplus::new))
        instanceof StartOrder.StartServer start) {
      order = Optional.of(start);
      start.filesToLock().forEach(pod.ports().storage()::lock);
    }
  }

  /** Lets the server write its files, and the agent watch it. */
  void runServer(String clusterKey) throws IOException {
    for (Path path : files.dataPaths()) {
      VolumeImage.writeServerData(path, clusterKey);
    }
    keeper = Optional.of(pod.start(new KeepWitness(pod.ports())));
    watch();
  }

  /** Lets the agent notice the state of its server. Its cluster is no recent change afterwards. */
  void watch() {
    for (int round = 0; round < 3; round++) {
      step(keeper.orElseThrow());
    }
    pod.advance(ClusterSighting.CHANGE_WINDOW.plus(Duration.ofSeconds(1)));
  }

  void stop() {
    new CheckLastDeletes(pod.ports()).run();
    finish(new RecordShutdown(pod.ports(), order.orElseThrow().fill()));
    kill();
  }

  void kill() {
    pod.close();
  }

  /** Empties the surplus storage, and is killed just before a change of this kind, if one comes. */
  void discardSurplusUntil(String change) {
    pod.beforeChange(
        next -> {
          if (next.startsWith(change + " ")) {
            throw new CancellationException();
          }
        });
    try {
      finish(new DiscardSurplus(pod.ports()));
    } catch (CancellationException killed) {
      kill();
    }
    pod.beforeChange(_ -> {});
  }

  void discardSurplus() {
    finish(new DiscardSurplus(pod.ports()));
  }

  void refill() throws IOException {
    assertThat(pod.run(new RunRefill(pod.ports(), files.authorizeRefill())))
        .as(pod.log())
        .isEqualTo(InitResult.SUCCEEDED);
    kill();
  }

  /** A write to a full disk leaves an empty file. */
  void failToWriteWitness() throws IOException {
    for (Path path : files.dataPaths()) {
      Path witness = Path.of(path + PersistedKey.WITNESS.key());
      if (Files.exists(witness)) {
        Files.writeString(witness, "");
      }
    }
  }

  private <R> R finish(PodTask<R> task) {
    RealPod.Job<R> job = pod.start(task);
    for (int done = 0; done < MAX_STEPS; done++) {
      Optional<R> result = step(job);
      if (result.isPresent()) {
        return result.get();
      }
    }
    throw new AssertionError("the job does not end:\n" + pod.log());
  }

  /** The date stands still, as the servers' uptimes do. */
  private <R> Optional<R> step(RealPod.Job<R> job) {
    pod.setWallTime(ScriptedPod.NOW);
    return job.step();
  }

  @Override
  public void close() {
    kill();
  }
}
