package io.acko.adapters.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.mapping.StatusMapping;
import io.acko.adapters.simulation.aerospike.conf.HostEnvironment;
import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.backup.BackupProcess;
import io.acko.adapters.simulation.backup.SimulatedBackupStore;
import io.acko.adapters.simulation.backup.SimulatedJobs;
import io.acko.adapters.simulation.kubernetes.ContainerExit;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.adapters.simulation.scenario.SpecBuilder;
import io.acko.adapters.ui.text.TextWriter;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.status.Category;
import io.acko.domain.status.Copies;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * In each incident, the first five lines of the status give the cause, the risk to data and the
 * action.
 */
@SimulationTest
class OnCallTest {
  private static final String POD = "demo-0-1";
  private static final ObjectKey POD_KEY = new ObjectKey(Kinds.POD, "default", POD);
  private static final String SAFE = "(2 complete copies, only in memory";
  private static final String LAST_COPY = "1 complete copy, only in memory; do not stop demo-0-0)";
  private static final Duration A_WHILE = Duration.ofMinutes(3);

  private final WhiteBoxCluster cluster = newCluster();

  @Test
  void invalidConfiguration() {
    create(2);
    apply(spec -> spec.enterprise(true));

    assertThat(head())
        .contains(
            "Degraded", "breaker open", "xdr", SAFE, "correct spec.aerospikeConfig.xdr: remove it");
  }

  @Test
  void serverRejectsTheConfiguration() {
    create(2);
    cluster
        .env()
        .aerospike()
        .setHosts(
            _ ->
                new HostEnvironment() {
                  @Override
                  public boolean hasDirectory(String path) {
                    return false;
                  }
                });
    apply(spec -> spec.protoFdMax(20_000));

    assertThat(head()).contains("directory", SAFE, "proto-fd-max is 20000", "set it back to 15000");
    assertThat(text()).contains("set spec.aerospikeConfig.service.proto-fd-max back to");
  }

  @Test
  void wrongImage() {
    create(2);
    apply(spec -> spec.image(StoredObject.EMPTY_REGISTRY + "aerospike:ce-8.1.1.1"));

    assertThat(head()).contains("cannot pull image", SAFE, "check the image name");
  }

  @Test
  void fullNamespace() {
    create(2);
    assertThat(
            cluster
                .env()
                .aerospike()
                .through(POD_KEY, "test")
                .orElseThrow()
                .write("key", "value", cluster.env().engine().now().toEpochMilli()))
        .isInstanceOf(DataPath.Write.Acked.class);
    cluster.env().aerospike().mesh().setRecordBytes(760L << 20);
    cluster.advance(A_WHILE);

    assertThat(head())
        .contains(
            "Failed", "stop-writes-used-pct", "writes are rejected; 2 complete copies", "data-size")
        .doesNotContain("Completed");
  }

  @Test
  @Tag("full")
  void canaryWaits() {
    create(2);
    apply(
        spec ->
            overlay(
                spec.pullSecret("new"),
                "lifecycle",
                JsonObject.build().put("canary", true).build()));

    assertThat(head()).contains("canary pauses", SAFE, "kubectl annotate");
    assertThat(text()).contains("1 of 2 pods done");
  }

  @Test
  @Tag("full")
  void unschedulablePod() {
    create(2);
    cluster.env().kubernetes().setNodes(List.of());
    apply(spec -> spec.preflight(false).pullSecret("new"));

    assertThat(head())
        .contains("Failed", "Unschedulable", LAST_COPY, "provide a Kubernetes node")
        .containsOnlyOnce("revert");
  }

  @Test
  @Tag("full")
  void deadMachineLeavesOneCopyUntilMigrationsEnd() {
    cluster.spec().pvcs(true);
    create(3);
    cluster.failNode(POD);
    cluster.await(
        () ->
            cluster.status().copies().get("test") instanceof Copies.Counted copies
                && copies.complete() == 1);
    assertThat(head()).contains("Degraded", "1 complete copy, on PVCs; do not stop demo-0-");

    cluster.advance(A_WHILE);
    assertThat(head())
        .contains(
            "Degraded",
            "Kubernetes node host-",
            "(2 complete copies, on PVCs)",
            "restore the node");
  }

  @Test
  @Tag("full")
  void readyPodThatLeftAndDoesNotRespondMayHaveWrites() {
    create(3);
    cluster.failNode(POD);
    cluster.await(
        () ->
            cluster.status().copies().get("test") instanceof Copies.Counted copies
                && copies.complete() == 1);
    assertThat(head()).contains("do not stop demo-0-0, demo-0-1, demo-0-2");

    cluster.await(() -> cluster.status().copies().get("test") instanceof Copies.Unknown);
    assertThat(head()).contains(POD + " may be running outside the cluster");
  }

  @Test
  void crashedPod() {
    create(2);
    crashLoop(cluster);

    assertThat(head())
        .contains(
            "Failed", "exit code 1", LAST_COPY, "kubectl logs demo-0-1 -n default --previous");
  }

