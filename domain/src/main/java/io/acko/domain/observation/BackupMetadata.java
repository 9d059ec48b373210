package io.acko.domain.observation;

import io.acko.domain.api.Provisional;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.BackupKey;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;

/** The metadata of a backup, restore or schedule. */
@Provisional
public record BackupMetadata(
    BackupKey key,
    Uid uid,
    ResourceVersion version,
    long generation,
    Instant created,
    boolean deleting,
    SortedMap<String, String> labels,
    SortedMap<String, String> annotations) {

  public BackupMetadata {
    labels = ImmutableSortedMap.copyOf(labels);
    annotations = ImmutableSortedMap.copyOf(annotations);
  }

  /** Reads the metadata of an object that the API server has returned. */
  public static BackupMetadata read(BackupKind kind, JsonObject object) {
    JsonObject metadata = object.map("metadata");
    return new BackupMetadata(
        new BackupKey(
            kind, metadata.text("namespace").orElse(""), metadata.text("name").orElse("")),
        new Uid(metadata.text("uid").orElse("")),
        new ResourceVersion(metadata.text("resourceVersion").orElse("")),
        metadata.integer("generation").orElse(0),
        metadata.text("creationTimestamp").map(Instant::parse).orElse(Instant.EPOCH),
        metadata.text("deletionTimestamp").isPresent(),
        metadata.map("labels").texts(),
        metadata.map("annotations").texts());
  }

  public String name() {
    return key.name();
  }

  /**
   * Returns the force-reconcile annotations that are set. The annotation has several accepted
   * names.
   */
  public List<ForceRetryAnnotation> retryTokens() {
    return annotations.entrySet().stream()
        .filter(entry -> ForceRetryAnnotation.KEYS.contains(entry.getKey()))
        .map(entry -> new ForceRetryAnnotation(entry.getKey(), entry.getValue()))
        .toList();
  }

  BackupMetadata withVersion(ResourceVersion other) {
    return new BackupMetadata(key, uid, other, generation, created, deleting, labels, annotations);
  }
}
