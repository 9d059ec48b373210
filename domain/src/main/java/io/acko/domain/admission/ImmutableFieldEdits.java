package io.acko.domain.admission;

import io.acko.domain.failure.Advice;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.RejectionRules;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.Volume;
import io.acko.domain.spec.VolumeSource;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the spec with the immutable fields of the existing StatefulSets. The spec sets two such
 * fields: {@code podManagementPolicy} and {@code volumeClaimTemplates}.
 *
 * <p>Validation normally rejects an edit of these fields, by comparing with the earlier spec in the
 * status. If the status lacks that spec, the edit reaches the API server. The failure is then
 * permanent if the API server refuses the update and the spec differs from the StatefulSet. Neither
 * fact is enough alone, because a mutating webhook can cause each of them.
 */
public final class ImmutableFieldEdits {
  private ImmutableFieldEdits() {}

  /**
   * Returns a permanent failure that names the edited fields, if such an edit explains why the
   * write of {@code target} failed. Returns any other failure unchanged.
   */
  public static Failure explain(ReconcileDecision decision, ObjectRef target, Failure failure) {
    if (!RejectionRules.isImmutableFieldError(failure)) {
      return failure;
    }
    List<Field> edits =
        RackTopology.of(decision.observed())
            .named(target.name())
            .filter(set -> !hasAcceptedTheseValues(decision, set))
            .map(set -> differences(decision.observed().spec(), set))
            .orElse(List.of());
    if (edits.isEmpty()) {
      return failure;
    }
    return new Failure.Explained(
        new Failure.Rejected(FailureReason.REJECTED_BY_API_SERVER, failure.message()),
        edits.stream().map(edit -> edit.describe(target.name())).collect(Collectors.joining(" | ")),
        Advice.of(edits.stream().map(Field::undo).collect(Collectors.joining(", and "))));
  }

  /** Returns whether every rack has a StatefulSet whose immutable fields agree with the spec. */
  static boolean matchesStatefulSets(ClusterSpec spec, ObservedCluster observed) {
    RackTopology topology = RackTopology.of(observed);
    return spec.racks().stream().allMatch(rack -> topology.forRack(rack.id()).isPresent())
        && topology.statefulSets().stream().allMatch(set -> differences(spec, set).isEmpty());
  }

  /**
   * Returns whether this operator has written the same values to the StatefulSet before. A
   * difference then comes from a mutating webhook. The values are the same if the manifest is
   * unchanged, or if validation has compared the rack with the applied spec.
   */
  private static boolean hasAcceptedTheseValues(ReconcileDecision decision, RackStatefulSet set) {
    Optional<String> digest = set.object().body().text("metadata", "annotations", Manifest.DIGEST);
    if (digest.isEmpty()) {
      return false;
    }
    return decision
            .observed()
            .resource()
            .appliedSpec()
            .flatMap(spec -> spec.rack(set.id()))
            .isPresent()
        || decision.plan().steps().stream()
            .anyMatch(
                step ->
                    step instanceof WriteStep.Apply apply
                        && apply.manifest().digest().equals(digest.get()));
  }

  private static List<Field> differences(ClusterSpec spec, RackStatefulSet set) {
    List<Field> fields = new ArrayList<>();
    fields.add(
        new Field(
            "spec.podSpec.podManagementPolicy",
            spec.pod().podManagementPolicy().text(),
            set.object().body().text("spec", "podManagementPolicy").orElse("OrderedReady")));
    spec.rack(set.id()).ifPresent(rack -> fields.addAll(storageFields(spec, rack, set)));
    return fields.stream().filter(field -> !field.desired().equals(field.existing())).toList();
  }

  private static List<Field> storageFields(ClusterSpec spec, Rack rack, RackStatefulSet set) {
    String path =
        rack.storage().isPresent()
            ? "spec.rackConfig.racks[" + spec.racks().indexOf(rack) + "].storage.volumes"
            : "spec.storage.volumes";
    List<Field> fields = new ArrayList<>();
    fields.add(
        new Field(
            "the persistent volumes in " + path,
            sorted(spec.storageOf(rack).pvcVolumes().stream().map(Volume::name)),
            sorted(set.pvcTemplateNames())));
    List<Volume> volumes = spec.storageOf(rack).volumes();
    for (JsonObject template :
        set.object().body().objects("spec", "volumeClaimTemplates").toList()) {
      for (Volume volume : volumes) {
        if (template.map("metadata").has("name", volume.name())
            && volume.source() instanceof VolumeSource.PvcTemplate desired) {
          String prefix = path + "[" + volumes.indexOf(volume) + "].source.persistentVolume.";
          fields.addAll(pvcFields(prefix, desired, template.map("spec")));
        }
      }
    }
    return fields;
  }

  /**
   * The size and the metadata are left out, because the operator changes them on each PVC instead.
   */
  private static List<Field> pvcFields(
      String prefix, VolumeSource.PvcTemplate desired, JsonObject existing) {
    return List.of(
        new Field(
            prefix + "storageClass",
            desired.storageClass().orElse(""),
            existing.text("storageClassName").orElse("")),
        new Field(
            prefix + "volumeMode",
            desired.mode(),
            existing.text("volumeMode").orElse("Filesystem")),
        new Field(
            prefix + "accessModes",
            String.join(", ", desired.accessModes().texts()),
            String.join(", ", existing.list("accessModes").texts())),
        new Field(
            prefix + "selector",
            desired.selector().map(JsonPrinter::print).orElse(""),
            existing.get("selector").map(JsonPrinter::print).orElse("")));
  }

  private static String sorted(Stream<String> names) {
    return String.join(", ", names.sorted().toList());
  }

  /** A field's value in the spec and in the StatefulSet. An unset value is empty. */
  private record Field(String name, String desired, String existing) {
    String undo() {
      return existing.isEmpty() ? "remove " + name : "set " + name + " back to '" + existing + "'";
    }

    String describe(String set) {
      return "%s cannot be changed to '%s', because that is immutable in StatefulSet %s; %s"
          .formatted(
              name,
              desired,
              set,
              existing.isEmpty() ? "remove that value" : "go back to '" + existing + "'");
    }
  }
}
