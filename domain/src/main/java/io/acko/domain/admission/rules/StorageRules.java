package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifEmptyList;
import static io.acko.domain.admission.rules.FieldCheck.ifField;
import static io.acko.domain.admission.rules.FieldCheck.ifMissingOr;
import static io.acko.domain.admission.rules.FieldCheck.ifText;
import static io.acko.domain.admission.rules.FieldCheck.ifTrue;

import io.acko.domain.spec.ObjectNames;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Validates the names and sources of the volumes of a cluster, a rack or a template. */
final class StorageRules {
  private static final String VOLUME = "spec.storage.volumes[*]";
  private static final List<String> SOURCES =
      List.of("persistentVolume", "emptyDir", "secret", "configMap", "hostPath");
  private static final Set<String> RESERVED =
      Set.of(
          "aerospike-config",
          "aerospike-config-map",
          ObjectNames.WRITABLE_VOLUME,
          ObjectNames.AGENT_CONTAINER,
          "aerospike-order",
          ObjectNames.REFILL_CONTAINER,
          "aerospike-readiness-gate",
          ObjectNames.MIGRATION_HOLD_VOLUME);

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.error(
              "volume-not-a-map",
              VOLUME,
              "'{}' is not a valid volume",
              "use a map with the keys name and source",
              ifField(volume -> !volume.isMap()).in(ValidationInput::storages, "volumes[*]")),
          ValidationRule.error(
              "volume-name-malformed",
              VOLUME + ".name",
              "'{}' is not a valid volume name",
              "use at most 63 lowercase letters, digits and dashes",
              ifMissingOr(KubernetesNameFormat.LABEL::rejects).in(StorageRules::volumes, "name")),
          ValidationRule.error(
              "volume-name-reserved",
              VOLUME + ".name",
              "'{}' is reserved for a volume that the operator adds",
              "use a different name",
              ifText(RESERVED::contains).in(StorageRules::volumes, "name")),
          ValidationRule.error(
              "volume-name-repeated",
              VOLUME + ".name",
              "'{}' is used by more than one volume",
              "give each volume a unique name",
              input ->
                  input
                      .storages()
                      .flatMap(
                          storage -> DuplicateFinder.ofTexts(storage.at("volumes").items(), "name"))
                      .map(SpecField::invalid)),
          ValidationRule.error(
              "volume-source-missing",
              VOLUME + ".source",
              "is not set",
              "set one of persistentVolume, emptyDir, secret, configMap or hostPath",
              input ->
                  volumes(input)
                      .map(volume -> volume.at("source"))
                      .filter(source -> sources(source).isEmpty())
                      .map(SpecField::missing)),
          ValidationRule.error(
              "volume-source-ambiguous",
              VOLUME + ".source",
              "has more than one source: {}",
              "keep only one",
              input ->
                  volumes(input)
                      .map(volume -> volume.at("source"))
                      .filter(source -> sources(source).size() > 1)
                      .map(source -> source.missing(String.join(", ", sources(source))))),
          ValidationRule.warning(
              "volume-host-path",
              VOLUME + ".source.hostPath",
              "data in '{}' stays on one Kubernetes node and is lost to a pod that moves",
              "use a persistentVolume with a local storage class",
              input ->
                  volumes(input)
                      .flatMap(volume -> volume.at("source", "hostPath").ifPresent())
                      .map(path -> RuleMatch.of(path.path(), path.at("path").value()))),
          ValidationRule.warning(
              "volume-cascade-without-claim",
              VOLUME + ".cascadeDelete",
              "has no effect, because the volume has no PVC to delete",
              "remove it",
              ifTrue().in(StorageRules::volumesWithoutPvc, "cascadeDelete")),
          ValidationRule.error(
              "local-classes-missing",
              "spec.storage.localStorageClasses",
              "is empty, but deleteLocalStorageOnRestart is true",
              "list the storage classes whose PVCs may be deleted, or set "
                  + "deleteLocalStorageOnRestart: false",
              ifEmptyList()
                  .in(
                      input ->
                          input
                              .spec()
                              .select("storage")
                              .filter(
                                  storage -> storage.at("deleteLocalStorageOnRestart").isTrue()),
                      "localStorageClasses")),
          ValidationRule.warning(
              "local-classes-of-rack",
              "spec.rackConfig.racks[*].storage.deleteLocalStorageOnRestart",
              "has no effect in a rack, because only the value in spec.storage is used",
              "remove it from the rack",
              ifTrue()),
          ValidationRule.warning(
              "local-class-list-of-rack",
              "spec.rackConfig.racks[*].storage.localStorageClasses",
              "has no effect in a rack, because only the list in spec.storage is used",
              "remove it from the rack",
              ifField(field -> !field.value().asList().isEmpty())));

  private StorageRules() {}

  static Stream<SpecField> volumes(ValidationInput input) {
    return input
        .storages()
        .flatMap(storage -> storage.at("volumes").items())
        .filter(SpecField::isMap);
  }

  static Stream<SpecField> volumesWithoutPvc(ValidationInput input) {
    return volumes(input).filter(volume -> !volume.at("source", "persistentVolume").isPresent());
  }

  private static List<String> sources(SpecField source) {
    return SOURCES.stream().filter(name -> source.at(name).isPresent()).toList();
  }
}
