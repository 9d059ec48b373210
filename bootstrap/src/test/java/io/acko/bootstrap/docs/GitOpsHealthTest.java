package io.acko.bootstrap.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.adapters.crd.mapping.StatusMapping;
import io.acko.adapters.crd.yaml.InvalidYamlException;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.backup.BackupFixture;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.adapters.testkit.cluster.RequiredPrograms;
import io.acko.domain.Doc;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Headline;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Judges the statuses that the operator writes in the simulator with the kstatus library of Flux,
 * and with the health checks for Argo CD in its Lua interpreter.
 */
@Tag("full")
class GitOpsHealthTest {
  private static final Path CHECKS = Path.of("argocd/health-checks.yaml");
  private static final String CHECK_PREFIX = "resource.customizations.health.acko.io_";
  private static final ObjectKey CLUSTER = ObjectKey.of(SimulationEnvironment.CLUSTER);

  private static final Health IN_PROGRESS = new Health("InProgress", "Progressing");
  private static final Health HEALTHY = new Health("Current", "Healthy");
  private static final Health FAILED = new Health("Failed", "Degraded");
  private static final Health OUTAGE = new Health("InProgress", "Degraded");
  private static final Health SUSPENDED = new Health("Current", "Suspended");
  private static final Health SUSPENDED_UNFINISHED = new Health("InProgress", "Suspended");

  private final WhiteBoxCluster cluster = BackupFixture.newCluster();

  private record Health(String flux, String argoCd) {}

  @ParameterizedTest
  @EnumSource
  void onlyATemplateIsHealthyBeforeTheOperatorSeesIt(CustomResourceDefinitions definition)
      throws Exception {
    JsonObject crd = JsonConverter.fromModel(definition.parsed()).asMap().map("spec");
    JsonObject schema = crd.list("versions").maps().getFirst().map("schema").map("openAPIV3Schema");
    JsonObject created =
        Doc.of("{metadata: {generation: 1}, spec: {}}")
            .with("status", schema.map("properties").map("status").map("default"));

    assertThat(judge(crd.text("names", "kind").orElseThrow(), created))
        .isEqualTo(
            definition == CustomResourceDefinitions.TEMPLATES
                ? new Health("Current", "None")
                : IN_PROGRESS);
  }

  @Test
  void clusterIsHealthyOnceItsSpecIsApplied() throws Exception {
    cluster.spec().size(2);
    cluster.create().awaitPhase(ClusterPhase.IN_PROGRESS);
    assertHealth(CLUSTER, IN_PROGRESS);
    cluster.awaitReady();
    assertHealth(CLUSTER, HEALTHY);

    cluster.setImage("aerospike:ce-8.1.2.0");
    assertHealth(CLUSTER, IN_PROGRESS);
    cluster.awaitPhase(ClusterPhase.ROLLING_RESTART);
    assertHealth(CLUSTER, IN_PROGRESS);

    cluster.failApiWrites(422, "StatefulSet").setSize(3);
    cluster.awaitPhase(ClusterPhase.BACKOFF_ACTIVE);
    assertHealth(CLUSTER, FAILED);
  }

  @Test
  void outageIsDegradedAlsoWhilePaused() throws Exception {
    startCluster();
    cluster.pods().forEach(pod -> cluster.failNode(pod.name()));
    cluster.await(() -> Headline.of(cluster.status()).state() == Headline.State.FAILED);
    assertHealth(CLUSTER, OUTAGE);

    set("spec.paused", true, ClusterPhase.PAUSED);
    assertHealth(CLUSTER, OUTAGE);
  }

  @Test
  void pausedClusterIsDoneUnlessAPodIsDownOrAChangeWaits() throws Exception {
    startCluster();
    cluster.edit(spec -> spec.paused(true)).awaitPhase(ClusterPhase.PAUSED);
    assertHealth(CLUSTER, SUSPENDED);

    cluster.deletePod(cluster.pods().getFirst().name());
    cluster.await(() -> !cluster.isTrue(ConditionType.READY));
    assertHealth(CLUSTER, SUSPENDED_UNFINISHED);
    cluster.await(() -> cluster.isTrue(ConditionType.READY));
    assertHealth(CLUSTER, SUSPENDED);

    cluster.edit(spec -> spec.image("aerospike:ce-8.1.2.0")).awaitPhase(ClusterPhase.PAUSED);
    assertHealth(CLUSTER, SUSPENDED_UNFINISHED);
  }

