package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.testkit.cluster.Clusters;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.ScratchNamespace;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.bootstrap.CliRunner;
import io.acko.domain.spec.BackupKind;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests what the CLI requests and shows of backups, on an API server without an operator. */
@WithControlPlane
class BackupCommandsEndToEndTest {
  private static final Path SAMPLE = Path.of("samples/memory-3.yaml");
  private static final String ID = "20260131T020000Z-nightly-1-x7k2p";
  private static final String STORE = "{pvc: {claimName: nightly}}";

  private final ControlPlane controlPlane;
  private final KubernetesClient client;
  private final ScratchNamespace namespace;

  BackupCommandsEndToEndTest(ControlPlane controlPlane) throws IOException {
    this.controlPlane = controlPlane;
    client = controlPlane.newClient();
    OperatorFixture.installCrds(client);
    // The first list of a new CRD is answered with 429, which this client retries.
    for (BackupKind kind : BackupKind.values()) {
      client.genericKubernetesResources(BackupKind.API_VERSION, kind.kind()).list();
    }
    namespace = ScratchNamespace.create(client, "backup-cli");
    Clusters.apply(client, namespace.name(), Files.readString(SAMPLE));
  }

  @AfterEach
  void close() {
    namespace.close();
    client.close();
  }

  @Test
  void backupUsesTheSettingsOfTheOnlyOrNamedSchedule() {
    assertResult("backup memory-3", 2, "has no AerospikeBackupSchedule; name the store with --to");
    schedule("nightly");

    assertResult("backup memory-3", 0, "memory-3-20260601-120000 is created");
    assertSpec(
        "AerospikeBackup",
        "memory-3-20260601-120000",
        "destination: " + STORE,
        "job: {parallel: 4, recordsPerSecond: 9}");

    schedule("weekly");
    assertResult("backup memory-3 --name b", 2, "one of: nightly, weekly");
    assertResult("backup memory-3 --name b --schedule weekly", 0, "is created");
    assertSpec("AerospikeBackup", "b", "destination: {pvc: {claimName: weekly}}");
    assertResult("backup memory-3 --name b --schedule weekly", 1, "already exists");
    assertResult("status memory-3", 0, "weekly 0 2 * * *");
  }

  @Test
  void backupTakesAUrl() {
    String options = " --endpoint http://s3 --secret keys --timeout 1s -n " + namespace.name();
    CliRunner.Result result =
        cli()
            .at(Instant::now)
            .run(("backup memory-3 --name b --to s3://bucket/a/b/" + options).split(" "));

    assertThat(result.code()).isEqualTo(5);
    assertThat(result.out()).contains("the operator has not written a status yet");
    assertSpec(
        "AerospikeBackup",
        "b",
        "destination: {s3: {bucket: bucket, prefix: a/b, endpoint: 'http://s3', credentialsSecretName: keys}}");
  }

  @Test
  void restoreTakesABackupALocationOrASchedule() {
    schedule("nightly");
    assertResult("backup memory-3 --name b", 0, "is created");

    assertResult(
        "restore memory-3 --name a --backup b --existing-records Overwrite", 0, "is created");
    assertSpec("AerospikeRestore", "a", "backupName: b", "existingRecords: Overwrite");
    assertResult("restore memory-3 --name b --from pvc://nightly/" + ID + "/", 0, "is created");
    assertSpec(
        "AerospikeRestore", "b", "source: " + STORE, "backupId: " + ID, "existingRecords: Fail");
    assertResult("restore memory-3 --name c --schedule nightly", 0, "is created");
    assertSpec("AerospikeRestore", "c", "source: " + STORE, "job: {parallel: 4}");
  }

  @Test
  void badInputCreatesNothing() {
    assertResult("backup missing --to pvc://c", 1, "does not exist");
    assertResult("backup memory-3 --to bucket", 2, "use s3://BUCKET/PREFIX");
    assertResult("backup memory-3 --to pvc://c --secret s", 2, "only to an s3:// or azure:// URL");
    assertResult("backup memory-3 --to pvc://c --timeout soon", 2, "not a positive duration");
    assertResult("restore memory-3 --backup a --schedule b", 2, "only one of");
    assertResult("restore memory-3 --backup missing", 1, "give its location with --from");

    assertThat(acko("status memory-3").out()).doesNotContain("Pending");
  }

  @Test
  void planShowsTheLastBackupOnlyBeforeARiskyChange() throws IOException {
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      rig.apply(SAMPLE);
      rig.awaitPhase("memory-3", "Completed");
      rig.stopOperator();
      String same = Files.readString(SAMPLE);
      String smaller = same.replace("size: 3", "size: 2");

      assertThat(plan(rig, same)).doesNotContain("backup");
      assertThat(plan(rig, smaller))
          .contains("last backup  none completed", "acko backup memory-3");
      Clusters.of(client)
          .inNamespace(rig.namespace.name())
          .withName("memory-3")
          .subresource("status")
          .patch(
              PatchContext.of(PatchType.JSON_MERGE),
              """
              {"status": {"lastBackup": {"name": "b", "location": "pvc://c",
                "startTime": "2026-06-01T09:00:00Z", "completionTime": "2026-06-01T10:00:00Z"}}}
              """);
      assertThat(plan(rig, smaller)).contains("last backup  b, started 3 h ago, at pvc://c");
    }
  }

  private String plan(OperatorFixture rig, String yaml) {
    return cli()
        .withStdin(yaml)
        .run("plan", "-f", "-", "--no-simulation", "-n", rig.namespace.name())
        .out();
  }

  private void schedule(String name) {
    Clusters.apply(
        client,
        namespace.name(),
        """
        apiVersion: acko.io/v1alpha1
        kind: AerospikeBackupSchedule
        metadata: {name: %1$s}
        spec: {clusterName: memory-3, schedule: 0 2 * * *, destination: {pvc: {claimName: %1$s}}, job: {parallel: 4, recordsPerSecond: 9}}
        """
            .formatted(name));
  }

  /** Compares the fields of a spec, except for the defaults in {@code job}. */
  private void assertSpec(String kind, String name, String... fields) {
    Map<String, Object> spec =
        client
            .genericKubernetesResources("acko.io/v1alpha1", kind)
            .inNamespace(namespace.name())
            .withName(name)
            .require()
            .get("spec");
    if (spec.get("job") instanceof Map<?, ?> job) {
      job.keySet().retainAll(Set.of("parallel", "recordsPerSecond"));
    }
    Map<?, ?> expected = Serialization.unmarshal(String.join("\n", fields), Map.class);
    assertThat(spec).containsEntry("clusterName", "memory-3");
    expected.forEach((field, value) -> assertThat(spec).containsEntry(field.toString(), value));
  }

  private void assertResult(String command, int code, String text) {
    CliRunner.Result result = acko(command);
    assertThat(result.out() + result.err()).containsIgnoringWhitespaces(text);
    assertThat(result.code()).as("%s", result).isEqualTo(code);
  }

  private CliRunner.Result acko(String command) {
    return cli().run((command + " -n " + namespace.name()).split(" "));
  }

  private CliRunner cli() {
    return new CliRunner().with("ACKO_KUBECONFIG", controlPlane.kubeconfig().toString());
  }
}
