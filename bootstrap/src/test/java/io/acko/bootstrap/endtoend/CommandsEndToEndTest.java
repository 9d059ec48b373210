package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.crd.yaml.InvalidYamlException;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.adapters.testkit.controlplane.AuditEntry;
import io.acko.adapters.testkit.controlplane.AuditLog;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.bootstrap.CliRunner;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBuilder;
import io.fabric8.kubernetes.api.model.rbac.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the CLI against a running cluster. */
@WithControlPlane
class CommandsEndToEndTest {
  private static final String NAME = "memory-3";
  private static final String READER = "planner";
  private static final Path SAMPLE = Path.of("samples/memory-3.yaml");
  private static final String GIVEN = "src/test/resources/io/acko/bootstrap/given/";

  @Test
  void planAndStatusNeedOnlyReadAccess(ControlPlane controlPlane) throws InvalidYamlException {
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      rig.apply(SAMPLE);
      rig.awaitPhase(NAME, "Completed");
      Path reader = readerOf(rig, controlPlane);
      AuditLog.Mark mark = controlPlane.auditLog().mark();

      CliRunner.Result plan = reading(rig, reader, "plan", "-f", GIVEN + "memory-3-live.yaml");
      CliRunner.Result same =
          reading(rig, reader, "plan", "-f", SAMPLE.toString(), "--no-simulation");
      CliRunner.Result status = reading(rig, reader, "status", NAME);
      CliRunner.Result json = reading(rig, reader, "status", NAME, "-o", "json");

      assertThat(plan.err()).isEmpty();
      assertThat(plan.out())
          .contains("3 pods, 3 ready; 3 of 3 Aerospike nodes responded")
          .contains("set-config:context=service;proto-fd-max=20000")
          .contains("simulated rollout")
          .contains("reconfigure  memory-3-0-0 memory-3-0-1 memory-3-0-2");
      assertThat(same.out())
          .contains("no spec changes")
          .contains("has nothing to do")
          .contains("no risk of data loss found");
      assertThat(status.out()).startsWith(rig.namespace.name() + "/memory-3  Healthy  3/3");
      assertThat(status.out()).containsPattern("aerospike version [\\d.]+, cluster size 3");
      assertThat(YamlCodec.read("json", json.out()).getFirst().object().text("status", "phase"))
          .contains("Completed");
      String node =
          rig.client
              .pods()
              .inNamespace(rig.namespace.name())
              .withName(NAME + "-0-0")
              .get()
              .getSpec()
              .getNodeName();
      assertThat(status.out()).containsPattern(NAME + "-0-0 .* " + node + " ");
      assertThat(List.of(plan, same, status, json))
          .extracting(CliRunner.Result::code)
          .containsOnly(0);
      List<AuditEntry> requests =
          controlPlane.auditLog().entriesAfter(mark).stream()
              .filter(entry -> entry.user().equals(READER))
              .toList();
      assertThat(requests).isNotEmpty().noneMatch(AuditEntry::isWrite);
      assertThat(requests)
          .as("no other kind is missing and no request is forbidden")
          .filteredOn(entry -> !entry.resource().equals("ciliumnetworkpolicies"))
          // Nodes only add the zones, and this reader may not read them.
          .filteredOn(entry -> !entry.resource().equals("nodes"))
          .extracting(AuditEntry::responseCode)
          .containsOnly(200);
    }
  }

  @Test
  void pausesResumesRestartsAndForcesReconcile(ControlPlane controlPlane) throws IOException {
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      rig.apply(SAMPLE);
      rig.awaitPhase(NAME, "Completed");

      assertOutput(runAsAdmin(rig, controlPlane, "pause", NAME), 0, "is paused");
      rig.awaitPhase(NAME, "Paused");
      assertOutput(runAsAdmin(rig, controlPlane, "pause", NAME), 0, "is already paused");
      assertOutput(runAsAdmin(rig, controlPlane, "resume", NAME), 0, "is resumed");
      rig.awaitPhase(NAME, "Completed");
      assertOutput(runAsAdmin(rig, controlPlane, "resume", NAME), 0, "is not paused");

      assertOutput(
          runAsAdmin(rig, controlPlane, "restart", NAME, "--pod", "memory-3-0-7"),
          1,
          "memory-3-0-7");
      assertThat(rig.cluster(NAME).<Object>get("spec", "operations")).isNull();
      // Otherwise the restart could end before the second request.
      rig.stopOperator();
      assertOutput(
          runAsAdmin(rig, controlPlane, "restart", NAME, "--pod", "memory-3-0-1"),
          0,
          "memory-3-0-1");
      assertThat(String.valueOf(rig.cluster(NAME).<Object>get("spec", "operations")))
          .contains("kind=PodRestart", "id=cli-", "podList=[memory-3-0-1]");
      assertOutput(
          runAsAdmin(rig, controlPlane, "restart", NAME), 1, "has an operation in progress");
      rig.startOperator();

      forces(rig, controlPlane);
    }
  }

  private static void forces(OperatorFixture rig, ControlPlane controlPlane) throws IOException {
    String good = Files.readString(SAMPLE);
    rig.applyText(good.replace("    service:\n", "    xdr: {}\n    service:\n"));
    rig.awaitPhase(NAME, "BackoffActive");
    assertOutput(runAsAdmin(rig, controlPlane, "status", NAME), 0, "breaker   OPEN");
    int before = Integer.parseInt(rig.status(NAME, "circuitBreaker", "openCount"));

    assertOutput(runAsAdmin(rig, controlPlane, "force-reconcile", NAME), 1, "failed again");

    assertThat(rig.status(NAME, "circuitBreaker", "openCount"))
        .isEqualTo(String.valueOf(before + 1));
  }

  @Test
  void reportsNotFoundAndForbiddenInOneLine(ControlPlane controlPlane) {
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      for (String command : List.of("status", "pause", "resume", "restart", "force-reconcile")) {
        CliRunner.Result result = runAsAdmin(rig, controlPlane, command, "missing");
        assertThat(result.code()).as(command).isEqualTo(1);
        assertThat(result.err()).as(command).contains(rig.namespace.name() + "/missing");
        assertThat(result.out()).as(command).isEmpty();
      }
      Path unauthorized = controlPlane.kubeconfigFor("stranger", "strangers");
      for (String command : List.of("status", "pause")) {
        CliRunner.Result result = reading(rig, unauthorized, command, "missing");
        assertThat(result.code()).as(command).isEqualTo(1);
        assertThat(result.err()).as(command).contains("forbidden").contains("stranger");
      }
      CliRunner.Result plan = reading(rig, unauthorized, "plan", "-f", SAMPLE.toString());
      assertThat(plan.code()).isEqualTo(1);
      assertThat(plan.err()).contains("cannot be read").contains("forbidden");
    }
  }

  private static void assertOutput(CliRunner.Result result, int code, String words) {
    assertThat(result.code()).as("%s", result).isEqualTo(code);
    assertThat(result.out() + result.err()).contains(words);
  }

  /** Runs a command as administrator, using {@code ACKO_KUBECONFIG}. */
  private static CliRunner.Result runAsAdmin(
      OperatorFixture rig, ControlPlane controlPlane, String... words) {
    return new CliRunner()
        .at(Instant::now)
        .with("ACKO_KUBECONFIG", controlPlane.kubeconfig().toString())
        .run(in(rig, words));
  }

  private static CliRunner.Result reading(OperatorFixture rig, Path kubeconfig, String... words) {
    String[] all = Arrays.copyOf(in(rig, words), words.length + 4);
    all[words.length + 2] = "--kubeconfig";
    all[words.length + 3] = kubeconfig.toString();
    return new CliRunner().at(Instant::now).run(all);
  }

  private static String[] in(OperatorFixture rig, String... words) {
    String[] all = Arrays.copyOf(words, words.length + 2);
    all[words.length] = "-n";
    all[words.length + 1] = rig.namespace.name();
    return all;
  }

  /** Returns a kubeconfig that may only read the objects that a reconcile reads. */
  private static Path readerOf(OperatorFixture rig, ControlPlane controlPlane) {
    rig.client
        .resource(
            new RoleBuilder()
                .withNewMetadata()
                .withName("planners")
                .withNamespace(rig.namespace.name())
                .endMetadata()
                .addNewRule()
                .withApiGroups("acko.io", "", "apps", "policy", "networking.k8s.io", "cilium.io")
                .withResources(
                    "aerospikeclusters",
                    "aerospikebackups",
                    "aerospikerestores",
                    "aerospikebackupschedules",
                    "services",
                    "configmaps",
                    "persistentvolumeclaims",
                    "pods",
                    "events",
                    "statefulsets",
                    "poddisruptionbudgets",
                    "networkpolicies",
                    "ciliumnetworkpolicies")
                .withVerbs("get", "list")
                .endRule()
                .build())
        .create();
    rig.client
        .resource(
            new RoleBindingBuilder()
                .withNewMetadata()
                .withName("planners")
                .withNamespace(rig.namespace.name())
                .endMetadata()
                .withNewRoleRef("rbac.authorization.k8s.io", "Role", "planners")
                .withSubjects(new Subject("rbac.authorization.k8s.io", "Group", "planners", null))
                .build())
        .create();
    Path reader = controlPlane.kubeconfigFor(READER, "planners");
    // The authorizer picks up a new binding asynchronously.
    await()
        .atMost(OperatorFixture.TIMEOUT)
        .until(() -> reading(rig, reader, "status", NAME).code() == 0);
    return reader;
  }
}
