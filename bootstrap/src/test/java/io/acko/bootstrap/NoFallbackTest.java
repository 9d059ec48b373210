package io.acko.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A command answers for exactly the input that the user gave, or fails with the reason. */
class NoFallbackTest {
  private static final String FILE = "src/test/resources/io/acko/bootstrap/given/merge-key.yaml";
  private static final String NEXT = "\n---\n";

  @TempDir private Path folder = Path.of("");
  private final String cluster;

  NoFallbackTest() throws IOException {
    cluster = Files.readString(Path.of(FILE));
  }

  @Test
  void planWithoutKubeconfigFails() {
    assertFails(run(cluster, "plan -"), 2, "no kubeconfig was found");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "current-context: gone"})
  void kubeconfigWithoutCurrentContextSelectsNoOtherServer(String current) throws IOException {
    String contexts =
        """
        apiVersion: v1
        kind: Config
        contexts: [{name: other, context: {cluster: other}}]
        clusters: [{name: other, cluster: {server: "https://127.0.0.1:1"}}]
        """;
    Path file = Files.writeString(folder.resolve("config"), contexts + current);

    assertFails(run("", "status -A --kubeconfig " + file), 1, "has no current context");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          plan - --simulate --context prod | read no live cluster
          plan - --simulate --namespace=   | --namespace is empty
          plan - --kubeconfig=             | an existing, readable file
          rbac --namespace=,               | at least one namespace
          status demo -A                   | -A lists all clusters
          validate a -f b                  | name all files with -f
          restore x --from pvc://c/20261231T004010Z-a-36cd88d8 --id b | different backups
          """)
  void emptyOrConflictingOptionFails(String words, String message) {
    assertFails(run(cluster, words), 2, message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {apiVersion: akco.io/v1alpha1, kind: AerospikeCluster} | use acko.io/v1alpha1
          {apiVersion: akco.io/v1alpha1, kind: Cluster}          | use acko.io/v1alpha1
          {apiVersion: acko.io, kind: AerospikeCluster}          | use acko.io/v1alpha1
          {apiversion: acko.io/v1alpha1, kind: AerospikeCluster} | apiVersion is missing
          {kind: List, items: [{apiVersion: v1, kind: AerospikeBackup}]} | use acko.io/v1alpha1
          {apiVersion: v1, kind: List, item: [{}]}               | no list of items
          size: {{ .Values.size }}                               | helm template
          name: {{ .Release.Name }}-db                           | helm template
          {{- if .Values.enabled }}                              | helm template
          """)
  void mistakeInSecondDocumentIsNotSkipped(String document, String message) {
    assertFails(run(cluster + NEXT + document, "render -"), 2, message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"validate", "plan --simulate", "simulate"})
  void everyCommandRejectsMisspelledGroup(String command) {
    CliRunner.Result result =
        run(cluster + NEXT + cluster.replace("acko.io", "akco.io"), command + " -");

    assertThat(result.code()).isEqualTo(2);
    assertThat(result.err()).contains("akco.io");
  }

  @ParameterizedTest
  @ValueSource(strings = {"validate", "plan", "render", "import", "simulate"})
  void everyCommandTakesAFileInBothForms(String command) {
    assertFails(run("", command + " absent"), 2, "absent does not exist");
    assertFails(run("", command + " -f absent"), 2, "absent does not exist");
  }

  @Test
  void acceptsMergeKeyAndObjectOfAnotherGroup() {
    assertThat(run(cluster + NEXT + "{apiVersion: acme.io/v1, kind: Order}", "validate -").code())
        .isZero();
  }

  @Test
  void findingNamesTheNamespaceInWords() {
    assertThat(run(cluster.replace("<<: *ns", "replication-factor: 2"), "validate -").out())
        .contains("namespace 'second' must configure 'storage-engine'");
  }

  @Test
  void explainsHold() {
    assertThat(run("", "explain hold").out()).contains("a pause of migrations");
    assertThat(run("", "explain spec.lifecycle.maxMigrationHold").code()).isZero();
  }

  @Test
  void renderRejectsWhatValidateRejects() {
    assertFails(run(cluster + "  pasued: true", "render -"), 1, "spec.pasued");
    assertFails(run(cluster.replace("v1alpha1", "v1"), "render -"), 1, "not served");
  }

  @Test
  void simulatedPlanNeedsTheTemplate() {
    assertFails(run(cluster + "  templateRef: {name: t}", "plan --simulate -"), 2, "template 't'");
  }

  @Test
  void clusterInAnotherNamespaceDoesNotCountAsNew() throws IOException {
    String other = cluster.replace("name: demo", "name: other") + NEXT;
    String stored = cluster.replace("name: demo", "name: demo\n  namespace: prod");
    Path from = Files.writeString(folder.resolve("from"), other + stored);

    assertFails(run(other + cluster, "plan - --from " + from), 2, "another namespace");
    assertFails(run(other + cluster, "validate - --from " + from), 2, "another namespace");
    assertFails(run(stored, "plan - --simulate -n test"), 2, "but -n is test");
  }

  @Test
  void jsonOfAPlanHasTheSourceTheFindingsAndTheSkippedObjects() {
    String input = cluster + "  pasued: true" + NEXT + "{apiVersion: v1, kind: Secret}";

    assertThat(run(input, "plan - --simulate -o json").out())
        .contains("\"simulated\" : true", "spec.pasued", "Secret/");
  }

  @Test
  @Tag("full")
  void simulatedServerDoesNotJudgeASettingOfANewerServer() {
    String edited = cluster + "    service: {setting-of-tomorrow: 1}";

    assertThat(run(edited, "plan - --from " + FILE).out())
        .contains("simulation skipped: the simulated server does not know")
        .doesNotContain("the rollout stopped");
  }

  @Test
  @Tag("full")
  void lowerEvictionThresholdLosesDataOnlyWithConsent() {
    String edited = cluster.replace("1G}", "1G, evict-used-pct: 40}\n        nsup-period: 60");
    String allowed =
        edited.replace(
            "name: demo", "name: demo\n  annotations: {acko.io/allow-data-loss: test@1}");
    String plan = "plan - --no-simulation --from " + FILE;

    CliRunner.Result unknown = run(edited, plan);
    assertThat(unknown.out()).contains("evicts sooner", "verdict: UNKNOWN");
    assertThat(unknown.code()).isEqualTo(7);
    assertThat(run(allowed, plan).out()).contains("verdict: COULD LOSE DATA");
  }

  @Test
  @Tag("full")
  void editedTemplateIsPlannedWithTheResyncAnnotation() throws IOException {
    String current =
        Files.readString(Path.of("samples/templated.yaml")).replace("factor: 2", "factor: 1");
    String edited = current.replace("ce-8.2.0.2", "ce-8.2.0.3");
    String resynced =
        edited.replace(
            "name: templated", "name: templated\n  annotations: {acko.io/resync-template: 'true'}");
    Path from = Files.writeString(folder.resolve("from"), current);
    String plan = "plan - --no-simulation --from " + from;

    assertThat(run(edited, plan).out()).contains("no spec changes");
    assertThat(run(resynced, plan).out()).contains("ce-8.2.0.3", "verdict: COULD LOSE DATA");
    assertFails(run(current + NEXT + resynced, "plan - --simulate"), 2, "a second version");
    Files.writeString(from, current.substring(current.indexOf(NEXT)));
    assertFails(run(resynced, plan), 2, "does not have the current version");
  }

  @Test
  @Tag("full")
  void planNamesTheUnknownSettingOfTheCurrentSpec() {
    String current = cluster + "    service: {setting-of-tomorrow: 1}";

    assertFails(
        run(current, "plan " + FILE + " --from -"), 1, "setting-of-tomorrow of the current");
  }

  private static CliRunner.Result run(String input, String words) {
    return new CliRunner().withStdin(input).run(words.split(" ", -1));
  }

  private static void assertFails(CliRunner.Result result, int code, String message) {
    assertThat(result.err()).contains(message);
    assertThat(result.code()).isEqualTo(code);
  }
}
