package io.acko.adapters.cli.install;

import io.acko.adapters.ui.text.HtmlText;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Renders the installation manifests by replacing their placeholders with settings. The files are
 * generated from the Helm chart in {@code bootstrap/chart}.
 */
public record InstallManifest(Installer.Settings settings) {
  /** A placeholder: a name and an optional argument. */
  private static final Pattern PLACE = Pattern.compile("\\{\\{(\\w+)(?: (\\S+))?}}");

  private static final String SEPARATOR = "---\n";
  private static final String NAMESPACE_SELECTOR = "    namespaceSelector: {{namespaces}}\n";

  /** Returns the ServiceAccount, roles and bindings, cluster-wide or for the watched namespaces. */
  public String rbac() {
    String account = filled("role.yaml") + SEPARATOR;
    return settings.watchedNamespaces().isEmpty()
        ? account + filled("binding.yaml")
        : account
            + settings.watchedNamespaces().stream()
                .map(one -> fill(text("binding-in-namespace.yaml").replace("{{watched}}", one)))
                .collect(Collectors.joining(SEPARATOR));
  }

  /** Returns the webhook Service and configurations. Their {@code caBundle} is injected later. */
  public String webhook() {
    return settings.webhookUrl().isPresent()
        ? filled("webhook.yaml")
        : filled("service.yaml") + SEPARATOR + filled("webhook.yaml");
  }

  private String filled(String file) {
    // If all namespaces are watched, omit the webhook's namespaceSelector. Azure Kubernetes Service
    // (AKS) sets this field itself, and an empty selector would conflict with its value.
    return fill(
        settings.watchedNamespaces().isEmpty()
            ? text(file).replace(NAMESPACE_SELECTOR, "")
            : text(file));
  }

  private String fill(String text) {
    return PLACE.matcher(text).replaceAll(place -> Matcher.quoteReplacement(value(place)));
  }

  private String value(java.util.regex.MatchResult place) {
    return switch (place.group(1)) {
      case "name" -> settings.name();
      case "namespace" -> settings.namespace();
      case "namespaces" -> namespaces(settings.watchedNamespaces());
      case "port" -> String.valueOf(settings.webhookPort());
      case "client" -> client(place.group(2));
      default -> throw new IllegalStateException("unknown placeholder " + place.group());
    };
  }

  /** Limits the webhook to the watched namespaces, because other operators may manage the rest. */
  private static String namespaces(List<String> watched) {
    String names = watched.stream().map(InstallManifest::quoted).collect(Collectors.joining(", "));
    return "{matchExpressions: [{key: kubernetes.io/metadata.name, operator: In, values: ["
        + names
        + "]}]}";
  }

  /** Returns a webhook's {@code clientConfig}: the configured URL, or else the webhook Service. */
  private String client(String path) {
    return settings
        .webhookUrl()
        .map(url -> "{url: " + quoted(url + path) + "}")
        .orElseGet(
            () ->
                "{service: {name: "
                    + settings.name()
                    + "-webhook, namespace: "
                    + quoted(settings.namespace())
                    + ", port: 443, path: "
                    + path
                    + "}}");
  }

  private static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  private static String text(String file) {
    return HtmlText.resource(InstallManifest.class, file);
  }
}
