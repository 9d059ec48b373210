package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.ScratchNamespace;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.bootstrap.CliRunner;
import io.acko.bootstrap.Wiring;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Migrates a cluster from ACKO with the commands that a user runs. */
@WithControlPlane(exclusive = true)
class AckoMigrationTest {
  private static final String ACKO = "acko ";
  private static final String PEER = "aerospike-ce-kubernetes-operator-controller-manager";
  private static final String COMMANDS =
      """
      kubectl get asc demo -n db -o yaml > demo.yaml
      acko validate -f demo.yaml
      acko plan -n db -f demo.yaml --no-simulation
      kubectl delete deployment %1$s-controller-manager -n aerospike-operator --cascade=foreground
      kubectl delete mutatingwebhookconfiguration %1$s-mutating-webhook-configuration
      kubectl delete validatingwebhookconfiguration %1$s-validating-webhook-configuration
      acko crds | kubectl apply --server-side --force-conflicts -f -
      helm install acko ./chart
      kubectl wait asc/demo -n db --for=condition=Ready --timeout=5m
      acko status demo -n db
      kubectl patch asc demo -n db --type=merge -p {"spec":{"lifecycle":{"deletionProtection":true}}}
      """
          .formatted("aerospike-ce-kubernetes-operator");
  private static final long LONGEST_MINUTES = 6;

  @TempDir private Path folder = Path.of("");

  @Test
  void migrationRestartsNoPod(ControlPlane controlPlane) throws IOException, InterruptedException {
    Optional<Path> kubectl = controlPlane.kubectl();
    assumeThat(kubectl).as("kubectl").isPresent();
    try (OperatorFixture rig = new OperatorFixture(controlPlane);
        ScratchNamespace peers = ScratchNamespace.create(rig.client, "peers");
        PodWatch pods = new PodWatch(rig)) {
      rig.stopOperator();
      AckoCluster.of("demo", 2).create(rig, 15_000);
      deploy(rig, peers.name());
      SortedMap<String, String> before = ObjectUids.of(rig, rig.namespace.name());
      pods.reset();

      HelmRelease release = new HelmRelease(rig, folder);
      CommandRunner typist =
          new CommandRunner(rig, release, peers.name(), kubectl.orElseThrow(), folder);
      List<String> reported = new ArrayList<>();
      try (release) {
        registerWebhooks(rig, peers.name());
        for (String line : COMMANDS.lines().toList()) {
          reported.add(typist.type(line));
        }
        rig.awaitStatus("demo", "completion of the change", r -> r.isConverged("demo"));
      } finally {
        cleanUp(rig);
      }

      assertThat(String.join("\n", reported))
          .contains("1 object: 0 errors, 0 warnings")
          .contains("unchanged  demo-0-0 demo-0-1")
          .contains("namespace test: conflict-resolution-policy last-update-time")
          .contains("condition met", "/demo patched")
          .contains("/demo  Healthy  2/2");
      assertThat(pods.recreations().values()).containsOnly(0);
      assertThat(ObjectUids.of(rig, rig.namespace.name())).containsAllEntriesOf(before);
      assertThat(rig.condition("demo", "RevisionPending")).startsWith("True");
    }
  }

  /**
   * Registers ACKO's webhooks under their kustomize names. They block every change until deleted.
   */
  private static void registerWebhooks(OperatorFixture rig, String space) {
    String printed =
        Wiring.run("webhook", "--lease-namespace", space, "--namespace", rig.namespace.name());
    rig.client
        .resourceList(printed.replaceAll("-(mutating|validating)\n", "-$1-webhook-configuration\n"))
        .create();
  }

