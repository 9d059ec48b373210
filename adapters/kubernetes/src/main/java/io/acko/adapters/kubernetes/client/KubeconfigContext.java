package io.acko.adapters.kubernetes.client;

import io.acko.adapters.crd.yaml.InputText;
import io.acko.adapters.crd.yaml.InvalidYamlException;
import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.domain.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import okhttp3.HttpUrl;

/**
 * The cluster, user and Kubernetes namespace that kubectl would select.
 *
 * <p>fabric8's own reader is not used. It ignores fields such as {@code as} and {@code tokenFile},
 * and selects another context or API server when a name is missing.
 */
record KubeconfigContext(KubeconfigEntry cluster, KubeconfigEntry user, String namespace) {
  private static final String SERVICE_HOST = "KUBERNETES_SERVICE_HOST";
  private static final Path SERVICE_ACCOUNT =
      Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
  private static final String LIST_CONTEXTS =
      "; list the contexts with: kubectl config get-contexts";

  /** Returns whether a kubeconfig or an in-cluster configuration is available. */
  static boolean isConfigured(Optional<Path> explicit, Map<String, String> environment) {
    return !files(explicit, environment).isEmpty() || environment.containsKey(SERVICE_HOST);
  }

  /**
   * Reads the explicit file, or else the files in {@code KUBECONFIG}, or else {@code
   * ~/.kube/config}. Only if there is none of them, it uses the pod's service account. A CI job
   * with a mistyped {@code KUBECONFIG} must not change the Kubernetes cluster that it runs in.
   */
  static KubeconfigContext select(
      Optional<Path> explicit, Optional<String> name, Map<String, String> environment) {
    if (!isConfigured(explicit, environment)) {
      throw new IllegalStateException(
          "no API server is configured: not running in a pod, and no KUBECONFIG or "
              + "~/.kube/config was found; specify a file with --kubeconfig");
    }
    return usesServiceAccount(explicit, name, environment)
        ? ofPod(SERVICE_ACCOUNT, environment)
        : ofFiles(files(explicit, environment), name);
  }

  static boolean usesServiceAccount(
      Optional<Path> explicit, Optional<String> name, Map<String, String> environment) {
    return files(explicit, environment).isEmpty() && name.isEmpty();
  }

  static KubeconfigContext ofPod(Path account, Map<String, String> environment) {
    String host = environment.getOrDefault(SERVICE_HOST, "");
    String port = environment.getOrDefault("KUBERNETES_SERVICE_PORT", "443");
    String server = "https://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    JsonObject fields =
        JsonObject.build()
            .put("server", server)
            .put("certificate-authority", account.resolve("ca.crt").toString())
            .put("tokenFile", account.resolve("token").toString())
            .putText(
                "namespace",
                Optional.of(account.resolve("namespace")).filter(Files::exists).map(Path::toString))
            .build();
    var entry = new KubeconfigEntry("the pod's service account", fields, account);
    return new KubeconfigContext(entry, entry, entry.file("namespace").orElse("").strip());
  }

  /** Returns the URL of the API server. As in kubectl, the default scheme is HTTP. */
  HttpUrl server() {
    String text = cluster.text("server").orElse("");
    HttpUrl url = HttpUrl.parse(text.contains("://") ? text : "http://" + text);
    if (url == null || !url.username().isEmpty() || !url.password().isEmpty()) {
      throw cluster.invalid("server must have the form https://HOST[:PORT][/PATH]");
    }
    return url;
  }

  private static List<Path> files(Optional<Path> explicit, Map<String, String> environment) {
    if (explicit.isPresent()) {
      return List.of(explicit.get());
    }
    String listed = environment.getOrDefault("KUBECONFIG", "");
    if (!listed.isBlank()) {
      return Stream.of(listed.split(File.pathSeparator, -1))
          .filter(file -> !file.isEmpty())
          .map(Path::of)
          .toList();
    }
    return standardFile(environment).filter(file -> file.toFile().length() > 0).stream().toList();
  }

  /**
   * Returns the path of {@code ~/.kube/config}; empty if there is no home directory. The current
   * directory is no substitute, because a kubeconfig can run commands.
   */
  static Optional<Path> standardFile(Map<String, String> environment) {
    return Stream.of("HOME", "USERPROFILE")
        .map(variable -> environment.getOrDefault(variable, ""))
        .filter(home -> !home.isBlank())
        .findFirst()
        .map(home -> Path.of(home, ".kube", "config"));
  }

  private static KubeconfigContext ofFiles(List<Path> paths, Optional<String> requested) {
    List<ParsedResource> files =
        paths.stream()
            .filter(path -> !Files.notExists(path))
            .flatMap(KubeconfigContext::parse)
            .toList();
    String source =
        ("the kubeconfig " + String.join(", ", paths.stream().map(Path::toString).toList()))
            .strip();
    Optional<String> current =
        files.stream()
            .flatMap(file -> file.object().nonEmptyText("current-context").stream())
            .findFirst();
    String problem =
        requested
            .map(name -> " has no context '" + name + "'")
            .orElse(" is missing or has no current context");
    KubeconfigEntry context =
        requested
            .or(() -> current)
            .flatMap(name -> find(files, "context", name))
            .orElseThrow(() -> new IllegalStateException(source + problem + LIST_CONTEXTS));
    KubeconfigEntry user =
        context.has("user")
            ? referenced(files, context, "user")
            : new KubeconfigEntry(context.label(), JsonObject.EMPTY, context.folder());
    return new KubeconfigContext(
        referenced(files, context, "cluster"), user, context.text("namespace").orElse(""));
  }

  private static KubeconfigEntry referenced(
      List<ParsedResource> files, KubeconfigEntry context, String kind) {
    String name = context.text(kind).orElse("");
    return find(files, kind, name)
        .orElseThrow(
            () ->
                context.invalid("its " + kind + " '" + name + "' is not defined" + LIST_CONTEXTS));
  }

  /** Returns the entry from the first file that defines the name. */
  private static Optional<KubeconfigEntry> find(
      List<ParsedResource> files, String kind, String name) {
    for (ParsedResource file : files) {
      List<JsonObject> found =
          file.object().objects(kind + "s").filter(entry -> entry.has("name", name)).toList();
      String label = kind + " '" + name + "' in " + file.file();
      if (found.size() > 1) {
        throw new IllegalStateException(label + " is defined more than once; keep one definition");
      }
      if (found.size() == 1) {
        Path folder = Path.of(file.file()).toAbsolutePath().resolveSibling("");
        return Optional.of(new KubeconfigEntry(label, found.getFirst().map(kind), folder));
      }
    }
    return Optional.empty();
  }

  private static String text(Path file) {
    try (InputStream bytes = Files.newInputStream(file)) {
      return InputText.read(file.toString(), bytes);
    } catch (IOException _) {
      throw new IllegalStateException("the kubeconfig " + file + " is not a readable file");
    } catch (InvalidYamlException tooLarge) {
      throw new IllegalStateException("the kubeconfig " + tooLarge.getMessage(), tooLarge);
    }
  }

  private static Stream<ParsedResource> parse(Path file) {
    try {
      return YamlCodec.read(file.toString(), text(file)).stream().limit(1);
    } catch (InvalidYamlException _) {
      // The parser's message quotes the invalid line, which may contain a token.
      throw new IllegalStateException(
          file
              + " is not a valid kubeconfig: its YAML has an error or a repeated key; if kubectl accepts it,"
              + " save the output of 'kubectl config view --raw --flatten' in a new file, and use that file");
    }
  }
}
