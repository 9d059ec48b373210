package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.data.MigrationRate;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.domain.json.JsonObject;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Failures while the rename of a data file is pending. */
@Tag("full")
@SimulationTest
class PendingStorageEditTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final JsonObject NEW_FILE = JsonObject.of("file", "/opt/aerospike/data/new.dat");
  private static final MigrationRate SLOW =
      MeshSettings.migratingIn(Duration.ofMinutes(30)).migrationRate();

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(3);
  private final SimulationEnvironment env = cluster.env();
  private final SimulatedKubernetes kubernetes = env.kubernetes();

  @Test
  void podKeepsItsFileAfterALossOfTheStatus() {
    renameUntilFirstPodIsFilling();
    env.user().wipeStatus();
    cluster.advance(MINUTE);
    cluster.deletePod("demo-0-0").advance(MINUTE.multipliedBy(3));
    assertThat(file("demo-0-0")).isEqualTo("old");
    assertThat(cluster.client().missing()).isZero();
  }

  @Test
  void absentPodKeepsItsFileIfTheConfigMapIsDeleted() {
    renameUntilFirstPodIsFilling();
    kubernetes.setSchedulable("demo-0-0", false);
    cluster.deletePod("demo-0-0").advance(MINUTE);
    env.user().delete("ConfigMap", "demo-0-config");
    cluster.advance(MINUTE);
    kubernetes.setSchedulable("demo-0-0", true);
    cluster.advance(MINUTE.multipliedBy(3));
    assertThat(file("demo-0-0")).isEqualTo("old");
  }

  @Test
  void partlyFilledPodThatIsRecreatedDoesNotMakeUpTheMinimum() {
    cluster.spec().size(3).pvcs(true);
    cluster.start().writeRecords(100);
    env.aerospike().mesh().setMigrationRate(SLOW);
    cluster.edit(spec -> spec.storageEngine(NEW_FILE));
    cluster.await(() -> env.user().pods().stream().anyMatch(pod -> pod.terminating()));
    cluster.stopOperator().advance(MINUTE.multipliedBy(2));
    cluster.failNode("demo-0-0").advance(MINUTE);
    cluster.deletePod("demo-0-2").advance(MINUTE.multipliedBy(2));
    assertThat(server("demo-0-1").filter(PendingStorageEditTest::serves)).isEmpty();
  }

  @Test
  void repairedPendingPodKeepsTheFileThatHasTheLastCopies() {
    cluster.spec().size(3).pvcs(true);
    cluster.start().writeRecords(100);
    env.aerospike().mesh().setMigrationRate(SLOW);
    kubernetes.setSchedulable("demo-0-0", false);
    cluster.deletePod("demo-0-0").advance(MINUTE);
    cluster.edit(spec -> spec.storageEngine(NEW_FILE)).advance(MINUTE);

    env.user().delete(Kinds.PVC, "data-vol-demo-0-1");
    cluster.deletePod("demo-0-1").advance(MINUTE.multipliedBy(2));
    kubernetes.setSchedulable("demo-0-0", true);
    cluster.advance(MINUTE.multipliedBy(5));

    assertThat(file("demo-0-0"))
        .as("%d records are missing: %s", cluster.client().missing(), cluster.status().problems())
        .isEqualTo("old");
  }

  @Test
  void rolloutEndsIfTheEditAlsoChangesTheServicePort() {
    deletePodDuringRenameWithNewPort();

    cluster.withTimeout(MINUTE.multipliedBy(15)).awaitReady();
  }

  @Test
  void revertEndsARolloutThatAlsoChangesTheServicePort() {
    deletePodDuringRenameWithNewPort();
    cluster.advance(MINUTE.multipliedBy(5));

    cluster.edit(spec -> spec.storageEngine(JsonObject.EMPTY).port(3000));

    cluster.withTimeout(MINUTE.multipliedBy(25)).awaitReady();
  }

  private void deletePodDuringRenameWithNewPort() {
    cluster.spec().size(3).pvcs(true);
    cluster.start().writeRecords(100);
    env.aerospike().mesh().setMigrationRate(MeshSettings.migratingIn(MINUTE).migrationRate());
    cluster.edit(spec -> spec.storageEngine(NEW_FILE).port(3100));
    cluster.await(() -> isFillingNewFile("demo-0-2")).deletePod("demo-0-0");
  }

  private void renameUntilFirstPodIsFilling() {
    cluster.spec().size(3).pvcs(true);
    cluster.start().writeRecords(100);
    env.aerospike().mesh().setMigrationRate(SLOW);
    cluster.edit(spec -> spec.storageEngine(NEW_FILE));
    cluster.await(() -> isFillingNewFile("demo-0-2")).advance(Duration.ofSeconds(20));
  }

  private boolean isFillingNewFile(String pod) {
    return file(pod).equals("new") && server(pod).filter(Server::hasMigrationsLeft).isPresent();
  }

  private static boolean serves(Server server) {
    return server.isOpen() && server.clusterView().isMember();
  }

  private String file(String pod) {
    return server(pod)
        .map(server -> server.startParameters().conf().namespaces().getFirst())
        .map(namespace -> namespace.block("storage-engine").values("file"))
        .map(files -> files.toString().contains("new.dat") ? "new" : "old")
        .orElse("none");
  }

  private Optional<Server> server(String pod) {
    return env.aerospike()
        .server(new ObjectKey(Kinds.POD, SimulationEnvironment.CLUSTER.namespace(), pod));
  }
}
