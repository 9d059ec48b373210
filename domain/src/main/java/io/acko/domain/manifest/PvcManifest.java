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
import java.util.Map;
import java.util.SortedMap;
import java.util.regex.Pattern;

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
    CustomMetadata user = CustomMetadata.NONE;

    if (pvc.volumeIn(owner.spec()).map(Volume::source).orElse(null)
        instanceof VolumeSource.PvcTemplate desired) {
      user = desired.metadata();
    }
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

  static JsonObject labels(ClusterResource owner, int rack, String volume, CustomMetadata user) {
    SortedMap<String, String> labels =
        ManifestFragments.labels(user.labels(), owner.names().rackLabels(rack));
    labels.put(ObjectNames.CLUSTER_UID_LABEL, owner.uid().text());
    labels.put(ObjectNames.VOLUME_LABEL, volume);
    return JsonObject.ofTexts(labels);
  }

  /**
   * Returns the annotations of a PVC. They omit {@link ObjectNames#VOLUME_STATE}, which records
   * whether a server may have written to the volume. That annotation is changed only by a separate
   * write with a precondition.
   */
  static JsonObject annotations(
      ClusterResource owner, CustomMetadata user, boolean cascadeDelete, PodProfile profile) {
    return user.annotations()
        .without(ObjectNames.VOLUME_STATE)
        .overlaidBy(profile.annotations())
        .overlaidBy(argoCdOptions(user.annotations()))
        .overlaidBy(RecordedDefaults.annotations(owner))
        .with(ObjectNames.CASCADE_DELETE, JsonValue.of(String.valueOf(cascadeDelete)));
  }

  static JsonObject resources(String size) {
    return JsonObject.of("requests", JsonObject.of("storage", size));
  }
}