  @Test
  @Tag("full")
  void networkCut() {
    create(3);
    cluster.isolatePod(POD, A_WHILE.plusSeconds(10));
    cluster.advance(A_WHILE);

    assertThat(head())
        .contains(
            POD + " is not in one Aerospike cluster",
            "the cluster is split; do not stop any pod",
            "check the network");

    cluster.await(() -> cluster.status().problem(Category.MEMBER).isEmpty());
    assertThat(head()).contains("unmerged writes; do not stop any pod");
  }

  @ParameterizedTest
  @CsvSource({
    "STORE_UNAVAILABLE, check the endpoint",
    "STORE_CREDENTIALS_MISSING, set credentialsSecretName"
  })
  @Tag("full")
  void backupFails(FailureReason reason, String action) {
    cluster.withBackups();
    create(2);
    SimulationEnvironment env = cluster.env();
    SimulatedBackupStore store = new SimulatedBackupStore();
    store.setOutage(Optional.of(reason));
    var _ =
        new SimulatedJobs(
            env.engine(), env.kubernetes().store(), env.aerospike(), store, List.of());
    var _ =
        new BackupProcess(env.engine(), env.kubernetes(), env.aerospike(), jobs -> jobs, _ -> {});
    ObjectKey key = new ObjectKey(BackupKind.BACKUP.kind(), "default", "nightly");
    JsonObject spec =
        JsonObject.of("clusterName", "demo")
            .with("destination", JsonObject.of("s3", JsonObject.of("bucket", "backups")));
    var _ = env.kubernetes().store().create(StoreWriter.USER, key, key.with(spec));
    cluster.advance(Duration.ofMinutes(15));

    assertThat(head()).contains(reason.text(), SAFE, "no completed backup", action);
  }

  @Test
  void healthyClusterShowsItsCopiesAndItsSeed() {
    cluster.spec().port(3100).replicationFactor(3);
    create(3);

    assertThat(head()).contains("Healthy", "3 complete copies");
    assertThat(text()).contains("demo.default.svc:3100");
  }

  @Test
  @Tag("full")
  void listsTheWorstClusterFirst() {
    create(2);
    JsonObject healthy = resource(cluster, "a-healthy");
    apply(spec -> spec.enterprise(true));
    JsonObject rejected = resource(cluster, "b-rejected");
    crashLoop(cluster);
    JsonObject lastInMemory = resource(cluster, "d-memory");
    WhiteBoxCluster persistent = newCluster();
    persistent.spec().pvcs(true).size(2);
    persistent.run(
        _ -> {
          persistent.create().advance(A_WHILE);
          crashLoop(persistent);
        });
    JsonObject lastOnPvc = resource(persistent, "c-pvc");
    StringWriter out = new StringWriter();

    new ClusterListPrinter(List.of(healthy, rejected, lastOnPvc, lastInMemory))
        .print(new TextWriter(new PrintWriter(out), 100));

    assertThat(out.toString())
        .containsSubsequence("d-memory", "ContainerCrashed", "c-pvc", "b-rejected", "a-healthy");
  }

  private static SpecBuilder overlay(SpecBuilder spec, String field, JsonObject value) {
    return spec.override(spec.build().with(field, value));
  }

  private static WhiteBoxCluster newCluster() {
    WhiteBoxCluster cluster = new WhiteBoxCluster(7, MeshSettings.loaded());
    cluster.withTimeout(A_WHILE);
    return cluster;
  }

  private void create(int size) {
    cluster.spec().size(size);
    cluster.create().advance(A_WHILE);
  }

  private void apply(Consumer<SpecBuilder> change) {
    cluster.edit(change).advance(A_WHILE);
  }

  private static void crashLoop(WhiteBoxCluster cluster) {
    cluster.env().kubernetes().setStartupCheck(_ -> Optional.of(ContainerExit.ERROR));
    cluster.crashPod(POD).advance(A_WHILE);
  }

  private static JsonObject resource(WhiteBoxCluster cluster, String name) {
    return cluster
        .env()
        .user()
        .cluster()
        .orElseThrow()
        .body()
        .overlaidBy(JsonObject.of("metadata", JsonObject.of("name", name)))
        .with("status", StatusMapping.write(cluster.status()));
  }

  private String text() {
    ClusterReport report =
        new ClusterReport(
            resource(cluster, "demo"),
            new Reading.Known<>(List.of()),
            new Reading.Known<>(List.of()),
            new Reading.Known<>(Map.of()),
            Map.of());
    StringWriter out = new StringWriter();
    new StatusPrinter(report, cluster.env().engine().now(), /* wide= */ false)
        .print(new TextWriter(new PrintWriter(out), 100));
    return out.toString();
  }

  private String head() {
    return text().lines().limit(5).map(String::strip).collect(Collectors.joining(" "));
  }
}
