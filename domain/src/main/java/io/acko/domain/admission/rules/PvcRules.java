package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifMissingOr;
import static io.acko.domain.admission.rules.FieldCheck.ifNotOneOf;

import io.acko.domain.json.Quantity;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.Volume;
import io.acko.domain.spec.VolumeInitMethod;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Validates the size, modes and init and wipe methods of PVCs. */
final class PvcRules {
  private static final String CLAIM = "spec.storage.volumes[*].source.persistentVolume";
  private static final Set<String> MODES = Set.of("Filesystem", "Block");
  private static final Set<String> ACCESS_MODES =
      Set.of("ReadWriteOnce", "ReadOnlyMany", "ReadWriteMany", "ReadWriteOncePod");
  private static final String[] METHODS = {"initMethod", "wipeMethod"};

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.error(
              "volume-size-malformed",
              CLAIM + ".size",
              "'{}' is not a valid volume size",
              "use a positive quantity, such as 10Gi",
              ifMissingOr(size -> !isSize(size)).in(PvcRules::pvcs, "size")),
          ValidationRule.error(
              "volume-mode-unknown",
              CLAIM + ".volumeMode",
              "'{}' is not a valid volume mode",
              "use Filesystem or Block",
              ifNotOneOf(MODES).in(PvcRules::pvcs, "volumeMode")),
          ValidationRule.error(
              "volume-access-mode-unknown",
              CLAIM + ".accessModes[*]",
              "'{}' is not a valid access mode",
              "use ReadWriteOnce, ReadWriteOncePod, ReadWriteMany or ReadOnlyMany",
              ifNotOneOf(ACCESS_MODES).in(PvcRules::pvcs, "accessModes[*]")),
          ValidationRule.error(
              "volume-method-unknown",
              "spec.storage.**.*Method",
              "'{}' is not a valid init or wipe method",
              "use none, deleteFiles, dd, blkdiscard or headerCleanup",
              input -> methods(input).filter(PvcRules::isUnknown).map(SpecField::invalid)),
          ValidationRule.warning(
              "volume-method-unsupported",
              "spec.storage.**.*Method",
              "'{}' does not work on a volume with volumeMode: {}",
              "use one of {}",
              PvcRules::unsupportedMethods),
          ValidationRule.warning(
              "volume-method-without-claim",
              "spec.storage.volumes[*].*Method",
              "'{}' has no effect on a volume that is not a persistentVolume",
              "remove it, or use a persistentVolume source",
              ifNotOneOf(List.of(VolumeInitMethod.NONE.text()))
                  .in(StorageRules::volumesWithoutPvc, METHODS)),
          ValidationRule.warning(
              "volume-method-late",
              "spec.storage",
              "the new init or wipe method of volume {} has no effect on existing racks, "
                  + "because their PVC templates are immutable",
              "add new racks to use it",
              UpdateRules.of(PvcRules::late)));

  private PvcRules() {}

  static Stream<SpecField> pvcs(ValidationInput input) {
    return StorageRules.volumes(input)
        .flatMap(volume -> volume.at("source", "persistentVolume").ifPresent());
  }

  static boolean isSize(String text) {
    return Quantity.parse(text).filter(size -> size.signum() > 0).isPresent();
  }

  /** Returns the method fields of all volumes and of the default volume policies. */
  private static Stream<SpecField> methods(ValidationInput input) {
    Stream<SpecField> policies =
        input
            .storages()
            .flatMap(storage -> storage.select("filesystemVolumePolicy", "blockVolumePolicy"));
    return Stream.concat(StorageRules.volumes(input), policies)
        .flatMap(owner -> owner.select(METHODS));
  }

  /** Parses a method field; {@code blkdiscardWithHeaderCleanup} is valid only as a wipe method. */
  private static Optional<VolumeInitMethod> method(SpecField field) {
    return Stream.of(VolumeInitMethod.values())
        .filter(method -> field.is(method.text()))
        .filter(
            method ->
                method != VolumeInitMethod.BLKDISCARD_WITH_HEADER_CLEANUP
                    || field.path().endsWith("wipeMethod"))
        .findFirst();
  }

  private static boolean isUnknown(SpecField field) {
    return field.text().isPresent() && method(field).isEmpty();
  }

  /**
   * Reports the PVC volumes of existing racks that had no init or wipe method before the update,
   * and have one now. That is too late: the operator erases only PVCs whose template it marked when
   * it created the StatefulSet.
   */
  private static Stream<RuleMatch> late(ValidationInput before, ValidationInput after) {
    ClusterSpec was = before.cluster();
    ClusterSpec is = after.cluster();
    TreeSet<String> late = new TreeSet<>();
    for (Rack rack : is.racks()) {
      was.rack(rack.id()).stream()
          .flatMap(one -> was.storageOf(one).pvcVolumes().stream())
          .filter(volume -> !volume.hasInitOrWipeMethod())
          .map(Volume::name)
          .filter(
              name ->
                  is.storageOf(rack)
                      .pvcVolume(name)
                      .filter(Volume::hasInitOrWipeMethod)
                      .isPresent())
          .forEach(late::add);
    }
    return late.isEmpty()
        ? Stream.empty()
        : Stream.of(after.spec().at("storage").missing(String.join(", ", late)));
  }

  private static Stream<RuleMatch> unsupportedMethods(ValidationInput input) {
    Stream<RuleMatch> ofVolumes =
        StorageRules.volumes(input)
            .filter(volume -> volume.at("source", "persistentVolume").isPresent())
            .flatMap(
                volume ->
                    unsupportedMethods(
                        volume, volume.at("source", "persistentVolume", "volumeMode").is("Block")));
    Stream<RuleMatch> ofPolicies =
        input
            .storages()
            .flatMap(
                storage ->
                    Stream.concat(
                        unsupportedMethods(
                            storage.at("filesystemVolumePolicy"), /* block= */ false),
                        unsupportedMethods(storage.at("blockVolumePolicy"), /* block= */ true)));
    return Stream.concat(ofVolumes, ofPolicies);
  }

  private static Stream<RuleMatch> unsupportedMethods(SpecField owner, boolean block) {
    return owner
        .select(METHODS)
        .filter(field -> method(field).filter(method -> !method.supports(block)).isPresent())
        .map(field -> field.invalid(block ? "Block" : "Filesystem", supportedMethods(block)));
  }

  private static String supportedMethods(boolean block) {
    return Stream.of(VolumeInitMethod.values())
        .filter(method -> method.supports(block))
        .map(VolumeInitMethod::text)
        .sorted()
        .collect(Collectors.joining(", "));
  }
}
