package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.aerospike.ServerBehaviour;
import io.acko.adapters.testkit.controlplane.AuditEntry;
import io.acko.adapters.testkit.controlplane.AuditLog;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.bootstrap.config.Setting;
import io.acko.domain.ExternalTestFiles;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the creation of a cluster. */
@WithControlPlane(exclusive = true)
class ClusterCreationTest {
  private static final int WRITES_TO_CREATE = 15;

  @Test
  @Tag("B074")
  @Tag("F146")
  void becomesReadyWithFewWritesAndIdlesWithoutAny(ControlPlane controlPlane)
      throws IOException, InterruptedException {
    try (OperatorFixture rig =
        OperatorFixture.withDefaultDelays(controlPlane, _ -> new ServerBehaviour.Normal())) {
      rig.awaitLeader();
      AuditLog.Mark begin = controlPlane.auditLog().mark();
      rig.apply(Path.of("samples/memory-3.yaml"));
      rig.awaitPhase("memory-3", "Completed");
      assertThat(rig.status("memory-3", "health")).isEqualTo("3/3");
      assertThat(rig.condition("memory-3", "Ready")).isEqualTo("True/AllPodsReady");
      matchesAckoLayout(rig);
      kubectlShowsAndWaits(controlPlane, rig);

      List<AuditEntry> writes = rig.writes(begin);
      assertThat(writes).describedAs("%s", writes).hasSizeLessThanOrEqualTo(WRITES_TO_CREATE);
      assertThat(rig.requests(begin))
          .filteredOn(AuditEntry::dryRun)
          .describedAs(
              "one dry run per object before the first write, of a pod, and of a closed PDB")
          .extracting(AuditEntry::resource)
          .containsExactlyInAnyOrder(
              "services",
              "configmaps",
              "networkpolicies",
              "networkpolicies",
              "statefulsets",
              "pods",
              "poddisruptionbudgets",
              "poddisruptionbudgets");
      assertThat(rig.requests(begin))
          .describedAs(
              "for the defaults of the new cluster, and for the zones unless that list is cached")
          .filteredOn(entry -> entry.verb().equals("list") && entry.resource().equals("nodes"))
          .hasSizeBetween(1, 2);
      assertThat(rig.requests(begin).stream().dropWhile(entry -> !entry.dryRun()))
          .filteredOn(entry -> !entry.isWrite() && !entry.dryRun())
          .describedAs("reads after API discovery and the informers' initial lists")
          .filteredOn(entry -> !entry.verb().equals("watch") && !explainsPendingPod(entry))
          .filteredOn(entry -> !looksForCiliumCrd(entry) && !looksForOtherPolicies(entry))
          // For the zones of the pods, and for a second PDB, which is repeated after 30 seconds.
          .extracting(entry -> entry.verb() + " " + entry.resource())
          .isSubsetOf("list nodes", "list poddisruptionbudgets");

      AuditLog.Mark quiet = controlPlane.auditLog().mark();
      IdleAssertions.advance(rig, 10);
      assertThat(rig.writes(quiet)).isEmpty();
      assertThat(rig.requests(quiet)).noneMatch(ClusterCreationTest::explainsPendingPod);
    }
  }

  /** The operator sends these reads if a reconcile happens to run before a pod has started. */
  private static boolean explainsPendingPod(AuditEntry entry) {
    return (entry.verb().equals("list") && entry.resource().equals("events"))
        || (entry.verb().equals("get")
            && (entry.resource().equals("pods") || entry.resource().equals("nodes")));
  }

  /** While this optional CRD is missing, the operator asks for it every 20 seconds of real time. */
  private static boolean looksForCiliumCrd(AuditEntry entry) {
    return entry.verb().equals("list")
        && entry.resource().equals("ciliumnetworkpolicies")
        && entry.responseCode() == HttpURLConnection.HTTP_NOT_FOUND;
  }

  /** The first list precedes the dry runs. It is repeated only if the creation takes 30 seconds. */
  private static boolean looksForOtherPolicies(AuditEntry entry) {
    return entry.verb().equals("list") && entry.resource().equals("networkpolicies");
  }

