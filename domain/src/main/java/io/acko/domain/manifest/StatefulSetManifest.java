package io.acko.domain.manifest;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.RecordedDefaults;
import io.acko.domain.plan.Manifest;
import io.acko.domain.spec.CustomMetadata;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.Volume;
import io.acko.domain.spec.VolumeSource;
import io.acko.domain.state.storage.VolumeInitMarker;
import io.acko.domain.state.topology.PodProfile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Builds the StatefulSet of a rack. */
public final class StatefulSetManifest {

  private StatefulSetManifest() {}

  /**
   * The desired StatefulSet.
   *
   * @param claimTemplates the result of {@link #claimTemplates}
   * @param agentImage the result of {@link AgentImage#forNewTemplate}
   * @param keptTemplate a stored pod template without the agent, whose containers stay
   */
  public static Manifest of(
      ClusterResource owner,
      Rack rack,
      int replicas,
      JsonObject annotations,
      Optional<VolumeInitMarker> mark,
      DefaultSecurityContext security,
      JsonArray claimTemplates,
      String agentImage,
      Optional<JsonObject> keptTemplate) {
    ObjectNames names = owner.names();
    PodTemplate template = new PodTemplate(names, owner.spec(), rack, mark, security, agentImage);
    return ManifestFragments.owned(
        owner,
        names.statefulSet(rack.id()),
        new CustomMetadata(
            new TreeMap<>(),
            annotations
                .overlaidBy(security.profile().annotations())
                .overlaidBy(RecordedDefaults.annotations(owner))),
        JsonObject.build()
            .put("serviceName", names.headlessService().name())
            .put("replicas", replicas)
            .put("podManagementPolicy", owner.spec().pod().podManagementPolicy().text())
            .put("updateStrategy", JsonObject.of("type", "OnDelete"))
            .put("selector", ManifestFragments.podSelector(names))
            .put(
                "template",
                keptTemplate
                    .map(stored -> StoredTemplate.updated(stored, template))
                    .orElseGet(template::build))
            .putUnlessEmpty("volumeClaimTemplates", claimTemplates));
  }

  /**
   * The {@code volumeClaimTemplates} of a rack.
   *
   * <p>The templates are immutable. In an existing StatefulSet, they therefore keep their order,
   * labels, annotations and size, and the operator updates each PVC instead. The operator does not
   * recreate the StatefulSet for such a change, because that would leave its pods without a
   * controller for a moment.
   */
  public static JsonArray claimTemplates(
      ClusterResource owner, Rack rack, Optional<ObservedObject> existing, PodProfile profile) {
    Optional<VolumeInitMarker> mark = VolumeInitMarker.of(owner, rack, existing);
    List<JsonValue> templates = new ArrayList<>();
    for (Volume volume : owner.spec().storageOf(rack).volumes()) {
      if (volume.source() instanceof VolumeSource.PvcTemplate pvc) {
        Optional<JsonObject> old = existing.flatMap(set -> claimTemplate(set, volume.name()));
        JsonObjectBuilder metadata = JsonObject.build().put("name", volume.name());
        String size = pvc.size();
        if (old.isPresent()) {
          JsonObject kept = old.get().map("metadata");
          metadata.putUnlessEmpty("labels", kept.map("labels"));
          metadata.putUnlessEmpty("annotations", kept.map("annotations"));
          size = old.get().text("spec", "resources", "requests", "storage").orElse(size);
        } else {
          JsonObject state =
              JsonObject.build()
                  .putText(
                      ObjectNames.VOLUME_STATE, mark.flatMap(one -> one.firstState(volume.name())))
                  .build();
          metadata.put(
              "labels", PvcManifest.labels(owner, rack.id(), volume.name(), pvc.metadata()));
          metadata.put(
              "annotations",
              PvcManifest.annotations(owner, pvc.metadata(), volume.cascadeDelete(), profile)
                  .overlaidBy(state));
        }
        templates.add(claimTemplate(metadata.build(), pvc, size));
      }
    }
    List<String> order =
        existing.stream()
            .flatMap(set -> set.body().objects("spec", "volumeClaimTemplates"))
            .map(StatefulSetManifest::name)
            .toList();
    templates.sort(Comparator.comparingInt(template -> order.indexOf(name(template.asMap()))));
    return JsonArray.of(templates);
  }

  private static String name(JsonObject template) {
    return template.text("metadata", "name").orElse("");
  }

  static Optional<JsonObject> claimTemplate(ObservedObject set, String volume) {
    return set.body()
        .objects("spec", "volumeClaimTemplates")
        .filter(template -> name(template).equals(volume))
        .findFirst();
  }

  private static JsonObject claimTemplate(
      JsonObject metadata, VolumeSource.PvcTemplate pvc, String size) {
    JsonObject spec =
        JsonObject.build()
            .put("accessModes", pvc.accessModes())
            .put("volumeMode", pvc.mode())
            .putText("storageClassName", pvc.storageClass())
            .put("selector", pvc.selector())
            .put("resources", PvcManifest.resources(size))
            .build();
    return JsonObject.build()
        // Without these two fields, server-side apply would see a difference from the stored
        // object.
        .put("apiVersion", "v1")
        .put("kind", "PersistentVolumeClaim")
        .put("metadata", metadata)
        .put("spec", spec)
        .build();
  }
}
