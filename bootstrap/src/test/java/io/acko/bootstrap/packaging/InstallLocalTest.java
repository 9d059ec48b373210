package io.acko.bootstrap.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code bin/install-local}, with shell functions in place of the programs that it calls. */
@Tag("full")
class InstallLocalTest {
  /** A kind cluster named dev on arm64. Each function appends its call to the file "calls". */
  private static final String STAND_INS =
      """
      set -a
      CALLS=$PWD/calls CONTEXT=kind-dev SERVER=https://127.0.0.1:4000
      PROVIDER_ID=kind://docker/dev/dev-control-plane PROFILE= FAILING=nothing BUILD=first
      called() { echo "$*" >>"$CALLS"; [[ $* != "$FAILING"* ]]; }
      kubectl() {
        called kubectl "$@" || return
        case $* in
          'config current-context') echo "$CONTEXT" ;;
          *cluster.server*) echo "$SERVER" ;;
          *providerID*) echo "$PROVIDER_ID" ;;
          *minikube*k8s*) echo "$PROFILE" ;;
          *architecture*) echo arm64 ;;
        esac
      }
      kind() {
        called kind "$@" || return
        [ "$1" != get ] || printf '    server: https://127.0.0.1:4000\\n  name: kind-dev\\n'
      }
      minikube() { called minikube "$@"; }
      helm() { called helm "$@"; }
      archive() {
        echo '[{"Config":"'$BUILD'","RepoTags":["acko:1.2.3"],"Layers":["a"]}]' >manifest.json
        touch -t 202601010000 manifest.json
        tar -cf "$1" manifest.json
      }
      mvn() { called mvn "$@" && archive bootstrap/target/acko-image.tar; }
      """;

  private static final String MINIKUBE = "CONTEXT=mini PROFILE=mini PROVIDER_ID=";

  @TempDir private Path root;

  @BeforeEach
  void copyScript() throws IOException {
    Files.createDirectories(root.resolve("bootstrap/target"));
    Path bin = Files.createDirectories(root.resolve("bootstrap/bin"));
    Files.copy(Path.of("bin/install-local"), bin.resolve("install-local"));
  }

  @Test
  void buildsForTheNodesAndInstallsInKind() throws Exception {
    Shell.Result result = install("", "");

    assertThat(result.code()).as(result.out()).isZero();
    assertThat(result.out()).contains("context kind-dev", "kind cluster \"dev\"");
    assertThat(calls("mvn")).singleElement().asString().contains("platforms=linux/arm64");
    assertThat(calls("kind load")).singleElement().asString().endsWith("acko-image.tar --name dev");
    assertThat(calls("helm upgrade --install acko"))
        .singleElement()
        .asString()
        .contains("--kube-context kind-dev", "image.repository=acko,image.tag=1.2.3");
    assertThat(calls("kubectl"))
        .filteredOn(call -> !call.startsWith("kubectl --context kind-dev "))
        .containsExactly("kubectl config current-context");
  }

  @Test
  void loadsABuiltArchiveIntoMinikubeWithoutMaven() throws Exception {
    Shell.Result result = install(MINIKUBE + "; archive built.tar", "--image-archive built.tar");

    assertThat(result.code()).as(result.out()).isZero();
    assertThat(calls("mvn")).isEmpty();
    assertThat(calls("minikube image"))
        .containsExactly("minikube image load built.tar --profile mini");
    assertThat(calls("helm")).singleElement().asString().contains("--kube-context mini");
  }

  @Test
  void onlyANewImageChangesTheRelease() throws Exception {
    install("", "");
    install("", "");
    install("BUILD=second", "");

    List<String> upgrades = calls("helm");
    assertThat(upgrades).hasSize(3).allMatch(call -> call.contains("podAnnotations."));
    assertThat(upgrades.get(1)).isEqualTo(upgrades.get(0)).isNotEqualTo(upgrades.get(2));
  }

  @ParameterizedTest
  @CsvSource({
    "PROVIDER_ID=aws:///zone/i-1, refusing the kubectl context kind-dev: its nodes belong to",
    "CONTEXT=minikube PROVIDER_ID=, refusing the kubectl context minikube: its nodes belong to",
    "SERVER=https://127.0.0.1:400, is not the kind cluster dev of this machine",
    "FAILING='kind get', kind finds no cluster dev",
    MINIKUBE + " CONTEXT=remote, context for this cluster is named mini",
    MINIKUBE + " FAILING='minikube status', minikube status --profile mini fails",
    "FAILING='kubectl config', kubectl has no current context",
    "FAILING='kubectl --context', cannot read the nodes"
  })
  void refusesAnyOtherClusterBeforeItBuilds(String setup, String message) throws Exception {
    Shell.Result result = install(setup, "");

    assertThat(result.code()).as(result.out()).isEqualTo(1);
    assertThat(result.out()).contains(message);
    assertThat(calls("")).noneMatch(call -> call.matches("(mvn|helm|kind load|minikube image) .*"));
  }

  @ParameterizedTest
  @CsvSource({
    "FAILING=mvn, '', the build failed",
    "FAILING='kind load', '', Loading acko:1.2.3",
    "true, --image-archive absent.tar, absent.tar is not an archive"
  })
  void installsNothingWithoutTheImage(String setup, String arguments, String message)
      throws Exception {
    Shell.Result result = install(setup, arguments);

    assertThat(result.code()).as(result.out()).isEqualTo(1);
    assertThat(result.out()).contains(message);
    assertThat(calls("helm")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"kubectl", "helm", "mvn", "kind"})
  void namesAMissingProgram(String program) throws Exception {
    String emptyPath =
        "cut() { command -p cut $@; }; dirname() { command -p dirname $1; }; PATH=/absent";

    Shell.Result result = install("unset -f " + program + "; " + emptyPath, "");

    assertThat(result.code()).as(result.out()).isEqualTo(1);
    assertThat(result.out()).contains(program + " is not on the PATH. Install it from https://");
  }

  private Shell.Result install(String setup, String arguments)
      throws IOException, InterruptedException {
    String script = STAND_INS + setup + "\n$BASH bootstrap/bin/install-local " + arguments;
    return new Shell(root).run("bash", "-c", script);
  }

  private List<String> calls(String prefix) throws IOException {
    return Files.readAllLines(root.resolve("calls")).stream()
        .filter(call -> call.startsWith(prefix))
        .toList();
  }
}
