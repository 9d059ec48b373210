package io.acko.adapters.pod.erasure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.acko.adapters.pod.RealPod;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.erasure.DiscardSurplus;
import io.acko.application.pod.state.AgentNotes;
import io.acko.application.pod.witness.AwaitRefutation;
import io.acko.application.pod.witness.CheckLastDeletes;
import io.acko.application.pod.witness.FlushDataFiles;
import io.acko.application.pod.witness.KeepWitness;
import io.acko.application.pod.witness.MarkMissedWrites;
import io.acko.application.pod.witness.NoteLostPartitions;
import io.acko.application.pod.witness.RecordFillWitness;
import io.acko.application.pod.witness.RecordWitness;
import io.acko.domain.observation.LostPartitions;
import io.acko.domain.observation.NextStart;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.pod.witness.ClusterSighting;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@link DiscardSurplus} and the use cases of the witness on the real ports. */
@EnabledOnOs(OS.LINUX)
class SurplusTest extends SurplusCases {
  private static final int MAX_ROUNDS = 100;

  private RealPod pod;

  @BeforeEach
  void startAgent() {
    pod =
        new RealPod(directory, POD, nodes.getFirst().port())
            .mount(PodPaths.CONFIG_MAP, directory)
            .mount("/etc/aerospike", directory.resolve("etc"));
    pod.setWallTime(NOW);
  }

  @AfterEach
  void stopAgent() {
    pod.close();
  }

  /** The last server can still run, and end its witness, between the read and the lock. */
  @Test
  void keepsTheRecordsIfTheWitnessChangesAfterItWasRead() throws Exception {
    leave();
    RealPod.Job<List<String>> job = pod.start(new DiscardSurplus(pod.ports()));
    assertThat(job.step()).isEmpty();

    write(WITNESS, POD + " A0\n");

    assertThat(job.steps(2)).contains(List.of());
    assertThat(directory.resolve("test.dat")).isNotEmptyFile();
  }

  @ParameterizedTest
  @CsvSource({"3, false", "4, true"})
  void restartedAgentNotesATimeoutFromWhileItWasAway(int timeouts, boolean isNoted)
      throws Exception {
    nodes.getFirst().set("client_delete_timeout=3");
    startWatch().awaitRounds(2);
    nodes.getFirst().set("client_delete_timeout=" + timeouts);

    startWatch().awaitRounds(1);

    assertThat(Files.readString(directory.resolve(WITNESS)).contains("late-deletes"))
        .isEqualTo(isNoted);
  }

  @Test
  void agentThatCannotNoteATimeoutDoesNotCountAsWatching() throws Exception {
    KeepWitness keeper = new KeepWitness(pod.ports());
    keeper.step();
    pod.advance(ClusterSighting.CHANGE_WINDOW.plusSeconds(1));
    keeper.step();
    assertThat(keeper.isWatching()).isTrue();
    Files.deleteIfExists(directory.resolve(WITNESS));
    Files.createDirectory(directory.resolve(WITNESS));

    nodes.getFirst().set("client_delete_timeout=1");
    keeper.step();

    assertThat(keeper.isWatching()).isFalse();
    assertThat(new CheckLastDeletes(pod.ports()).run()).isFalse();
  }

  @Test
  void roundThatHangsDoesNotCountAsWatchingAndExcusesNoTimeout() throws Exception {
    KeepWitness keeper = new KeepWitness(pod.ports());
    pod.beforeChange(_ -> pod.advance(Duration.ofSeconds(10)));
    keeper.step();
    assertThat(keeper.isWatching()).isFalse();
    pod.beforeChange(_ -> {});

    nodes.forEach(node -> node.set(WITHOUT_POD));
    nodes.getFirst().set("client_delete_timeout=1");
    keeper.step();

    assertThat(keeper.isWatching()).isTrue();
    assertThat(directory.resolve(WITNESS)).content().contains("late-deletes");
  }

  @Test
  void changeOfTheClusterExcusesNoTimeoutFromATimeInWhichTheServerWasSilent() throws Exception {
    KeepWitness keeper = new KeepWitness(pod.ports());
    keeper.step();
    nodes.getFirst().pause();
    keeper.step();
    nodes.forEach(node -> node.set(WITHOUT_POD));
    nodes.getFirst().set("client_delete_timeout=1");
    nodes.getFirst().resume();

    keeper.step();

    assertThat(directory.resolve(WITNESS)).content().contains("late-deletes");
  }

  @Test
  void emptyPodGetsItsWitnessWhileItsServerStillRebalances() {
    nodes.forEach(node -> node.set(WITHOUT_POD));
    new RecordFillWitness(pod.ports()).beforeStart(List.of("test"));
    KeepWitness keeper = new KeepWitness(pod.ports());
    nodes.getFirst().set("cluster_generation=0;cluster_size=0;cluster-stable=ERROR:7:unstable");
    keeper.step();
    assertThat(directory.resolve(WITNESS)).doesNotExist();

    String joined = "cluster_size=3;ns_cluster_size=3;cluster_key=C0;cluster_generation=9";
    nodes.forEach(node -> node.set(joined));
    nodes.getFirst().set("cluster_generation=1");
    keeper.step();

    assertThat(directory.resolve(WITNESS)).content().startsWith(POD + " C0 3 test=2");
  }

