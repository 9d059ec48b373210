package io.acko.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.yaml.InvalidYamlException;
import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.adapters.simulation.scenario.demo.PlanSimulation;
import io.acko.application.plan.RenderedManifests;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.Manifest;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the behavior of {@code validate}, {@code render} and {@code plan}. Golden files cover their
 * wording.
 */
class OfflineCommandsTest {
  private static final String GIVEN = "src/test/resources/io/acko/bootstrap/given/";

  @Test
  void readsStandardInput() throws IOException {
    CliRunner.Result result =
        new CliRunner()
            .withStdin(Files.readString(Path.of(GIVEN + "broken.yaml")))
            .run("validate", "-f", "-");

    assertThat(result.code()).isEqualTo(1);
    assertThat(result.out()).contains("<stdin>:9  error  spec.siez");
  }

  @Test
  void productionSampleFollowsTheChecklistAndGetsNoWarning() throws IOException {
    String sample = "samples/production.yaml";

    assertThat(new CliRunner().run("validate", "--strict", "-f", sample).code()).isZero();
    assertThat(Files.readString(Path.of(sample)))
        .contains(
            "replication-factor: 2",
            "cgroup-mem-tracking: true",
            "direct-files: true",
            "deletionProtection: true");
  }

  @Test
  void strictTreatsWarningsAsErrors() {
    assertThat(new CliRunner().run("validate", "-f", GIVEN + "warned.yaml").code()).isZero();
    assertThat(new CliRunner().run("validate", "--strict", "-f", GIVEN + "warned.yaml").code())
        .isEqualTo(1);
    assertThat(new CliRunner().run("validate", "--strict", "-f", "samples/file-3.yaml").code())
        .isZero();
  }

  @Test
  void namesUnreadableFileAndExitsWithTwo(@TempDir Path folder) throws IOException {
    Path broken = Files.writeString(folder.resolve("broken"), "kind: [");
    Path other = Files.writeString(folder.resolve("other"), "kind: Pod\n");
    Path bytes = Files.write(folder.resolve("bytes"), new byte[] {(byte) 0xff, (byte) 0xfe, 0});
    for (Path file : List.of(folder, broken, other, bytes, folder.resolve("missing"))) {
      CliRunner.Result result = new CliRunner().run("validate", "-f", file.toString());
      assertThat(result.code()).as("%s", file).isEqualTo(2);
      assertThat(result.err()).hasLineCount(1).contains(file.toString());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"samples/memory-3.yaml", "samples/file-3.yaml"})
  void renderMatchesFirstReconcile(String sample) throws IOException, InvalidYamlException {
    ParsedResource given = YamlCodec.read(sample, Files.readString(Path.of(sample))).getFirst();
    PlanSimulation scenarioFile = new PlanSimulation(new ClusterKey("data", given.name()), 1);
    scenarioFile.create(given.object().map("spec"));

    ObservedCluster applied =
        scenarioFile
            .readOnlyPorts()
            .observer()
            .observe(new ClusterKey("data", given.name()))
            .found()
            .orElseThrow();
    // A rendered cluster has no UID yet.
    String rendered =
        new CliRunner()
            .with("ACKO_JOB_IMAGE", "acko:simulated")
            .run("render", "-n", "data", "-f", sample)
            .out()
            .replace(RenderedManifests.NOT_CREATED_YET.text(), applied.resource().uid().text());
    List<ParsedResource> documents = YamlCodec.read("rendered", rendered);

    assertThat(documents)
        .extracting(one -> new ObjectRef(kind(one), one.name()))
        .containsExactlyInAnyOrderElementsOf(
            applied.objects().keySet().stream()
                .filter(ref -> ref.kind() != ObjectKind.PERSISTENT_VOLUME_CLAIM)
                .toList());
    for (ParsedResource document : documents) {
      ObjectRef ref = new ObjectRef(kind(document), document.name());
      JsonObject desired = withoutOwner(document.object());
      assertThat(new Manifest(ref, desired).matches(applied.object(ref).orElseThrow()))
          .as("%s", ref)
          .isTrue();
    }
  }

  @Test
  void renderUsesTemplateFromSameFile() throws IOException {
    CliRunner.Result result = new CliRunner().withStdin(templated()).run("render", "-f", "-");

    assertThat(result.code()).as(result.err()).isZero();
    assertThat(result.out()).contains("replicas: 3").contains("aerospike:ce-8.1.1.1");
  }

  @Test
  void renderReportsMissingTemplate() throws IOException {
    String alone = templated().split("---\n", -1)[1];

    CliRunner.Result result = new CliRunner().withStdin(alone).run("render", "-f", "-");

    assertThat(result.out()).isEmpty();
    assertThat(result.err()).contains("nothing is applied yet").contains("template");
    assertThat(result.code()).isEqualTo(1);
  }

  @Test
  void planUsesTemplateFromSameFile() {
    CliRunner.Result result =
        new CliRunner().run("plan", "--simulate", "-f", "samples/templated.yaml");

    assertThat(result.code()).as(result.err()).isZero();
    assertThat(result.out()).contains("pod templated-0-2 is ready");
  }

  private static String templated() throws IOException {
    return Files.readString(Path.of(GIVEN + "templated.yaml"))
        .replace("replication-factor: 4", "replication-factor: 2");
  }