  private static void matchesAckoLayout(OperatorFixture rig) {
    String space = rig.namespace.name();
    StatefulSet set =
        rig.client.apps().statefulSets().inNamespace(space).withName("memory-3-0").get();
    assertThat(set.getSpec().getUpdateStrategy().getType()).isEqualTo("OnDelete");
    assertThat(set.getSpec().getServiceName()).isEqualTo("memory-3");
    assertThat(set.getMetadata().getLabels())
        .containsEntry("app.kubernetes.io/name", "aerospike-cluster")
        .containsEntry("app.kubernetes.io/instance", "memory-3")
        .containsEntry("app.kubernetes.io/managed-by", "aerospike-ce-kubernetes-operator");
    assertThat(rig.client.services().inNamespace(space).withName("memory-3").get()).isNotNull();
    assertThat(
            rig.client
                .configMaps()
                .inNamespace(space)
                .withName("memory-3-0-config")
                .get()
                .getData())
        .containsOnlyKeys("aerospike.conf", "config-hash", "kubernetes-namespace");
    assertThat(
            rig.client
                .policy()
                .v1()
                .podDisruptionBudget()
                .inNamespace(space)
                .withName("memory-3-pdb")
                .get())
        .isNotNull();
    assertThat(rig.cluster("memory-3").getMetadata().getFinalizers())
        .as("deletion needs no cleanup")
        .isEmpty();
  }

  private static void kubectlShowsAndWaits(ControlPlane controlPlane, OperatorFixture rig)
      throws IOException, InterruptedException {
    Assumptions.assumeTrue(controlPlane.kubectl().isPresent());
    String shown = kubectl(controlPlane, rig, "get", "asc", "memory-3");
    assertThat(shown).contains("READY", "STATUS", "AGE", "MESSAGE");
    assertThat(shown).contains("3/3").contains("Healthy");
    kubectl(controlPlane, rig, "wait", "--for=condition=Ready", "asc/memory-3", "--timeout=10s");
  }

  static String kubectl(ControlPlane controlPlane, OperatorFixture rig, String... words)
      throws IOException, InterruptedException {
    List<String> command =
        new java.util.ArrayList<>(
            List.of(
                controlPlane.kubectl().orElseThrow().toString(),
                "--kubeconfig",
                controlPlane.kubeconfig().toString(),
                "-n",
                rig.namespace.name()));
    command.addAll(List.of(words));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output =
        new String(
            process.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
    assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
    assertThat(process.exitValue()).describedAs(output).isZero();
    return output;
  }

  /** A restarted operator lists all objects again and has no in-memory state. */
  @Test
  void aFullResyncCostsNoWrite(ControlPlane controlPlane) throws InterruptedException {
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      rig.apply(Path.of("samples/memory-3.yaml"));
      rig.awaitPhase("memory-3", "Completed");
      IdleAssertions.assertNoWrites(rig);
      rig.stopOperator();
      AuditLog.Mark quiet = controlPlane.auditLog().mark();
      String space = rig.namespace.name();
      String port = String.valueOf(WebhookFixture.freePort());

      rig.startOperator(
          Map.of(
              Setting.KUBECONFIG,
              rig.role.kubeconfig().toString(),
              Setting.NAMESPACE,
              space,
              Setting.LEASE_NAMESPACE,
              space,
              Setting.TELEMETRY_PORT,
              port));
      await("the first reconcile").atMost(OperatorFixture.TIMEOUT).until(() -> hasMadeAPass(port));
      IdleAssertions.advance(rig, 1);

      assertThat(rig.writes(quiet)).isEmpty();
    }
  }

  private static boolean hasMadeAPass(String port) throws IOException {
    return contentOf(URI.create("http://127.0.0.1:" + port + "/metrics").toURL())
        .contains("acko_cluster_phase{");
  }

  @Test
  void createsAckoSample(ControlPlane controlPlane) {
    Optional<Path> found = ExternalTestFiles.find("samples/aerospike-cluster-3node.yaml");
    Assumptions.assumeTrue(found.isPresent(), "ACKO's samples are not available");
    Path sample = found.orElseThrow();
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      rig.client
          .resource(
              new StorageClassBuilder()
                  .withNewMetadata()
                  .withName("standard")
                  .endMetadata()
                  .withProvisioner("acko.io/simulated")
                  .build())
          .serverSideApply();
      rig.apply(sample);
      rig.awaitPhase("aerospike-3node", "Completed");
    }
  }
}
