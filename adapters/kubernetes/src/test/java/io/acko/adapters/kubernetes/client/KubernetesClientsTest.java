package io.acko.adapters.kubernetes.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a server receives for each field of a kubeconfig, or what the user is told instead. */
@Tag("full")
class KubernetesClientsTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  @TempDir private static Path folder;
  private static EchoServer server;

  @BeforeAll
  static void start() throws Exception {
    server = new EchoServer(folder);
    // A recreated Kubernetes cluster has a CA with the same name and another key.
    new EchoServer(Files.createDirectory(folder.resolve("old"))).close();
    Files.writeString(folder.resolve("token"), "from-file\n");
    Path plugin =
        Files.writeString(
            folder.resolve("my plugin"),
            """
            #!/bin/sh
            echo "$KUBERNETES_EXEC_INFO" > "$0.request"
            printf '{"apiVersion": "v1", "status": {"token": "%s"}}' "$1$SUFFIX"
            exit "${2:-0}"
            """);
    assertThat(plugin.toFile().setExecutable(true)).isTrue();
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          server: "URL/k8s/c-1"                        | /k8s/c-1/api
          server: "URL/login"                          | the response is a web page
          server: "https://127.0.0.1:1"                | https://127.0.0.1:1: Connection refused
          server: "https://me:s3cret@host"             | server must have the form
          tls-server-name: kubernetes                  | value=kubernetes
          tls-server-name: other                       | for other names (127.0.0.1, kubernetes)
          certificate-authority: RSA.crt               | unknown authority
          certificate-authority: old/EC.crt            | unknown authority
          certificate-authority: ""                    | unknown authority
          certificate-authority: token                 | does not contain valid PEM
          certificate-authority: gone.crt              | gone.crt
          certificate-authority-data: AAAA             | both certificate-authority and
          insecure-skip-tls-verify: true               | both insecure-skip-tls-verify and
          insecure-skip-tls-verify: true, certificate-authority: "" | /api anonymous
          disable-compression: true                    | Accept-encoding=[identity]
          proxy-url: "http://me:s3cret@127.0.0.1:1"    | through the HTTP proxy 127.0.0.1:1
          """)
  void clusterField(String fields, String expected) throws IOException {
    assertThat(outcome(fields, "")).contains(expected).doesNotContain("s3cret").hasLineCount(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          client-certificate: RSA.crt, client-key: RSA.key | CN=RSA
          client-certificate: RSA.crt, client-key: RSA.pkcs8 | CN=RSA
          client-certificate: EC.crt, client-key: EC.key | CN=EC
          client-certificate: EC.crt, client-key: EC.pkcs8 | CN=EC
          client-certificate: Ed25519.crt, client-key: Ed25519.pkcs8 | CN=Ed25519
          client-certificate: EC.crt, client-key: RSA.pkcs8 | not a valid pair
          client-certificate: EC.crt                   | needs a client-key
          client-certificate: EC.crt, client-key-data: s3cret! | not valid base64
          token: t, exec: {command: absent}            | [Bearer t]
          token: t, tokenFile: token                   | [Bearer from-file]
          token: t, tokenFile: gone                    | [Bearer t]
          tokenFile: s3cret                            | cannot read the file in tokenFile
          token: s3cret                                | rejected the token
          token: s3creté                               | non-ASCII
          token: s3cret, username: me                  | both token and username
          username: a, password: b                     | [Basic YTpi]
          as: me, as-uid: u1                           | Impersonate-uid=[u1], Impersonate-user=[me]
          as: me, as-groups: [a, b]                    | Impersonate-group=[a, b]
          as: me, as-user-extra: {a/b: [c]}            | Impersonate-extra-a%2fb=[c]
          as-groups: [a]                               | needs a user name
          auth-provider: {name: oidc, config: {id-token: t}} | [Bearer t]
          auth-provider: {name: oidc, config: {id-token: s3cret}} | only kubectl renews
          auth-provider: {name: gcp}                   | kubectl proxy
          """)
  void userField(String fields, String expected) throws IOException {
    assertThat(outcome("", fields)).contains(expected).doesNotContain("s3cret").hasLineCount(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          args: ["a $b;*"], env: [{name: SUFFIX, value: c}] | [Bearer a $b;*c]
          args: [s3cret]                               | rejected the credentials from exec
          args: [s3cret, "3"]                          | failed with exit code 3
          args: [s3cret], apiVersion: v2               | did not print an ExecCredential of v2
          args: []                                     | neither a token nor
          command: ./absent, installHint: Get it.      | not executable. Get it.
          interactiveMode: Always                      | not a terminal
          """)
  void execField(String fields, String expected) throws IOException {
    assertThat(outcome("", exec(fields))).contains(expected).doesNotContain("s3cret");
  }

  @Test
  void aPluginReceivesTheCluster() throws IOException {
    outcome(
        "extensions: [{name: client.authentication.k8s.io/exec, extension: {audience: a}}]",
        exec("args: [t], provideClusterInfo: true"));

    assertThat(folder.resolve("my plugin.request"))
        .content()
        .contains(server.url(), "certificate-authority-data", "audience");
  }

  @Test
  void aPluginRunsAgainOnlyAfterItsResultHasExpired() throws IOException {
    JsonObject status =
        JsonObject.build()
            .put("clientCertificateData", Files.readString(folder.resolve("RSA.crt")))
            .put("clientKeyData", Files.readString(folder.resolve("RSA.key")))
            .put("expirationTimestamp", "1970-01-01T00:10:00Z")
            .build();
    Path result =
        Files.writeString(
            folder.resolve("result"),
            JsonPrinter.print(JsonObject.of("apiVersion", "v1").with("status", status)));
    String user = exec("command: cat, args: ['" + result + "']");
    assertThat(outcome("", user)).contains("CN=RSA");
    var now = new AtomicReference<>(Instant.EPOCH);
    Login login = new Login(context("", user), now::get);
    Files.writeString(result, "");

    assertThat(login.current().certificate()).isPresent();
    now.set(Instant.EPOCH.plusSeconds(600));
    assertThatIOException().isThrownBy(login::current).withMessageContaining("did not print");
  }

  @Test
  void readsARejectedTokenFileAgain() throws IOException {
    Path token = Files.writeString(folder.resolve("rotated"), "s3cret");
    try (KubernetesClient client = client("", "tokenFile: rotated")) {
      assertThat(get(client)).startsWith("Unauthorized");
      Files.writeString(token, "new");
      assertThat(get(client)).contains("[Bearer new]", "[acko/test]");
    }
  }

  @Test
  void theLibraryNeitherRetriesNorFindsOtherCredentials() throws IOException {
    try (KubernetesClient client = client("", "")) {
      Config config = client.getConfiguration();
      assertThat(config.getRequestRetryBackoffLimit()).isZero();
      assertThat(config.refresh()).isSameAs(config);
    }
  }

  @Test
  void sendsNoCredentialsWithoutTls() throws IOException {
    Login login = new Login(context("server: 'http://host'", "token: t"), InstantSource.system());

    assertThat(login.current().authorization()).isEmpty();
  }

  private static String exec(String fields) {
    return "exec: {<<: {apiVersion: v1, command: ./my plugin}, " + fields + "}";
  }

  private static String outcome(String cluster, String user) throws IOException {
    try (KubernetesClient client = client(cluster, user)) {
      return get(client);
    } catch (IllegalStateException refused) {
      assertThat(refused).hasNoCause();
      return refused.getMessage();
    }
  }

  private static String get(KubernetesClient client) {
    return switch (new RestClient(client, TIMEOUT).get(new ApiPath("/api"))) {
      case ApiResponse.Accepted(JsonObject body) -> body.text("seen").orElseThrow();
      case ApiResponse.Rejected rejected -> rejected.message();
      case ApiResponse.NoResponse(Throwable cause) -> KubernetesFailureMapper.describe(cause);
    };
  }

  private static KubernetesClient client(String cluster, String user) throws IOException {
    return new KubernetesClients(context(cluster, user), Map.of())
        .create("test", TIMEOUT, new RequestMetrics());
  }

  private static KubeconfigContext context(String cluster, String user) throws IOException {
    String text =
        """
        current-context: c
        contexts: [{name: c, context: {cluster: c, user: u}}]
        clusters: [{name: c, cluster: {<<: {server: "URL", certificate-authority: EC.crt}, %s}}]
        users: [{name: u, user: {%s}}]
        """
            .formatted(cluster, user)
            .replace("URL", server.url());
    Path file = Files.writeString(folder.resolve("config"), text);
    return KubeconfigContext.select(Optional.of(file), Optional.empty(), Map.of());
  }
}
