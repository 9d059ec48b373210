package io.acko.domain.manifest;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.RecordedDefaults;
import io.acko.domain.plan.Manifest;
import io.acko.domain.spec.CustomMetadata;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Volume;
import io.acko.domain.spec.VolumeSource;
import io.acko.domain.state.storage.Pvc;
import io.acko.domain.state.topology.PodProfile;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Builds the mutable fields of an existing PVC: labels, annotations and requested size. */
public final class PvcManifest {

  /**
   * Argo CD treats a PVC as its own if the instance label equals the name of an Application. These
   * options keep Argo CD from deleting the PVC and from reporting it as out of sync.
   */
  private static final JsonObject ARGO_CD_OPTIONS =
      JsonObject.build()
          .put(PersistedKey.ARGO_CD_SYNC_OPTIONS.key(), "Prune=false,Delete=false")
          .put(PersistedKey.ARGO_CD_COMPARE_OPTIONS.key(), "IgnoreExtraneous")
          .build();

  /**
   * The keys that are never removed, even if the spec once had them. They are records of the
   * operator or of Kubernetes, which also refuses to remove the annotation for the StorageClass.
   */
  private static final Pattern RECORDS =
      Pattern.compile("(acko|(pv|volume|volume\\.beta)\\.kubernetes)\\.io/.*");

  private PvcManifest() {}

  /** Returns the Argo CD annotations, with any options that the given annotations already set. */
  public static JsonObject argoCdOptions(JsonObject annotations) {
    JsonObjectBuilder merged = JsonObject.build();
    ARGO_CD_OPTIONS
        .texts()
        .forEach(
            (name, defaults) -> {
              Map<String, String> byKey = new LinkedHashMap<>();
              Pattern.compile(",")
                  .splitAsStream(annotations.text(name).orElse("") + "," + defaults)
                  .map(String::strip)
                  .filter(option -> !option.isEmpty())
                  .forEach(option -> byKey.putIfAbsent(option.split("=", -1)[0], option));
              merged.put(name, String.join(",", byKey.values()));
            });
    return merged.build();
  }

  /** The desired state of a PVC. {@link Pvc#nextRequest} decides its size. */
  public static Manifest of(ObservedCluster observed, Pvc pvc) {
    ClusterResource owner = observed.resource();
    PodProfile profile =
        PodProfile.on(observed.object(owner.names().statefulSet(pvc.rack())).orElse(pvc.object()));
    CustomMetadata user = customMetadata(observed, pvc).orElse(CustomMetadata.NONE);
    ObjectRef ref = pvc.object().ref();
    JsonObject metadata =
        JsonObject.build()
            .put("name", ref.name())
            .put("namespace", owner.key().namespace())
            .put("labels", labels(owner, pvc.rack(), pvc.volume(), user))
            .put(
                "annotations",
                annotations(owner, user, pvc.isCascadeDeleted(owner.spec()), profile))
            .build();
    return new Manifest(
        ref,
        JsonObject.build()
            .put("apiVersion", ref.kind().apiVersion())
            .put("kind", ref.kind().kind())
            .put("metadata", metadata)
            .put("spec", JsonObject.of("resources", resources(pvc.nextRequest(observed))))
            .build());
  }

  /**
   * Returns the merge patch that removes the labels and annotations that the spec no longer has,
   * and updates the {@link CustomMetadataIndex}; empty if neither is needed. The PVC of a removed
   * rack or volume keeps its keys, because the spec no longer describes that PVC.
   */
  public static Optional<JsonObject> removals(ObservedCluster observed, Pvc pvc) {
    Optional<CustomMetadata> user = customMetadata(observed, pvc);
    if (user.isEmpty()) {
      return Optional.empty();
    }
    String index = CustomMetadataIndex.of(user.get()).orElse("");
    Optional<String> recorded = pvc.object().annotation(ObjectNames.CUSTOM_METADATA);
    if (recorded.equals(Optional.of(index))) {
      return Optional.empty();
    }
    JsonObject desired = of(observed, pvc).body().map("metadata");
    List<JsonObject> removals =
        recorded
            .map(CustomMetadataIndex::parse)
            .orElseGet(() -> keysFromTemplate(observed, pvc))
            .filter(key -> key.valueIn(desired).isEmpty() && !RECORDS.matcher(key.name()).matches())
            .map(key -> key.copyFrom(desired))
            .toList();
    if (removals.isEmpty() && recorded.isEmpty() && index.isEmpty()) {
      return Optional.empty();
    }
    // An empty index stays on the PVC. Otherwise the template would count again, and the operator
    // would remove a key of the template that another tool has set since.
    JsonObject newIndex =
        JsonObject.of("annotations", JsonObject.of(ObjectNames.CUSTOM_METADATA, index));
    return Optional.of(removals.stream().reduce(newIndex, JsonObject::overlaidBy));
  }

  /**
   * Returns the keys that a PVC got from its template. The template is immutable, so a new PVC also
   * gets keys that the user has removed from the spec long ago.
   */
  private static Stream<CustomMetadataIndex.Key> keysFromTemplate(
      ObservedCluster observed, Pvc pvc) {
    JsonObject present = pvc.object().body().map("metadata");
    return observed
        .object(observed.names().statefulSet(pvc.rack()))
        .flatMap(set -> StatefulSetManifest.claimTemplate(set, pvc.volume()))
        .map(template -> template.map("metadata"))
        .stream()
        .flatMap(
            template ->
                CustomMetadataIndex.keysOf(template)
                    .filter(key -> key.valueIn(template).equals(key.valueIn(present))));
  }

  private static Optional<CustomMetadata> customMetadata(ObservedCluster observed, Pvc pvc) {
    return pvc.volumeIn(observed.spec()).map(Volume::source).orElse(null)
            instanceof VolumeSource.PvcTemplate desired
        ? Optional.of(desired.metadata())
        : Optional.empty();
  }

  static JsonObject labels(ClusterResource owner, int rack, String volume, CustomMetadata user) {
    SortedMap<String, String> labels =
        ManifestFragments.labels(user.labels(), owner.names().rackLabels(rack));
    labels.put(ObjectNames.CLUSTER_UID_LABEL, owner.uid().text());
    labels.put(ObjectNames.VOLUME_LABEL, volume);
    return JsonObject.ofTexts(labels);
  }

  /**
   * Returns the annotations of a PVC. They omit the records that only a separate write with a
   * precondition may change, such as whether a server may have written to the volume.
   */
  static JsonObject annotations(
      ClusterResource owner, CustomMetadata user, boolean cascadeDelete, PodProfile profile) {
    return user.annotations()
        .without(ObjectNames.VOLUME_STATE)
        .without(ObjectNames.STALE)
        .without(ObjectNames.CUSTOM_METADATA)
        .overlaidBy(profile.annotations())
        .overlaidBy(argoCdOptions(user.annotations()))
        .overlaidBy(RecordedDefaults.annotations(owner))
        .with(ObjectNames.CASCADE_DELETE, JsonValue.of(String.valueOf(cascadeDelete)));
  }

  static JsonObject resources(String size) {
    return JsonObject.of("requests", JsonObject.of("storage", size));
  }
}