  @Test
  void planPrintsSimulatedRollout() {
    CliRunner.Result grown =
        new CliRunner()
            .run("plan", "--from", "samples/memory-3.yaml", "-f", GIVEN + "memory-3-grown.yaml");

    assertThat(grown.code()).isEqualTo(7);
    assertThat(grown.out())
        .startsWith("verdict: UNKNOWN")
        .containsSubsequence(
            "simulated rollout",
            "wrote ConfigMap/memory-3-0-config",
            "wrote StatefulSet/memory-3-0",
            "pod memory-3-0-3 is ready");
  }

  @Test
  @Tag("full")
  void simulatedRestartWarnsOfDeletedRecordsOnlyIfThePodsCannotStartEmpty() throws IOException {
    String current = fileSample();
    String small = current.replace("  size: 3", "  size: 2");

    assertThat(plan(small, small.replaceFirst("ce-[0-9.]+", "ce-8.2.0.3")))
        .contains("COULD BRING DELETED RECORDS BACK");
    assertThat(plan(current, current.replaceFirst("ce-[0-9.]+", "ce-8.2.0.3")))
        .doesNotContain("DELETED RECORDS");
    assertThat(plan(current, current.replace("  size: 3", "  size: 4")))
        .doesNotContain("DELETED RECORDS");
  }

  @Test
  @Tag("full")
  void planOmitsTheWaitOfEveryEditAndNamesOnePodInTheSingular() throws IOException {
    String two = fileSample().replace("  size: 3", "  size: 2");
    String one = two.replace("  size: 2", "  size: 1").replace("factor: 2", "factor: 1");

    assertThat(plan(two, one)).doesNotContain("GenerationNotObserved");
    assertThat(plan(one, one)).contains("1 pod, 1 ready; 1 of 1 Aerospike node responded");
  }

  @Test
  @Tag("full")
  void simulatedHibernationAndResumeComplete() throws IOException {
    String running = fileSample();
    String hibernated = Files.readString(Path.of(GIVEN + "file-3-hibernated.yaml"));

    assertThat(plan(running, hibernated)).contains("the rollout completed\n");
    assertThat(plan(hibernated, running)).contains("the rollout completed\n");
  }

  private static String fileSample() throws IOException {
    return Files.readString(Path.of("samples/file-3.yaml"));
  }

  private static String plan(String current, String desired) {
    CliRunner.Result result =
        new CliRunner()
            .withStdin(current + "\n---\n" + desired)
            .run("plan", "--simulate", "-f", "-");
    assertThat(result.code()).as(result.err()).isIn(0, 6, 7);
    return result.out();
  }

  @Test
  void planExitsWithFourIfTheOperatorWouldWait() throws IOException {
    String paused =
        Files.readString(Path.of("samples/memory-3.yaml"))
            .replace("  size: 3", "  size: 3\n  paused: true");

    CliRunner.Result result =
        new CliRunner().withStdin(paused).run("plan", "--simulate", "-o", "json", "-f", "-");

    assertThat(result.code()).isEqualTo(4);
    assertThat(result.out()).startsWith("{").contains("WouldWait", "Paused");
    assertThat(new CliRunner().withStdin(paused).run("plan", "--simulate", "-f", "-").out())
        .contains("WOULD WAIT")
        .doesNotContain("simulated rollout");
  }

  @Test
  @Tag("full")
  void planIsDeterministic() {
    String[] words = {
      "plan", "--from", "samples/memory-3.yaml", "-f", GIVEN + "memory-3-live.yaml"
    };

    assertThat(new CliRunner().run(words)).isEqualTo(new CliRunner().run(words));
  }

  @Test
  void planRejectsForbiddenUpdate() throws IOException {
    String other =
        Files.readString(Path.of("samples/memory-3.yaml"))
            .replace("cluster-name: memory-3", "cluster-name: other");

    assertThat(new CliRunner().withStdin(other).run("plan", "--simulate", "-f", "-").code())
        .isZero();
    CliRunner.Result update =
        new CliRunner().withStdin(other).run("plan", "--from", "samples/memory-3.yaml", "-f", "-");
    assertThat(update.code()).isEqualTo(1);
    assertThat(update.err()).contains("would be rejected").contains("cluster-name");
  }

  @Test
  void planDoesNotSimulateWhenKubeconfigIsBroken(@TempDir Path folder) {
    CliRunner.Result result =
        new CliRunner()
            .with("ACKO_KUBECONFIG", folder.resolve("missing").toString())
            .run("plan", "-f", "samples/file-3.yaml");

    assertThat(result.code()).isEqualTo(2);
    assertThat(result.err()).contains("ACKO_KUBECONFIG").contains("missing");
    assertThat(result.out()).isEmpty();
  }

  private static ObjectKind kind(ParsedResource document) {
    return Arrays.stream(ObjectKind.values())
        .filter(kind -> kind.kind().equals(document.kind()))
        .findFirst()
        .orElseThrow();
  }

  /** Removes the owner reference and the digest, which both depend on the owner's UID. */
  private static JsonObject withoutOwner(JsonObject object) {
    JsonObject metadata = object.map("metadata");
    JsonObject annotations = metadata.map("annotations").without(Manifest.DIGEST);
    return object.with(
        "metadata",
        metadata.without("ownerReferences").with("annotations", (JsonValue) annotations));
  }
}
