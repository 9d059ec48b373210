package io.acko.adapters.kubernetes.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KubeconfigContextTest {
  private static final String TWO_CONTEXTS =
      """
      current-context: here
      contexts:
        - {name: here, context: {cluster: here, user: here, namespace: team}}
        - {name: there, context: {cluster: there}}
      clusters:
        - {name: here, cluster: {server: "https://here"}}
        - {name: there, cluster: {server: "https://there"}}
      users: [{name: here, user: {tokenFile: token}}]
      """;

  @TempDir private Path folder;

  @Test
  void aContextGetsNothingFromTheCurrentOne() throws IOException {
    write(".kube/config", TWO_CONTEXTS);

    var context =
        KubeconfigContext.select(
            Optional.empty(), Optional.of("there"), Map.of("HOME", folder.toString()));

    assertThat(context.server().host()).isEqualTo("there");
    assertThat(context.user().has("tokenFile")).isFalse();
    assertThat(context.namespace()).isEmpty();
  }

  @Test
  void theFirstDefinitionCountsAndPathsStartAtItsFile() throws IOException {
    write("b/token", "second");

    var context =
        inPod(
            String.join(
                File.pathSeparator,
                "absent",
                "",
                write("empty", ""),
                write("a/config", "clusters: [{name: here, cluster: {server: first}}]"),
                write("b/config", TWO_CONTEXTS)));

    assertThat(context.server()).hasToString("http://first/");
    assertThat(context.user().file("tokenFile")).contains("second");
  }

  @Test
  void anExplicitFileOverridesTheVariable() throws IOException {
    Path file = Path.of(write("config", TWO_CONTEXTS));

    assertThat(
            KubeconfigContext.select(
                    Optional.of(file), Optional.empty(), Map.of("KUBECONFIG", "absent"))
                .namespace())
        .isEqualTo("team");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          context: here    | context: gone     | has no current context
          cluster: here    | cluster: gone     | its cluster 'gone' is not defined
          user: here       | user: gone        | its user 'gone' is not defined
          name: there      | name: here        | defined more than once
          namespace: team  | user: here        | kubectl config view --raw
          tokenFile: token | token: "s3cret" x | is not a valid kubeconfig
          """)
  void aMistakeSelectsNoOtherServerOrUser(String right, String wrong, String message)
      throws IOException {
    String file = write("config", TWO_CONTEXTS.replace(right, wrong));

    assertThatIllegalStateException()
        .isThrownBy(() -> inPod(file))
        .withMessageContainingAll(file, message)
        .withMessageNotContaining("s3cret")
        .withNoCause();
  }

  @ParameterizedTest
  @CsvSource({"UTF-8", "UTF-16LE", "UTF-16BE"})
  void aByteOrderMarkSelectsTheEncoding(String encoding) throws IOException {
    Path file = Files.write(folder.resolve("config"), ("\uFEFF" + TWO_CONTEXTS).getBytes(encoding));

    assertThat(inPod(file.toString()).namespace()).isEqualTo("team");
  }

  @Test
  void aMissingFileDoesNotSelectTheServiceAccount() {
    assertThatIllegalStateException()
        .isThrownBy(() -> inPod("absent"))
        .withMessageContaining("absent is missing");
  }

  @Test
  void aPodReadsItsRotatedTokenAfterAMinute() throws IOException {
    write("namespace", "operators");
    write("token", "old");
    var context =
        KubeconfigContext.ofPod(
            folder,
            Map.of("KUBERNETES_SERVICE_HOST", "fd00::1", "KUBERNETES_SERVICE_PORT", "6443"));
    var now = new AtomicReference<>(Instant.EPOCH);
    Login login = new Login(context, now::get);
    write("token", "new");

    assertThat(context.server()).hasToString("https://[fd00::1]:6443/");
    assertThat(context.namespace()).isEqualTo("operators");
    assertThat(login.current().authorization()).contains("Bearer old");
    now.set(Instant.EPOCH.plusSeconds(60));
    assertThat(login.current().authorization()).contains("Bearer new");
  }

  @ParameterizedTest
  @ValueSource(strings = {"tokenFile: token", "tokenFile: token, token: outdated"})
  void theLastTokenIsUsedWhileItsFileIsUnreadable(String user) throws IOException {
    Path token = Path.of(write("token", "old"));
    var context = inPod(write("config", TWO_CONTEXTS.replace("tokenFile: token", user)));
    var now = new AtomicReference<>(Instant.EPOCH);
    Login login = new Login(context, now::get);
    now.set(Instant.EPOCH.plusSeconds(60));

    Files.writeString(token, "");
    assertThat(login.current().authorization()).contains("Bearer old");
    Files.delete(token);
    Login.Credential last = login.current();
    assertThat(last.authorization()).contains("Bearer old");
    assertThatIOException()
        .as("after the API server has rejected the token")
        .isThrownBy(() -> login.renew(last))
        .withMessageContaining("cannot read the file in tokenFile");

    Files.writeString(token, "new");
    assertThat(login.current().authorization()).contains("Bearer new");
  }

  @Test
  void withoutAHomeDirectoryThereIsNoStandardFile() {
    assertThat(KubeconfigContext.standardFile(Map.of())).isEmpty();
    assertThat(KubeconfigContext.standardFile(Map.of("HOME", ""))).isEmpty();
    assertThat(KubeconfigContext.standardFile(Map.of("HOME", "", "USERPROFILE", "/me")))
        .contains(Path.of("/me/.kube/config"));
  }

  private static KubeconfigContext inPod(String files) {
    return KubeconfigContext.select(
        Optional.empty(),
        Optional.empty(),
        Map.of("KUBECONFIG", files, "KUBERNETES_SERVICE_HOST", "pod"));
  }

  private String write(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text).toString();
  }
}
