package io.acko.adapters.kubernetes.webhook;

import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.ApiResponse.Accepted;
import io.acko.adapters.kubernetes.client.ApiResponse.NoResponse;
import io.acko.adapters.kubernetes.client.ApiResponse.Rejected;
import io.acko.adapters.kubernetes.client.GuardedJsonPatch;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.kubernetes.client.KubernetesSettings;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.application.port.kubernetes.WebhookCertificateStore;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WritePrecondition;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Stores the certificates in a Secret and the CA bundles in the two webhook configurations.
 *
 * <p>These objects are polled rather than watched: they are few and small, and the RBAC role grants
 * access only by name.
 */
public final class KubernetesWebhookCertificateStore implements WebhookCertificateStore {
  private static final String SECRET_TYPE = "kubernetes.io/tls";

  private final RestClient api;
  private final KubernetesFailureMapper mapper;
  private final KubernetesSettings.WebhookObjects names;
  private final String fieldManager;

  public KubernetesWebhookCertificateStore(
      RestClient api,
      KubernetesFailureMapper mapper,
      KubernetesSettings.WebhookObjects names,
      String fieldManager) {
    this.api = api;
    this.mapper = mapper;
    this.names = names;
    this.fieldManager = fieldManager;
  }

  @Override
  public ReadResult<Keys> keys() {
    return found(secrets().below(names.secret())).map(KubernetesWebhookCertificateStore::keys);
  }

  private static Keys keys(JsonObject secret) {
    SortedMap<String, String> entries = new TreeMap<>();
    secret.map("data").texts().forEach((name, text) -> entries.put(name, decoded(text)));
    return new Keys(entries, Optional.of(WritePrecondition.of(secret)));
  }

  @Override
  public StepOutcome save(Keys keys) {
    SortedMap<String, String> encoded = new TreeMap<>(keys.entries());
    encoded.replaceAll((_, text) -> encoded(text));
    JsonObject data = JsonObject.ofTexts(encoded);
    return mapper.write(
        () ->
            keys.seen().isEmpty()
                ? api.create(secrets().with("fieldManager", fieldManager), secret(data))
                : api.patch(
                    secrets().below(names.secret()).with("fieldManager", fieldManager),
                    RestClient.ContentType.JSON_PATCH,
                    GuardedJsonPatch.ofVersion(keys.seen().get()).add("/data", data).build()));
  }

  private JsonObject secret(JsonObject data) {
    return JsonConverter.fromModel(
        new SecretBuilder()
            .withNewMetadata()
            .withName(names.secret())
            .withNamespace(names.namespace())
            .endMetadata()
            .withType(SECRET_TYPE)
            .withData(data.texts())
            .build());
  }

  @Override
  public Reading<List<Registration>> registrations() {
    List<Registration> registrations = new ArrayList<>();
    for (String name : names.configurations()) {
      switch (found(configuration(name))) {
        case ReadResult.Found(JsonObject object) -> registrations.add(registration(name, object));
        case ReadResult.NotFound<JsonObject> _ -> {}
        case ReadResult.Unknown<JsonObject>(String why) -> {
          return new Reading.Unknown<>(name + ": " + why);
        }
      }
    }
    return new Reading.Known<>(List.copyOf(registrations));
  }

  private static Registration registration(String name, JsonObject object) {
    boolean injected =
        object.map("metadata").map("annotations").entries().keySet().stream()
            .anyMatch(key -> key.startsWith("cert-manager.io/inject-"));
    return new Registration(
        name,
        WritePrecondition.of(object),
        injected,
        object.list("webhooks").maps().stream()
            .map(webhook -> decoded(webhook.text("clientConfig", "caBundle").orElse("")))
            .toList());
  }

  @Override
  public StepOutcome setCaBundle(Registration registration, String bundle) {
    GuardedJsonPatch patch = GuardedJsonPatch.ofVersion(registration.seen());
    for (int i = 0; i < registration.bundles().size(); i++) {
      patch = patch.add("/webhooks/" + i + "/clientConfig/caBundle", JsonValue.of(encoded(bundle)));
    }
    JsonValue body = patch.build();
    return mapper.write(
        () ->
            api.patch(
                configuration(registration.name()).with("fieldManager", fieldManager),
                RestClient.ContentType.JSON_PATCH,
                body));
  }

  private ReadResult<JsonObject> found(ApiPath path) {
    try {
      return switch (api.get(path)) {
        case Accepted(JsonObject body) -> new ReadResult.Found<>(body);
        case Rejected rejected when rejected.code() == 404 -> new ReadResult.NotFound<>();
        case Rejected rejected -> new ReadResult.Unknown<>(rejected.message());
        case NoResponse(Throwable cause) ->
            new ReadResult.Unknown<>(KubernetesFailureMapper.describe(cause));
      };
    } catch (RuntimeException e) {
      return new ReadResult.Unknown<>(String.valueOf(e));
    }
  }

  private ApiPath secrets() {
    return ApiPath.collection(names.namespace(), "v1", "secrets");
  }

  /** The name determines whether the configuration is mutating or validating. */
  private ApiPath configuration(String name) {
    String type = name.equals(names.mutating()) ? "mutating" : "validating";
    return ApiPath.clusterScoped(
        "admissionregistration.k8s.io/v1", type + "webhookconfigurations", name);
  }

  private static String encoded(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  private static String decoded(String text) {
    try {
      return new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException noBase64) {
      return "";
    }
  }
}
