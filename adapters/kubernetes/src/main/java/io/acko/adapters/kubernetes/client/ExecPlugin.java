package io.acko.adapters.kubernetes.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import java.io.Console;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs the program in a user's {@code exec} field, by the protocol of Kubernetes' "client-go
 * credential plugins". fabric8's own implementation passes the arguments through a shell, mixes the
 * program's messages into its result, and logs that result.
 */
final class ExecPlugin {
  private static final String CLUSTER_EXTENSION = "client.authentication.k8s.io/exec";

  private final KubeconfigContext context;
  private final JsonObject exec;
  private final String command;
  private final String apiVersion;

  ExecPlugin(KubeconfigContext context) {
    this.context = context;
    this.exec = context.user().fields().map("exec");
    this.command = required("command");
    this.apiVersion = required("apiVersion");
  }

  /** Runs the program. There is no time limit, because it may wait for a login in a browser. */
  Login.Credential run() {
    JsonObject result = JsonConverter.parseObject(output());
    if (!result.has("apiVersion", apiVersion)) {
      throw failed("did not print an ExecCredential of " + apiVersion + " as JSON");
    }
    JsonObject status = result.map("status");
    Optional<String> token = status.nonEmptyText("token").map(Login::bearer);
    Optional<String> certificate =
        status
            .nonEmptyText("clientCertificateData")
            .map(chain -> chain + "\n" + status.text("clientKeyData").orElse(""));
    if (token.isEmpty() && certificate.isEmpty()) {
      throw failed("returned neither a token nor a client certificate");
    }
    try {
      return new Login.Credential(
          token,
          certificate,
          status.text("expirationTimestamp").map(Instant::parse).orElse(Instant.MAX));
    } catch (DateTimeParseException _) {
      throw failed("returned an invalid expirationTimestamp");
    }
  }

  private String output() {
    Process process = start();
    try (InputStream out = process.getInputStream()) {
      process.getOutputStream().close();
      String output = new String(out.readAllBytes(), UTF_8);
      int exitCode = process.onExit().join().exitValue();
      if (exitCode != 0) {
        throw failed("failed with exit code " + exitCode);
      }
      return output;
    } catch (IOException e) {
      process.destroy();
      throw failed("failed: " + e.getMessage());
    }
  }

  private Process start() {
    boolean isInteractive =
        !exec.has("interactiveMode", "Never")
            && Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
    if (exec.has("interactiveMode", "Always") && !isInteractive) {
      throw failed(
          "has interactiveMode Always, but the input or output is not a terminal; use a terminal, or "
              + KubeconfigEntry.USE_KUBECTL_PROXY);
    }
    List<String> words = new ArrayList<>(exec.list("args").texts());
    words.addFirst(
        command.contains(File.separator)
            ? context.user().folder().resolve(command).toString()
            : command);
    // The user must see the program's prompts and errors.
    ProcessBuilder builder =
        new ProcessBuilder(words)
            .redirectError(Redirect.INHERIT)
            .redirectInput(isInteractive ? Redirect.INHERIT : Redirect.PIPE);
    Map<String, String> variables = builder.environment();
    exec.objects("env")
        .forEach(
            entry -> variables.put(entry.text("name").orElse(""), entry.text("value").orElse("")));
    variables.put("KUBERNETES_EXEC_INFO", JsonPrinter.print(request(isInteractive)));
    try {
      return builder.start();
    } catch (IOException _) {
      throw failed(
          "was not found or is not executable"
              + exec.nonEmptyText("installHint")
                  .map(hint -> ". " + hint.strip().replaceAll("\\s+", " "))
                  .orElse(""));
    }
  }

  private JsonObject request(boolean isInteractive) {
    JsonObject spec = JsonObject.of("interactive", JsonValue.of(isInteractive));
    return JsonObject.build()
        .put("apiVersion", apiVersion)
        .put("kind", "ExecCredential")
        .put("spec", exec.isTrue("provideClusterInfo") ? spec.with("cluster", clusterInfo()) : spec)
        .build();
  }

  private JsonObject clusterInfo() {
    JsonObject cluster = context.cluster().fields();
    Optional<String> authority =
        context
            .cluster()
            .pem(ApiTls.AUTHORITY)
            .map(pem -> Base64.getEncoder().encodeToString(pem.getBytes(UTF_8)));
    Optional<JsonValue> config =
        cluster
            .objects("extensions")
            .filter(entry -> entry.has("name", CLUSTER_EXTENSION))
            .findFirst()
            .flatMap(entry -> entry.get("extension"));
    return cluster
        .without("extensions")
        .without(ApiTls.AUTHORITY)
        .overlaidBy(
            JsonObject.build()
                .putText(ApiTls.AUTHORITY + "-data", authority)
                .put("config", config)
                .build());
  }

  private String required(String field) {
    return exec.nonEmptyText(field)
        .orElseThrow(() -> context.user().invalid("exec has no " + field));
  }

  private IllegalStateException failed(String problem) {
    return context.user().invalid("the exec command '" + command + "' " + problem);
  }
}
