package io.acko.adapters.simulation.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Kills a pod's agent before each of its actions, from the stop of its server until the pod is
 * filled again. That includes each step of an erasure.
 */
class KilledAgentTest {
  private static final String POD = "demo-0-1";
  private static final Duration SETTLED = Duration.ofMinutes(2);
  private static final String MANIFEST =
      """
      apiVersion: acko.io/v1alpha1
      kind: AerospikeCluster
      metadata: {name: demo}
      spec:
        size: 3
        image: aerospike:ce-8.1.2.0
        lifecycle: {%s}
        aerospikeConfig:
          namespaces:
            - name: test
              replication-factor: 2
              storage-engine: {type: device, %s}
        storage:
          volumes:
            - name: data
              aerospike: {path: %s}
              source: {persistentVolume: {size: 10Gi, volumeMode: %s}}
      """;

  enum Storage {
    TWO_FILES("files: [/data/a.dat, /data/b.dat], filesize: 1073741824", "/data", "Filesystem"),
    DEVICE("devices: [/dev/data]", "/dev/data", "Block");

    private final String engine;
    private final String path;
    private final String mode;

    Storage(String engine, String path, String mode) {
      this.engine = engine;
      this.path = path;
      this.mode = mode;
    }
  }

  enum Restart {
    CRASH,
    DELETION,
    REFILL
  }

  /** What ends at the fatal action: the agent alone, or its pod too. */
  enum Victim {
    AGENT,
    POD
  }

  @ParameterizedTest
  @Tag("full")
  @CsvSource({"TWO_FILES, CRASH, AGENT", "DEVICE, CRASH, POD"})
  void losesNoRecordAndReturnsNoDeletedOne(Storage storage, Restart restart, Victim victim) {
    int actions = play(storage, restart, victim, /* fatalAction= */ 0);
    assertThat(actions).isGreaterThan(10);
    IntStream.rangeClosed(1, actions).forEach(fatal -> play(storage, restart, victim, fatal));
  }

  @ParameterizedTest
  @Tag("nightly")
  @CsvSource({
    "TWO_FILES, CRASH, POD",
    "DEVICE, CRASH, AGENT",
    "TWO_FILES, DELETION, AGENT",
    "TWO_FILES, REFILL, AGENT",
    "DEVICE, REFILL, POD"
  })
  void holdsForEachKindOfRestart(Storage storage, Restart restart, Victim victim) {
    losesNoRecordAndReturnsNoDeletedOne(storage, restart, victim);
  }

  /** Returns the number of the agent's actions. They are counted from 1. */
  private static int play(Storage storage, Restart restart, Victim victim, int fatalAction) {
    String lifecycle = restart == Restart.REFILL ? "onPlannedRestart: Refill" : "";
    int[] actions = {0};
    String manifest = MANIFEST.formatted(lifecycle, storage.engine, storage.path, storage.mode);
    SimulatedCluster.fromYaml(manifest)
        .run(
            cluster -> {
              cluster.create().awaitReady().writeRecords(60).advance(SETTLED);
              cluster.deleteRecords(30).advance(SETTLED);
              SimulationEnvironment env = cluster.env();
              env.aerospike()
                  .agents()
                  .kills()
                  .before(
                      pod -> {
                        boolean isFatal = pod.name().equals(POD) && ++actions[0] == fatalAction;
                        if (isFatal && victim == Victim.POD) {
                          env.engine()
                              .after(Duration.ZERO, () -> env.user().delete(Kinds.POD, POD));
                        }
                        return isFatal;
                      });
              switch (restart) {
                case CRASH -> cluster.crashPod(POD);
                case DELETION -> cluster.deletePod(POD);
                case REFILL -> cluster.setImage("aerospike:ce-8.1.2.5");
              }
              cluster.advance(SETTLED).awaitReady().advance(SETTLED).awaitReady();
              assertOutcome(
                  cluster, fatalAction, victim == Victim.POD && restart == Restart.REFILL);
            });
    return actions[0];
  }

  /** The deletion of a pod can be a second failure while a rolling restart has another pod away. */
  private static void assertOutcome(
      SimulatedCluster cluster, int fatalAction, boolean mayBeSecondFailure) {
    String run = "killed before action " + fatalAction;
    assertThat(cluster.records().lost()).as(run).isZero();
    if (!mayBeSecondFailure || cluster.events("DeletedRecordsMayHaveReturned").isEmpty()) {
      assertThat(cluster.deletes().returned()).as(run).isZero();
    }
  }
}
