package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifMissingOr;
import static io.acko.domain.admission.rules.FieldCheck.ifNotAtLeast;
import static io.acko.domain.admission.rules.FieldCheck.ifNotOneOf;

import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Quantity;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.Volume;
import io.acko.domain.spec.VolumeInitMethod;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Claims: how large they are, how they are attached, and what is done to them. */
final class PvcRules {
  private static final String CLAIM = "spec.storage.volumes[*].source.persistentVolume";
  private static final Set<String> MODES = Set.of("Filesystem", "Block");
  private static final Set<String> ACCESS_MODES =
      Set.of("ReadWriteOnce", "ReadOnlyMany", "ReadWriteMany", "ReadWriteOncePod");
  private static final String[] METHODS = {"initMethod", "wipeMethod"};

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.refusing(
              "volume-size-malformed",
              CLAIM + ".size",
              "'{}' is no size of a volume",
              "write a size above zero, such as 10Gi",
              ifMissingOr(size -> !isSize(size)).in(PvcRules::claims, "size")),
          ValidationRule.refusing(
              "volume-mode-unknown",
              CLAIM + ".volumeMode",
              "'{}' is no mode of a volume",
              "write Filesystem or Block",
              ifNotOneOf(MODES).in(PvcRules::claims, "volumeMode")),
          ValidationRule.refusing(
              "volume-access-mode-unknown",
              CLAIM + ".accessModes[*]",
              "'{}' is no access mode of a volume",
              "write ReadWriteOnce",
              ifNotOneOf(ACCESS_MODES).in(PvcRules::claims, "accessModes[*]")),
          ValidationRule.refusing(
              "volume-method-unknown",
              "spec.storage.**.*Method",
              "'{}' is no way to prepare or clear a volume",
              "write none, deleteFiles, dd, blkdiscard or headerCleanup",
              subject -> methods(subject).filter(PvcRules::isUnknown).map(SpecField::spot)),
          ValidationRule.telling(
              "volume-method-unfit",
              "spec.storage.**.*Method",
              "'{}' cannot be done to a volume of mode {}",
              "write one of {}",
              PvcRules::unfit),
          ValidationRule.telling(
              "volume-method-without-claim",
              "spec.storage.volumes[*].*Method",
              "'{}' has no effect: only of a claim is it known whether it is new",
              "remove it, or take a persistentVolume",
              ifNotOneOf(List.of(VolumeInitMethod.NONE.text()))
                  .in(StorageRules::volumesWithoutClaim, METHODS)),
          ValidationRule.telling(
              "volume-method-late",
              "spec.storage",
              "asks that claims of {} be emptied, which StatefulSets that are there never do: they"
                  + " keep what they make claims of",
              "take new racks for it, whose StatefulSets are made with it",
              UpdateRules.of(PvcRules::late)),
          ValidationRule.refusing(
              "cleanup-threads-not-positive",
              "spec.storage.cleanupThreads",
              "is {}, which would clean up nothing",
              "write 1 or more, or remove it",
              ifNotAtLeast(1).in(ValidationInput::storages, "cleanupThreads")));

  private PvcRules() {}

  static Stream<SpecField> claims(ValidationInput subject) {
    return StorageRules.maps(subject)
        .flatMap(volume -> volume.at("source", "persistentVolume").ifPresent());
  }

  static boolean isSize(String text) {
    return Quantity.parse(text).filter(size -> size.signum() > 0).isPresent();
  }

  /** Returns the method fields of all volumes and of the default volume policies. */
  private static Stream<SpecField> methods(ValidationInput subject) {
    Stream<SpecField> policies =
        subject
            .storages()
            .flatMap(storage -> storage.select("filesystemVolumePolicy", "blockVolumePolicy"));
    return Stream.concat(StorageRules.maps(subject), policies)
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

  private static Stream<RuleMatch> late(ValidationInput before, ValidationInput after) {
    ClusterSpec was = before.cluster();
    ClusterSpec is = after.cluster();
    TreeSet<String> late = new TreeSet<>();
    for (Rack rack : is.racks()) {
      was.rack(rack.id()).stream()
          .flatMap(one -> was.storageOf(one).claims().stream())
          .filter(volume -> !volume.isEverCleared())
          .map(Volume::name)
          .filter(name -> is.storageOf(rack).claim(name).filter(Volume::isEverCleared).isPresent())
          .forEach(late::add);
    }
    return late.isEmpty()
        ? Stream.empty()
        : Stream.of(after.spec().at("storage").missing(String.join(", ", late)));
  }

  private static Stream<RuleMatch> unfit(ValidationInput subject) {
    Stream<RuleMatch> ofVolumes =
        StorageRules.maps(subject)
            .filter(volume -> volume.at("source", "persistentVolume").isPresent())
            .flatMap(
                volume ->
                    unfit(
                        volume, volume.at("source", "persistentVolume", "volumeMode").is("Block")));
    Stream<RuleMatch> ofPolicies =
        subject
            .storages()
            .flatMap(
                storage ->
                    Stream.concat(
                        unfit(storage.at("filesystemVolumePolicy"), false),
                        unfit(storage.at("blockVolumePolicy"), true)));
    return Stream.concat(ofVolumes, ofPolicies);
  }

  private static Stream<RuleMatch> unfit(SpecField owner, boolean block) {
    return owner
        .select(METHODS)
        .filter(field -> method(field).filter(method -> !method.supports(block)).isPresent())
        .map(field -> field.spot(block ? "Block" : "Filesystem", supportedMethods(block)));
  }

  private static String supportedMethods(boolean block) {
    return Stream.of(VolumeInitMethod.values())
        .filter(method -> method.supports(block))
        .map(VolumeInitMethod::text)
        .sorted()
        .collect(Collectors.joining(", "));
  }
}
