package io.acko.adapters.crd.mapping;

import io.acko.domain.admission.SpecLimits;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Converts a stored AerospikeCluster to the domain model. Never fails on its content.
 *
 * <p>Clusters are watched as generic resources, because a typed informer fails on the whole list if
 * one resource was stored under a different schema.
 */
public final class ClusterMapping {
  private ClusterMapping() {}

  /** Returns the metadata, spec and status of an AerospikeCluster. */
  public static ClusterResource read(GenericKubernetesResource cluster) {
    JsonObject spec = JsonConverter.read(cluster.getAdditionalProperties().get("spec")).asMap();
    JsonObject status = JsonConverter.read(cluster.getAdditionalProperties().get("status")).asMap();
    ObjectMeta stored = cluster.getMetadata();
    ObjectMeta meta = stored == null ? new ObjectMeta() : stored;
    TreeMap<String, String> annotations = new TreeMap<>();
    if (meta.getAnnotations() != null) {
      meta.getAnnotations().forEach((key, value) -> annotations.put(key, text(value)));
    }
    TreeSet<String> finalizers = new TreeSet<>();
    if (meta.getFinalizers() != null) {
      finalizers.addAll(meta.getFinalizers());
    }
    return new ClusterResource(
        new ClusterKey(text(meta.getNamespace()), text(meta.getName())),
        new Uid(text(meta.getUid())),
        new ResourceVersion(text(meta.getResourceVersion())),
        Objects.requireNonNullElse(meta.getGeneration(), 0L),
        meta.getDeletionTimestamp() != null,
        finalizers,
        annotations,
        ClusterSpec.read(SpecLimits.bounded(spec)),
        StatusMapping.read(status));
  }

  private static String text(@Nullable String text) {
    return text == null ? "" : text;
  }
}