  /** A webhook without a backend would break other tests. */
  private static void cleanUp(OperatorFixture rig) {
    String name = "aerospike-ce-kubernetes-operator-";
    var admission = rig.client.admissionRegistration().v1();
    admission
        .mutatingWebhookConfigurations()
        .withName(name + "mutating-webhook-configuration")
        .delete();
    admission
        .validatingWebhookConfigurations()
        .withName(name + "validating-webhook-configuration")
        .delete();
    // Removes kubectl's field ownership, which would make the next apply conflict.
    CustomResourceDefinitions.all()
        .forEach(one -> rig.client.resource(one.parsed()).forceConflicts().serverSideApply());
    var demo = rig.clusters().inNamespace(rig.namespace.name()).withName("demo");
    String lifted = "{\"spec\": {\"lifecycle\": null}}";
    await("removal of deletion protection")
        .atMost(OperatorFixture.TIMEOUT)
        .ignoreExceptions()
        .until(() -> demo.patch(PatchContext.of(PatchType.JSON_MERGE), lifted) != null);
  }

  private static void deploy(OperatorFixture rig, String space) {
    rig.client
        .resource(
            new DeploymentBuilder()
                .withNewMetadata()
                .withName(PEER)
                .withNamespace(space)
                .endMetadata()
                .withNewSpec()
                .withReplicas(1)
                .withNewSelector()
                .addToMatchLabels("control-plane", "controller-manager")
                .endSelector()
                .withNewTemplate()
                .withNewMetadata()
                .addToLabels("control-plane", "controller-manager")
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("manager")
                .withImage("manager:1")
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build())
        .create();
  }

  /** Runs commands in a real shell, or in this process for {@code acko} and {@code helm}. */
  private record CommandRunner(
      OperatorFixture rig, HelmRelease release, String peers, Path kubectl, Path folder) {

    String type(String line) throws IOException, InterruptedException {
      String own = localized(line);
      if (own.startsWith("helm ")) {
        release.install("crds: {install: false}");
        await("a status written by this operator")
            .atMost(OperatorFixture.TIMEOUT)
            .until(() -> !rig.condition("demo", "CircuitBreakerOpen").isEmpty());
        return "";
      }
      String[] piped = own.split(" \\| ", -1);
      String first = piped[0].startsWith(ACKO) ? acko(piped[0]) : kubectl(piped[0], "");
      return piped.length == 1 ? first : kubectl(piped[1], first);
    }

    private String localized(String line) {
      return line.replace("-n db", "-n " + rig.namespace.name())
          .replace("aerospike-operator ", peers + " ")
          .replace("demo.yaml", folder.resolve("demo.yaml").toString());
    }

    private String acko(String line) {
      String credentials = " --kubeconfig " + rig.controlPlane.kubeconfig();
      boolean asks = Stream.of("plan", "status").anyMatch(line::contains);
      String words = line.substring(ACKO.length()) + (asks ? credentials : "");
      CliRunner.Result result = new CliRunner().at(Instant::now).run(words.split(" ", -1));
      assertThat(result.code()).as("%s: %s%s", line, result.out(), result.err()).isZero();
      return result.out();
    }

    private String kubectl(String line, String input) throws IOException, InterruptedException {
      assertThat(line).startsWith("kubectl ");
      String[] parts = line.split(" > ", -1);
      List<String> words = new ArrayList<>(List.of(parts[0].split(" ", -1)));
      words.set(0, kubectl.toString());
      ProcessBuilder builder = new ProcessBuilder(words).redirectErrorStream(true);
      builder.environment().put("KUBECONFIG", rig.controlPlane.kubeconfig().toString());
      Path out = parts.length > 1 ? Path.of(parts[1]) : folder.resolve("reported");
      Process process = builder.redirectOutput(out.toFile()).start();
      try (var stdin = process.getOutputStream()) {
        stdin.write(input.getBytes(StandardCharsets.UTF_8));
      }
      assertThat(process.waitFor(LONGEST_MINUTES, TimeUnit.MINUTES)).isTrue();
      String reported = Files.readString(out);
      assertThat(process.exitValue()).as("%s: %s", line, reported).isZero();
      return reported;
    }
  }
}
