package io.acko.adapters.kubernetes.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.acko.adapters.crd.mapping.BoundedJson;
import io.acko.adapters.crd.mapping.ModelSerialization;
import io.acko.domain.admission.SpecLimits;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import tools.jackson.core.type.TypeReference;

/**
 * Reads the lists and watch events of the informers, so that one unreadable object cannot break
 * them. An unreadable object stays in the cache, and its metadata records why it could not be read.
 */
public final class LenientSerialization extends ModelSerialization {
  /**
   * Registers the kinds that arrive without a class to read them into: in a watch event, or in the
   * manifests of the webhook. Without {@link Status}, a watch would not notice that it has expired.
   */
  public LenientSerialization() {
    List.of(
            Status.class,
            Pod.class,
            StatefulSet.class,
            PersistentVolumeClaim.class,
            Service.class,
            ConfigMap.class,
            PodDisruptionBudget.class,
            NetworkPolicy.class,
            MutatingWebhookConfiguration.class,
            ValidatingWebhookConfiguration.class)
        .forEach(this::registerKubernetesResource);
  }

  /** Returns why a part of a cached object could not be read; empty if the object is complete. */
  public static Optional<String> unreadable(HasMetadata object) {
    return Optional.ofNullable(
            object.getMetadata().getAdditionalProperties().get(SpecLimits.UNREADABLE))
        .map(Object::toString);
  }

  @Override
  public <T> T unmarshal(InputStream input, TypeReference<T> type) {
    byte[] bytes;
    try (input) {
      bytes = input.readAllBytes();
    } catch (IOException e) {
      throw new KubernetesClientException("cannot read the response", e);
    }
    Optional<JsonObject> parsed = BoundedJson.ofApiServer(bytes);
    if (parsed.isEmpty()) {
      return super.unmarshal(new ByteArrayInputStream(bytes), type);
    }
    JsonObject response = mapObjects(parsed.get(), LenientSerialization::marked);
    try {
      return bind(response, type);
    } catch (RuntimeException _) {
      return bind(mapObjects(response, object -> bindable(object, response, type)), type);
    }
  }

  private <T> T bind(JsonObject json, TypeReference<T> type) {
    return super.unmarshal(new ByteArrayInputStream(JsonPrinter.print(json).getBytes(UTF_8)), type);
  }

  /** Keeps only the metadata of an object that does not fit the client's model class. */
  private JsonObject bindable(JsonObject object, JsonObject response, TypeReference<?> type) {
    try {
      bind(response.has("items") ? response.with("items", JsonArray.of(object)) : response, type);
      return object;
    } catch (RuntimeException _) {
      JsonObject identity =
          JsonObject.build()
              .put("apiVersion", object.get("apiVersion"))
              .put("kind", object.get("kind"))
              .put("metadata", object.map("metadata"))
              .build();
      return withCause(identity, "a field has an unexpected type or value");
    }
  }

  /** Applies a change to each item of a list, or to the object of a watch event. */
  private static JsonObject mapObjects(JsonObject response, UnaryOperator<JsonObject> change) {
    if (response.has("items")) {
      return response.with(
          "items", JsonArray.of(response.list("items").maps().stream().map(change).toList()));
    }
    return response.has("object")
        ? response.with("object", change.apply(response.map("object")))
        : response;
  }

  /**
   * {@link BoundedJson} leaves out a field that is too large or nested too deeply, and notes the
   * reason in the parent of that field. This method passes such a reason to {@link #withCause}. It
   * also drops the managed fields of every object, which are about half of its size.
   */
  private static JsonObject marked(JsonObject whole) {
    JsonObject object = UncachedReader.stripped(whole);
    return object.entries().values().stream()
        .flatMap(section -> section.asMap().text(SpecLimits.UNREADABLE).stream())
        .findFirst()
        .map(why -> withCause(object, why))
        .orElse(object);
  }

  /**
   * Records in the metadata why a part is unreadable. The spec gets the same mark, which makes our
   * own resources fail validation. If the unreadable part is in the status, the spec is not marked,
   * because the operator rewrites the status.
   */
  private static JsonObject withCause(JsonObject object, String why) {
    JsonObject mark = JsonObject.of(SpecLimits.UNREADABLE, why);
    JsonObject marked = object.overlaidBy(JsonObject.of("metadata", mark));
    return why.startsWith("status.") ? marked : marked.overlaidBy(JsonObject.of("spec", mark));
  }
}
