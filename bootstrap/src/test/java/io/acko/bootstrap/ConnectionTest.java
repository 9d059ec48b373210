package io.acko.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectionTest {
  private static final String KUBECONFIG =
      """
      apiVersion: v1
      kind: Config
      current-context: here
      contexts:
        - {name: here, context: {cluster: here, user: me, namespace: team}}
        - {name: there, context: {cluster: there, user: me, namespace: prod}}
      clusters:
        - {name: here, cluster: {server: "https://127.0.0.1:1"}}
        - {name: there, cluster: {server: "https://127.0.0.1:2"}}
      users: [{name: me, user: {token: none}}]
      """;

  @TempDir private Path folder = Path.of("");
  private String kubeconfig = "";

  @BeforeEach
  void write() throws IOException {
    kubeconfig = Files.writeString(folder.resolve("config"), KUBECONFIG).toString();
  }

  @ParameterizedTest
  @ValueSource(strings = {"status", "pause", "resume", "restart", "force-reconcile"})
  void usesAckoKubeconfigAndContextNamespace(String command) {
    CliRunner.Result result =
        new CliRunner()
            .with("ACKO_KUBECONFIG", kubeconfig)
            .with("ACKO_REQUEST_TIMEOUT", "2s")
            .run(command, "demo");

    assertThat(result.code()).isEqualTo(1);
    assertThat(result.err()).contains("team/demo").contains("127.0.0.1:1");
    assertThat(result.out()).isEmpty();
  }

  @Test
  void contextOptionSelectsServerAndNamespace() {
    CliRunner.Result result =
        new CliRunner().run("status", "demo", "--kubeconfig", kubeconfig, "--context", "there");

    assertThat(result.err()).contains("prod/demo", "127.0.0.1:2");
  }

  @Test
  void unknownContextNeverFallsBackToTheCurrentOne() {
    CliRunner.Result result =
        new CliRunner().run("restart", "demo", "--kubeconfig", kubeconfig, "--context", "typo");

    assertThat(result.code()).isEqualTo(1);
    assertThat(result.err()).hasLineCount(1).contains("no context 'typo'");
  }

  @Test
  void rejectsNameWithKindOrNamespace() {
    CliRunner.Result result = new CliRunner().run("status", "asc/demo", "--kubeconfig", kubeconfig);

    assertThat(result.code()).isEqualTo(2);
    assertThat(result.err()).contains("'asc/demo' is not a cluster name");
  }

  @Test
  void optionsOverrideEnvironmentAndContext() {
    CliRunner.Result result =
        new CliRunner()
            .with("ACKO_KUBECONFIG", "no/such/file")
            .run("status", "demo", "-n", "other", "--kubeconfig", kubeconfig);

    assertThat(result.code()).isEqualTo(1);
    assertThat(result.err()).contains("other/demo");
  }

  @ParameterizedTest
  @ValueSource(strings = {"status", "pause", "force-reconcile"})
  void rejectsMisspelledVariableBeforeConnecting(String command) {
    CliRunner.Result result =
        new CliRunner().with("ACKO_KUBECONFG", kubeconfig).run(command, "demo");

    assertThat(result.code()).isEqualTo(2);
    assertThat(result.err()).hasLineCount(1).contains("did you mean ACKO_KUBECONFIG?");
  }

  @Test
  void backupListWarnsOfAnUnreadableCluster() {
    CliRunner.Result result =
        new CliRunner()
            .run("backup", "list", "demo", "--from", "pvc://c", "--kubeconfig", kubeconfig);

    assertThat(result.err()).contains("without the pod settings of team/demo");
  }

  @Test
  void aFailedLoginIsTriedAndReportedOnce() throws IOException {
    Path runs = folder.resolve("runs");
    String exec =
        "exec: {apiVersion: v1, command: sh, args: [-c, 'echo run >> \"$0\"; exit 3', '%s']}"
            .formatted(runs);
    Files.writeString(Path.of(kubeconfig), KUBECONFIG.replace("token: none", exec));

    CliRunner.Result result = new CliRunner().run("status", "demo", "--kubeconfig", kubeconfig);

    assertThat(result.err()).hasLineCount(1).contains("user 'me'", "exit code 3");
    assertThat(runs).hasContent("run");
  }
}
