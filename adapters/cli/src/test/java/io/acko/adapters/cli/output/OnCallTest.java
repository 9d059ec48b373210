package io.acko.adapters.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.mapping.StatusMapping;
import io.acko.adapters.simulation.aerospike.conf.HostEnvironment;
import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.backup.BackupProcess;
import io.acko.adapters.simulation.backup.SimulatedBackupStore;
import io.acko.adapters.simulation.backup.SimulatedJobs;
import io.acko.adapters.simulation.engine.Seed;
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
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Copies;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * In each incident, the first five lines of the status give the cause, the risk to data and the
 * action.
 */
class OnCallTest {
  private static final String POD = "demo-0-1";
  private static final String SAFE = "(2 complete copies, only in memory";
  private static final String LAST_COPY = "1 complete copy, only in memory; do not stop demo-0-0)";
  private static final Duration A_WHILE = Duration.ofMinutes(3);

  private final Cluster cluster = new Cluster();

  @Test
  void invalidConfiguration() {
    cluster.start(2).apply(spec -> spec.enterprise(true));

    assertThat(cluster.head())
        .contains("Degraded", "breaker open", "xdr", SAFE, "correct the spec");
  }

  @Test
  void serverRejectsTheConfiguration() {
    cluster.start(2);
    cluster
        .env
        .aerospike()
        .setHosts(
            _ ->
                new HostEnvironment() {
                  @Override
                  public boolean hasDirectory(String path) {
                    return false;
                  }
                });
    cluster.apply(spec -> spec.protoFdMax(20_000));

    assertThat(cluster.head()).contains("directory", SAFE, "correct spec.aerospikeConfig");
  }

  @Test
  void wrongImage() {
    cluster
        .start(2)
        .apply(spec -> spec.image(StoredObject.EMPTY_REGISTRY + "aerospike:ce-8.1.1.1"));

    assertThat(cluster.head()).contains("cannot pull image", SAFE, "check the image name");
  }

  @Test
  void fullNamespace() {
    cluster.start(2);
    assertThat(
            cluster
                .env
                .aerospike()
                .through(cluster.pod(), "test")
                .orElseThrow()
                .write("key", "value", cluster.env.engine().now().toEpochMilli()))
        .isInstanceOf(DataPath.Write.Acked.class);
    cluster.env.aerospike().mesh().setRecordBytes(760L << 20);
    cluster.run();

    assertThat(cluster.head())
        .contains(
            "Failed", "stop-writes-used-pct", "writes are rejected; 2 complete copies", "data-size")
        .doesNotContain("Completed");
  }

  @Test
  @Tag("full")
  void canaryWaits() {
    cluster
        .start(2)
        .apply(
            spec ->
                overlay(
                    spec.pullSecret("new"),
                    "lifecycle",
                    JsonObject.build().put("canary", true).build()));

    assertThat(cluster.head()).contains("canary pauses", SAFE, "kubectl annotate");
    assertThat(cluster.text()).contains("1 of 2 pods done");
  }

  @Test
  @Tag("full")
  void unschedulablePod() {
    cluster.start(2);
    cluster.env.kubernetes().setNodes(List.of());
    cluster.apply(spec -> spec.preflight(false).pullSecret("new"));

    assertThat(cluster.head())
        .contains("Failed", "Unschedulable", LAST_COPY, "provide a Kubernetes node")
        .containsOnlyOnce("revert");
  }

  @Test
  @Tag("full")
  void deadMachineLeavesOneCopyUntilMigrationsEnd() {
    cluster.env.user().spec().pvcs(true);
    cluster.start(3);
    cluster.env.aerospike().kill(cluster.pod());
    cluster.env.kubernetes().failNodeOf(cluster.pod(), Duration.ofHours(1));
    cluster
        .env
        .engine()
        .runUntil(
            () ->
                cluster.status().copies().get("test") instanceof Copies.Counted copies
                    && copies.complete() == 1,
            A_WHILE);
    assertThat(cluster.head())
        .contains("Degraded", "1 complete copy, on PVCs; do not stop demo-0-");

    cluster.run();
    assertThat(cluster.head())
        .contains(
            "Degraded",
            "Kubernetes node host-",
            "(2 complete copies, on PVCs)",
            "restore the node");
  }

  @Test
  @Tag("full")
  void readyPodThatLeftAndDoesNotRespondMayHaveWrites() {
    cluster.start(3);
    cluster.env.aerospike().kill(cluster.pod());
    cluster.env.kubernetes().failNodeOf(cluster.pod(), Duration.ofHours(1));
    cluster
        .env
        .engine()
        .runUntil(
            () ->
                cluster.status().copies().get("test") instanceof Copies.Counted copies
                    && copies.complete() == 1,
            A_WHILE);
    assertThat(cluster.head()).contains("do not stop demo-0-0, demo-0-1, demo-0-2");

    cluster
        .env
        .engine()
        .runUntil(() -> cluster.status().copies().get("test") instanceof Copies.Unknown, A_WHILE);
    assertThat(cluster.head()).contains(POD + " may be running outside the cluster");
  }

