package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifEmptyList;
import static io.acko.domain.admission.rules.FieldCheck.ifField;
import static io.acko.domain.admission.rules.FieldCheck.ifMissingOr;
import static io.acko.domain.admission.rules.FieldCheck.ifText;
import static io.acko.domain.admission.rules.FieldCheck.ifTrue;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The volumes of a cluster, of a rack and of a template: their names and where they live. */
final class StorageRules {
  private static final String VOLUME = "spec.storage.volumes[*]";
  private static final List<String> SOURCES =
      List.of("persistentVolume", "emptyDir", "secret", "configMap", "hostPath");
  private static final Set<String> RESERVED =
      Set.of("aerospike-config", "aerospike-config-map", "aerospike-order");

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.refusing(
              "volume-not-a-map",
              VOLUME,
              "'{}' is no volume",
              "write a map with name and source",
              ifField(volume -> !volume.isMap()).in(ValidationInput::storages, "volumes[*]")),
          ValidationRule.refusing(
              "volume-name-malformed",
              VOLUME + ".name",
              "'{}' cannot be the name of a volume",
              "write lower case letters, digits and dashes, at most 63 of them",
              ifMissingOr(KubernetesNameFormat.LABEL::isBrokenBy).in(StorageRules::maps, "name")),
          ValidationRule.refusing(
              "volume-name-reserved",
              VOLUME + ".name",
              "'{}' is the name of a volume that the operator adds to every pod",
              "take another name",
              ifText(RESERVED::contains).in(StorageRules::maps, "name")),
          ValidationRule.refusing(
              "volume-name-repeated",
              VOLUME + ".name",
              "repeats the name '{}'",
              "give every volume a name of its own",
              subject ->
                  subject
                      .storages()
                      .flatMap(
                          storage -> DuplicateFinder.ofTexts(storage.at("volumes").items(), "name"))
                      .map(SpecField::spot)),
          ValidationRule.refusing(
              "volume-source-missing",
              VOLUME + ".source",
              "names no source",
              "write one of persistentVolume, emptyDir, secret, configMap, hostPath",
              subject ->
                  maps(subject)
                      .map(volume -> volume.at("source"))
                      .filter(source -> sources(source).isEmpty())
                      .map(SpecField::missing)),
          ValidationRule.refusing(
              "volume-source-ambiguous",
              VOLUME + ".source",
              "names more than one source: {}",
              "keep one of them",
              subject ->
                  maps(subject)
                      .map(volume -> volume.at("source"))
                      .filter(source -> sources(source).size() > 1)
                      .map(source -> source.missing(String.join(", ", sources(source))))),
          ValidationRule.telling(
              "volume-host-path",
              VOLUME + ".source.hostPath",
              "'{}' ties the data to one host, and a pod that moves leaves it behind",
              "take a persistentVolume of a local storage class",
              subject ->
                  maps(subject)
                      .flatMap(volume -> volume.at("source", "hostPath").ifPresent())
                      .map(path -> RuleMatch.of(path.path(), path.at("path").value()))),
          ValidationRule.telling(
              "volume-cascade-without-claim",
              VOLUME + ".cascadeDelete",
              "has no effect: the volume has no claim that could be deleted",
              "remove it",
              ifTrue().in(StorageRules::volumesWithoutClaim, "cascadeDelete")),
          ValidationRule.refusing(
              "local-classes-missing",
              "spec.storage.localStorageClasses",
              "names no class, and deleteLocalStorageOnRestart is true",
              "list the storage classes whose claims may be deleted, or set it to false",
              ifEmptyList()
                  .in(
                      subject ->
                          subject
                              .spec()
                              .select("storage")
                              .filter(
                                  storage -> storage.at("deleteLocalStorageOnRestart").isTrue()),
                      "localStorageClasses")),
          ValidationRule.telling(
              "local-classes-unused",
              "spec.storage.localStorageClasses",
              "'{}' has no effect while deleteLocalStorageOnRestart is not set",
              "set deleteLocalStorageOnRestart, or remove it",
              subject ->
                  subject
                      .storages()
                      .filter(storage -> !storage.at("deleteLocalStorageOnRestart").isPresent())
                      .map(storage -> storage.at("localStorageClasses"))
                      .filter(classes -> !classes.value().asList().isEmpty())
                      .map(SpecField::spot)),
          ValidationRule.telling(
              "local-classes-of-rack",
              "spec.rackConfig.racks[*].storage.deleteLocalStorageOnRestart",
              "has no effect here, only spec.storage is looked at",
              "move it to spec.storage",
              ifTrue()));

  private StorageRules() {}

  static Stream<SpecField> maps(ValidationInput subject) {
    return subject
        .storages()
        .flatMap(storage -> storage.at("volumes").items())
        .filter(SpecField::isMap);
  }

  static Stream<SpecField> volumesWithoutClaim(ValidationInput subject) {
    return maps(subject).filter(volume -> !volume.at("source", "persistentVolume").isPresent());
  }

  private static List<String> sources(SpecField source) {
    return SOURCES.stream().filter(name -> source.at(name).isPresent()).toList();
  }
}