  @ParameterizedTest
  @CsvSource({"test, A0, true", "other, A0, false", "test, ERROR:7:unstable, false"})
  void stopWaitsOnlyForADoubtWhoseEndLetsThePodStartEmpty(
      String allowed, String stable, boolean waits) throws Exception {
    write("surplus-namespaces", allowed + "\n");
    nodes.getFirst().set("cluster-stable=" + stable);
    new AgentNotes(pod.ports()).expect("test", NextStart.IN_DOUBT);
    AwaitRefutation task = new AwaitRefutation(pod.ports(), Duration.ofSeconds(30));

    assertThat(task.step() instanceof PodTask.Wait).isEqualTo(waits);
    pod.advance(Duration.ofSeconds(30));
    assertThat(task.step()).isInstanceOf(PodTask.Done.class);
  }

  @Test
  void stopDoesNotWaitLongForAServerThatHasEnded() throws Exception {
    new AgentNotes(pod.ports()).expect("test", NextStart.IN_DOUBT);
    AwaitRefutation task = new AwaitRefutation(pod.ports(), Duration.ofSeconds(30));
    nodes.getFirst().close();

    assertThat(task.step()).isInstanceOf(PodTask.Wait.class);
    pod.advance(ClusterSighting.CHANGE_WINDOW);
    assertThat(task.step()).isInstanceOf(PodTask.Done.class);
  }

  @Test
  void eachDataFileReachesTheDiskOnceASecond() throws Exception {
    List<String> changes = new ArrayList<>();
    pod.beforeChange(changes::add);
    FlushDataFiles task = new FlushDataFiles(pod.ports());

    assertThat(task.step()).isEqualTo(new PodTask.Wait<Boolean>(Duration.ofSeconds(1)));
    assertThat(changes)
        .containsExactly("flush " + directory + "/test.dat", "flush " + directory + "/shadow.dat");
  }

  @Test
  void agentKeepsTheFreshPartitionsThatTheNextRebalanceOverwrites() {
    NoteLostPartitions task = new NoteLostPartitions(pod.ports());
    nodes.getFirst().set("migrate_fresh_partitions=4096;objects=5");
    task.step();
    assertThat(new AgentNotes(pod.ports()).state(true).losses())
        .as("in its first cluster")
        .isEmpty();

    nodes.getFirst().set(WITHOUT_POD + ";migrate_fresh_partitions=9;uptime=120");
    task.step();
    nodes.getFirst().set("cluster_key=C0;migrate_fresh_partitions=0");
    task.step();

    assertThat(new AgentNotes(pod.ports()).state(true).losses())
        .isEqualTo(Map.of("test", new LostPartitions("B0", 3, Duration.ofSeconds(120))));
  }

  @Test
  void lastCheckLeavesAStoredNoteAlone() throws Exception {
    nodes.getFirst().set("client_delete_timeout=1");
    checkLastDeletes();
    List<String> changes = new ArrayList<>();
    pod.beforeChange(changes::add);

    checkLastDeletes();

    assertThat(changes).isEmpty();
    assertThat(directory.resolve(WITNESS)).content().contains("late-deletes");
  }

  @Override
  Watch startWatch() {
    return new SteppedWatch();
  }

  @Override
  void recordWitness() {
    new RecordWitness(pod.ports()).run();
  }

  @Override
  void checkLastDeletes() {
    assertThat(new CheckLastDeletes(pod.ports()).run()).isTrue();
  }

  /** The short pause before the proof is repeated counts as no round. */
  @Override
  boolean decidesWithin(int rounds) {
    RealPod.Job<List<String>> job = pod.start(new DiscardSurplus(pod.ports()));
    Duration end = pod.ports().clock().elapsed().plusSeconds(rounds);
    boolean hasDecided = false;
    while (!hasDecided && pod.ports().clock().elapsed().compareTo(end) < 0) {
      hasDecided = step(job);
    }
    pod.close();
    return hasDecided;
  }

  @Override
  void decideImpatiently() {
    RealPod.Job<List<String>> job = pod.start(new DiscardSurplus(pod.ports()));
    step(job);
    pod.advance(Duration.ofMinutes(1));
    assertThat(step(job)).isTrue();
  }

  @Override
  void decideUntilZeroing() {
    pod.beforeChange(
        change -> {
          if (change.startsWith("zero ")) {
            throw new CancellationException();
          }
        });
    assertThatThrownBy(() -> decidesWithin(1)).isInstanceOf(CancellationException.class);
    pod.beforeChange(_ -> {}).close();
  }

  @Override
  String log() {
    return pod.log();
  }

  /** Returns whether the job has ended. The date stands still, as the servers' uptimes do. */
  private boolean step(RealPod.Job<?> job) {
    pod.setWallTime(NOW);
    boolean hasEnded = job.step().isPresent();
    pod.setWallTime(NOW);
    return hasEnded;
  }

  private final class SteppedWatch implements Watch {
    private final RealPod.Job<Boolean> keeper = pod.start(new KeepWitness(pod.ports()));
    private final PodTask<Boolean> marker = new MarkMissedWrites(pod.ports());
    private int rounds;

    @Override
    public void await(BooleanSupplier condition) {
      while (!condition.getAsBoolean()) {
        assertThat(rounds).as("rounds without the awaited state").isLessThan(MAX_ROUNDS);
        runRound();
      }
    }

    @Override
    public void awaitRounds(int count) {
      for (int done = 0; done < count; done++) {
        runRound();
      }
    }

    private void runRound() {
      // Both tasks run in the same second, so only one of them moves the clock.
      marker.step();
      step(keeper);
      if (rounds++ == 0 && isClusterOld) {
        pod.advance(ClusterSighting.CHANGE_WINDOW);
      }
    }

    @Override
    public void close() {}
  }
}