  @Test
  void crashedPod() {
    cluster.start(2).crash();

    assertThat(cluster.head())
        .contains(
            "Failed", "exit code 1", LAST_COPY, "kubectl logs demo-0-1 -n default --previous");
  }

  @Test
  @Tag("full")
  void networkCut() {
    cluster.start(3);
    cluster
        .env
        .aerospike()
        .mesh()
        .cutOff(
            cluster.env.aerospike().server(cluster.pod()).orElseThrow(),
            cluster.env.engine().now().plus(A_WHILE).plusSeconds(10).toEpochMilli());
    cluster.run();

    assertThat(cluster.head())
        .contains(
            POD + " is not in one Aerospike cluster",
            "the cluster is split; do not stop any pod",
            "check the network");

    cluster
        .env
        .engine()
        .runUntil(() -> cluster.status().problem(Category.MEMBER).isEmpty(), A_WHILE);
    assertThat(cluster.head()).contains("unmerged writes; do not stop any pod");
  }

  @ParameterizedTest
  @CsvSource({
    "STORE_UNAVAILABLE, check the endpoint",
    "STORE_CREDENTIALS_MISSING, set credentialsSecretName"
  })
  @Tag("full")
  void backupFails(FailureReason reason, String action) {
    SimulationEnvironment env = cluster.start(2).env;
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
    env.engine().run(Duration.ofMinutes(15));

    assertThat(cluster.head()).contains(reason.text(), SAFE, "no completed backup", action);
  }

  @Test
  void healthyClusterShowsItsCopiesAndItsSeed() {
    cluster.env.user().spec().port(3100).replicationFactor(3);

    assertThat(cluster.start(3).head()).contains("Healthy", "3 complete copies");
    assertThat(cluster.text()).contains("demo.default.svc:3100");
  }

  @Test
  @Tag("full")
  void listsTheWorstClusterFirst() {
    JsonObject healthy = cluster.start(2).resource("a-healthy");
    JsonObject rejected = cluster.apply(spec -> spec.enterprise(true)).resource("b-rejected");
    Cluster persistent = new Cluster();
    persistent.env.user().spec().pvcs(true);
    JsonObject lastOnPvc = persistent.start(2).crash().resource("c-pvc");
    JsonObject lastInMemory = cluster.crash().resource("d-memory");
    StringWriter out = new StringWriter();

    new ClusterListPrinter(List.of(healthy, rejected, lastOnPvc, lastInMemory))
        .print(new TextWriter(new PrintWriter(out), 100));

    assertThat(out.toString())
        .containsSubsequence("d-memory", "ContainerCrashed", "c-pvc", "b-rejected", "a-healthy");
  }

  private static SpecBuilder overlay(SpecBuilder spec, String field, JsonObject value) {
    return spec.override(spec.build().with(field, value));
  }

  private static final class Cluster {
    final SimulationEnvironment env =
        new SimulationEnvironment(new Seed(7), 1, MeshSettings.loaded());

    Cluster start(int size) {
      env.operator().start();
      return apply(spec -> spec.size(size));
    }

    Cluster apply(UnaryOperator<SpecBuilder> edit) {
      var _ = edit.apply(env.user().spec());
      env.user().applySpec();
      run();
      return this;
    }

    Cluster crash() {
      env.kubernetes().setStartupCheck(_ -> Optional.of(ContainerExit.ERROR));
      env.kubernetes().crash(pod());
      run();
      return this;
    }

    void run() {
      env.engine().run(A_WHILE);
    }

    ObjectKey pod() {
      return new ObjectKey(Kinds.POD, "default", POD);
    }

    ClusterStatus status() {
      return env.user().cluster().orElseThrow().clusterStatus();
    }

    JsonObject resource(String name) {
      return env.user()
          .cluster()
          .orElseThrow()
          .body()
          .overlaidBy(JsonObject.of("metadata", JsonObject.of("name", name)))
          .with("status", StatusMapping.write(status()));
    }

    String text() {
      ClusterReport report =
          new ClusterReport(
              resource("demo"),
              new Reading.Known<>(List.of()),
              new Reading.Known<>(List.of()),
              new Reading.Known<>(Map.of()),
              Map.of());
      StringWriter out = new StringWriter();
      new StatusPrinter(report, env.engine().now(), /* wide= */ false)
          .print(new TextWriter(new PrintWriter(out), 100));
      return out.toString();
    }

    String head() {
      return text().lines().limit(5).map(String::strip).collect(Collectors.joining(" "));
    }
  }
}
