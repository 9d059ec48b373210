package io.acko.adapters.kubernetes.webhook;

import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.ApiResponse;
import io.acko.adapters.kubernetes.client.ApiResponse.Accepted;
import io.acko.adapters.kubernetes.client.ApiResponse.NoResponse;
import io.acko.adapters.kubernetes.client.ApiResponse.Rejected;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.kubernetes.client.KubernetesSettings;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Installs the webhook's objects with the credentials of the user who runs the CLI. It uses
 * server-side apply, under a field manager separate from the operator's.
 */
public final class WebhookInstaller {
  private static final String FIELD_MANAGER = "acko-install";
  private static final String REGISTRATION = "/apis/admissionregistration.k8s.io/v1/";
  private static final List<String> PLURALS =
      List.of("mutatingwebhookconfigurations", "validatingwebhookconfigurations");

  /** The cert-manager CA injection annotations. */
  private static final List<String> INJECTIONS =
      List.of(
          "cert-manager.io/inject-ca-from",
          "cert-manager.io/inject-ca-from-secret",
          "cert-manager.io/inject-apiserver-ca");

  private final KubernetesClient client;
  private final RestClient api;
  private final KubernetesSettings.WebhookObjects names;

  public WebhookInstaller(
      KubernetesClient client, RestClient api, KubernetesSettings.WebhookObjects names) {
    this.client = client;
    this.api = api;
    this.names = names;
  }

  /**
   * Applies all objects in a YAML text, replacing the Go operator's objects of the same name.
   *
   * @return error messages; empty on success
   */
  public List<String> apply(String manifests) {
    List<String> errors = new ArrayList<>();
    byte[] bytes = manifests.getBytes(StandardCharsets.UTF_8);
    for (HasMetadata object : client.load(new ByteArrayInputStream(bytes)).items()) {
      try {
        client.resource(object).fieldManager(FIELD_MANAGER).forceConflicts().serverSideApply();
      } catch (KubernetesClientException e) {
        errors.add(
            object.getKind()
                + " "
                + object.getMetadata().getName()
                + ": "
                + KubernetesFailureMapper.describe(e));
      }
    }
    return List.copyOf(errors);
  }

  /** Removes the cert-manager CA injection annotations, and returns any error messages. */
  public List<String> removeCaInjection() {
    JsonObject annotations = JsonObject.EMPTY;
    for (String injection : INJECTIONS) {
      annotations = annotations.with(injection, JsonNull.NULL);
    }
    JsonObject patch =
        JsonObject.EMPTY.with("metadata", JsonObject.EMPTY.with("annotations", annotations));
    List<String> errors = new ArrayList<>();
    for (int i = 0; i < PLURALS.size(); i++) {
      ApiPath path =
          new ApiPath(REGISTRATION + PLURALS.get(i)).below(names.configurations().get(i));
      error(api.patch(path, RestClient.ContentType.MERGE_PATCH, patch)).ifPresent(errors::add);
    }
    return List.copyOf(errors);
  }

  private static Optional<String> error(ApiResponse answer) {
    return switch (answer) {
      case Accepted _ -> Optional.empty();
      case Rejected rejected when rejected.code() == 404 -> Optional.empty();
      case Rejected rejected -> Optional.of(rejected.message());
      case NoResponse(Throwable cause) -> Optional.of(KubernetesFailureMapper.describe(cause));
    };
  }

  /** Returns the kind and name of other webhook configurations for the {@code acko.io} group. */
  public List<String> otherConfigurations() {
    List<String> competing = new ArrayList<>();
    for (String plural : PLURALS) {
      if (api.get(new ApiPath(REGISTRATION + plural)) instanceof Accepted(JsonObject body)) {
        body.list("items").maps().stream()
            .filter(WebhookInstaller::matchesAckoGroup)
            .map(configuration -> configuration.text("metadata", "name").orElse(""))
            .filter(name -> !names.configurations().contains(name))
            .forEach(name -> competing.add(plural + " " + name));
      }
    }
    return List.copyOf(competing);
  }

  private static boolean matchesAckoGroup(JsonObject configuration) {
    return configuration.list("webhooks").maps().stream()
        .flatMap(webhook -> webhook.list("rules").maps().stream())
        .map(rule -> rule.get("apiGroups").map(JsonValue::asList).orElse(JsonArray.EMPTY))
        .anyMatch(groups -> groups.texts().contains("acko.io"));
  }
}