  @Test
  void hibernatedClusterIsDoneUntilItShouldResume() throws Exception {
    startCluster();
    set("spec.lifecycle.hibernated", true, ClusterPhase.HIBERNATED);
    assertHealth(CLUSTER, SUSPENDED);
    set("spec.paused", true, ClusterPhase.PAUSED);
    assertHealth(CLUSTER, SUSPENDED);

    set("spec.lifecycle.hibernated", false, ClusterPhase.PAUSED);
    assertHealth(CLUSTER, SUSPENDED_UNFINISHED);
    set("spec.paused", false, ClusterPhase.SCALING_UP);
    assertHealth(CLUSTER, IN_PROGRESS);
  }

  @Test
  void backupAndRestoreAreHealthyOnceCompleted() throws Exception {
    BackupFixture backups = BackupFixture.withRecords(cluster, UnaryOperator.identity());
    assertTransferHealth(backups, backups.backup("one"));

    ObjectKey restore = backups.restoreNewest("one");
    backups.patch(restore, "{\"spec\":{\"existingRecords\":\"Overwrite\"}}");
    assertTransferHealth(backups, restore);
  }

  private void assertTransferHealth(BackupFixture backups, ObjectKey transfer) throws Exception {
    backups.store.setOutage(Optional.of(FailureReason.STORE_ACCESS_DENIED));
    backups.await(transfer, BackupPhase.FAILED);
    assertHealth(transfer, FAILED);

    backups.store.setOutage(Optional.empty());
    backups.force(transfer);
    backups.await(transfer, BackupPhase.RUNNING);
    assertHealth(transfer, IN_PROGRESS);
    backups.await(transfer, BackupPhase.COMPLETED);
    assertHealth(transfer, HEALTHY);

    // By then, the operator no longer looks for a Job to clean up.
    cluster.advance(Duration.ofMinutes(61));
    backups.patch(transfer, "{\"spec\":{\"job\":{\"serviceAccountName\":\"other\"}}}");
    assertHealth(transfer, IN_PROGRESS);
    cluster.advance(Duration.ofMinutes(1));
    assertHealth(transfer, HEALTHY);
  }

  @Test
  void scheduleIsHealthyUntilABackupFails() throws Exception {
    BackupFixture backups = BackupFixture.withRecords(cluster, UnaryOperator.identity());
    ObjectKey schedule = backups.schedule();
    backups.awaitReason(schedule, "Scheduled");
    assertHealth(schedule, HEALTHY);

    backups.patch(schedule, "{\"spec\":{\"suspend\":true}}");
    assertHealth(schedule, IN_PROGRESS);
    backups.awaitReason(schedule, "Suspended");
    assertHealth(schedule, SUSPENDED);

    backups.store.setOutage(Optional.of(FailureReason.STORE_ACCESS_DENIED));
    backups.patch(schedule, "{\"spec\":{\"suspend\":false}}");
    backups.awaitReason(schedule, "BackupFailed");
    assertHealth(schedule, FAILED);
  }

  private void startCluster() {
    cluster.spec().size(2).pvcs(true);
    cluster.start();
  }

  private void set(String field, Object value, ClusterPhase next) {
    cluster.set(field, value);
    cluster.awaitPhase(next);
  }

  private void assertHealth(ObjectKey key, Health expected) throws Exception {
    StoredObject stored = cluster.env().kubernetes().store().get(key).orElseThrow();
    JsonObject resource =
        key.equals(CLUSTER)
            ? stored.body().with("status", StatusMapping.write(stored.clusterStatus()))
            : stored.body();
    assertThat(judge(key.kind(), resource))
        .as(() -> JsonPrinter.print(resource.map("status").list("conditions")))
        .isEqualTo(expected);
  }

  private static Health judge(String kind, JsonObject resource)
      throws IOException, InterruptedException, InvalidYamlException {
    RequiredPrograms.need("run go install in src/test/go/gitops-health", "gitops-health");
    JsonObject checks = YamlCodec.read("checks", DocPages.read(CHECKS)).getFirst().object();
    String script =
        checks
            .text("data", CHECK_PREFIX + kind)
            .orElse("return {status = 'None', message = 'The kind has no check'}");
    JsonObject typed =
        resource
            .with("apiVersion", JsonValue.of("acko.io/v1alpha1"))
            .with("kind", JsonValue.of(kind));

    Process program = new ProcessBuilder("gitops-health").redirectErrorStream(true).start();
    try (OutputStream input = program.getOutputStream()) {
      input.write(
          JsonPrinter.print(JsonObject.of("script", script).with("resource", typed))
              .getBytes(UTF_8));
    }
    List<String> lines =
        new String(program.getInputStream().readAllBytes(), UTF_8).lines().toList();

    assertThat(program.waitFor()).as("%s", lines).isZero();
    assertThat(lines.get(2)).as("the message in Argo CD").isNotIn("", "nil");
    return new Health(lines.get(0), lines.get(1));
  }
}
