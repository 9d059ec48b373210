package io.acko.domain.manifest;

import io.acko.domain.claim.ClaimMark;
import io.acko.domain.cluster.CustomMetadata;
import io.acko.domain.cluster.ObjectNames;
import io.acko.domain.cluster.Rack;
import io.acko.domain.cluster.Volume;
import io.acko.domain.cluster.VolumeSource;
import io.acko.domain.decision.Manifest;
import io.acko.domain.document.ListValue;
import io.acko.domain.document.MapBuilder;
import io.acko.domain.document.MapValue;
import io.acko.domain.document.Value;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Builds the StatefulSet of a rack. */
public final class StatefulSetManifest {

  private StatefulSetManifest() {}

  /**
   * The desired StatefulSet.
   *
   * @param existing the current StatefulSet, whose immutable fields are kept
   */
  public static Manifest of(
      ClusterResource owner,
      Rack rack,
      int replicas,
      MapValue annotations,
      Optional<ObservedObject> existing) {
    ObjectNames names = owner.names();
    Optional<ClaimMark> mark = ClaimMark.of(owner, rack, existing);
    return Fragments.owned(
        owner,
        names.statefulSet(rack.id()),
        new CustomMetadata(new TreeMap<>(), annotations),
        MapValue.build()
            .put("serviceName", names.headlessService().name())
            .put("replicas", replicas)
            .put("podManagementPolicy", owner.spec().pod().podManagementPolicy().text())
            .put("updateStrategy", MapValue.of("type", "OnDelete"))
            .put("selector", Fragments.podSelector(names))
            .put("template", new PodTemplate(names, owner.spec(), rack, mark).build())
            .putUnlessEmpty("volumeClaimTemplates", claimTemplates(owner, rack, existing)));
  }

  /**
   * The {@code volumeClaimTemplates} of a rack.
   *
   * <p>They are immutable, so those of an existing StatefulSet keep their labels, their annotations
   * and their smaller size, and each PVC is updated instead. Recreating the StatefulSet would leave
   * its pods without a controller for a moment.
   */
  public static ListValue claimTemplates(
      ClusterResource owner, Rack rack, Optional<ObservedObject> existing) {
    Optional<ClaimMark> mark = ClaimMark.of(owner, rack, existing);
    List<Value> templates = new ArrayList<>();
    for (Volume volume : owner.spec().storageOf(rack).volumes()) {
      if (volume.source() instanceof VolumeSource.Claim claim) {
        Optional<MapValue> old = existing.flatMap(set -> claimTemplate(set, volume.name()));
        MapBuilder metadata = MapValue.build().put("name", volume.name());
        String size = claim.size();
        if (old.isPresent()) {
          MapValue kept = old.get().map("metadata");
          metadata.putUnlessEmpty("labels", kept.map("labels"));
          metadata.putUnlessEmpty("annotations", kept.map("annotations"));
          String oldSize = old.get().text("spec", "resources", "requests", "storage").orElse("");
          size = ClaimManifest.isLarger(oldSize, size) ? size : oldSize;
        } else {
          MapValue state =
              MapValue.build()
                  .putText(
                      ObjectNames.VOLUME_STATE, mark.flatMap(one -> one.firstState(volume.name())))
                  .build();
          metadata.put(
              "labels", ClaimManifest.labels(owner, rack.id(), volume.name(), claim.metadata()));
          metadata.put(
              "annotations",
              ClaimManifest.annotations(claim.metadata(), volume.cascadeDelete())
                  .overlaidBy(state));
        }
        templates.add(claimTemplate(metadata.build(), claim, size));
      }
    }
    return ListValue.of(templates);
  }

  private static Optional<MapValue> claimTemplate(ObservedObject set, String volume) {
    return set.body().map("spec").list("volumeClaimTemplates").maps().stream()
        .filter(template -> template.text("metadata", "name").equals(Optional.of(volume)))
        .findFirst();
  }

  private static MapValue claimTemplate(MapValue metadata, VolumeSource.Claim claim, String size) {
    MapValue spec =
        MapValue.build()
            .put("accessModes", claim.accessModes())
            .put("volumeMode", claim.mode())
            .putText("storageClassName", claim.storageClass())
            .put("selector", claim.selector())
            .put("resources", ClaimManifest.resources(size))
            .build();
    return MapValue.build()
        // Without these two, server-side apply would see a difference from the stored object.
        .put("apiVersion", "v1")
        .put("kind", "PersistentVolumeClaim")
        .put("metadata", metadata)
        .put("spec", spec)
        .build();
  }
}
