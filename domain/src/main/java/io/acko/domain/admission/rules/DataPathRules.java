package io.acko.domain.admission.rules;

import io.acko.domain.aerospike.validation.ConfigValue;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.Volume;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Whether what the configuration names is on a volume. */
final class DataPathRules {
  private static final String ENGINE = "spec.aerospikeConfig.namespaces[*].storage-engine.";
  private static final String DIRECTORY = "spec.aerospikeConfig.service.work-directory";
  private static final String USUAL_DIRECTORY = "/opt/aerospike";

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.refusing(
              "storage-device-without-volume",
              ENGINE + "device",
              "no volume is a raw device at '{}', and no server starts without it",
              "write a volume with volumeMode Block and aerospike.path {}",
              subject ->
                  stores(subject)
                      .filter(_ -> !isPrivileged(subject))
                      .flatMap(
                          store ->
                              store.places("device").stream()
                                  .filter(device -> !store.hasDevice(device.name())))
                      .map(device -> spot(device, device.name()))
                      .distinct()),
          ValidationRule.refusing(
              "storage-file-on-device",
              ENGINE + "file",
              "'{}' is or lies on the raw device of volume '{}', which has no files",
              "write device instead of file, or volumeMode Filesystem",
              subject ->
                  stores(subject)
                      .flatMap(
                          store ->
                              store.places("file").stream()
                                  .flatMap(file -> onDevice(store, file).stream()))
                      .distinct()),
          ValidationRule.telling(
              "storage-file-without-volume",
              ENGINE + "file",
              "'{}' is on no volume, so its data is gone when the pod is made anew",
              "write a volume whose aerospike.path is a directory above it",
              subject ->
                  stores(subject)
                      .flatMap(
                          store ->
                              store.places("file").stream()
                                  .filter(file -> store.storage().holding(file.name()).isEmpty()))
                      .map(file -> spot(file))
                      .distinct()),
          ValidationRule.telling(
              "work-directory-without-volume",
              DIRECTORY,
              "'{}' is on no volume, so what the server keeps there is gone when the pod is made"
                  + " anew",
              "write a volume whose aerospike.path is this directory or one above it, or set"
                  + " validationPolicy.skipWorkDirValidate",
              DataPathRules::directoryWithoutVolume),
          ValidationRule.telling(
              "work-directory-hidden",
              "spec.storage.volumes[*].aerospike.path",
              "'{}' hides the directories smd and usr/udf/lua of the image, and the server ends"
                  + " at start unless the volume has them",
              "write a path below it, such as {}/data",
              DataPathRules::hidden));

  private DataPathRules() {}

  private static Stream<RackStorageLayout> stores(ValidationInput subject) {
    return RackStorageLayout.of(subject).filter(RackStorageLayout::isKnown);
  }

  /** A privileged container sees the devices of its host. */
  private static boolean isPrivileged(ValidationInput subject) {
    return subject.cluster().pod().serverSecurityContext().isTrue("privileged");
  }

  private static RuleMatch spot(RackStorageLayout.Place place, Object... more) {
    return RuleMatch.of(place.path(), JsonValue.of(place.name()), more);
  }

  private static Optional<RuleMatch> onDevice(
      RackStorageLayout store, RackStorageLayout.Place file) {
    return store
        .storage()
        .holding(file.name())
        .filter(Volume::isBlock)
        .map(volume -> spot(file, volume.name()));
  }

  private static Stream<RuleMatch> directoryWithoutVolume(ValidationInput subject) {
    return subject.cluster().skipWorkDirValidate()
        ? Stream.empty()
        : stores(subject)
            .flatMap(
                store ->
                    directory(store)
                        .filter(entry -> store.storage().holding(entry.text()).isEmpty())
                        .map(
                            entry ->
                                RuleMatch.of(store.path(entry.path()), JsonValue.of(entry.text())))
                        .stream())
            .distinct();
  }

  private static Optional<ConfigValue> directory(RackStorageLayout store) {
    return store.root().stanza("service").flatMap(service -> service.entry("work-directory"));
  }

  private static Stream<RuleMatch> hidden(ValidationInput subject) {
    List<String> directories =
        RackStorageLayout.of(subject)
            .map(store -> directory(store).map(ConfigValue::text).orElse(USUAL_DIRECTORY))
            .distinct()
            .toList();
    return subject
        .storages()
        .flatMap(storage -> storage.select("volumes[*].aerospike.path"))
        .filter(
            path ->
                directories.stream()
                    .anyMatch(directory -> Volume.isAbove(path.text().orElse(""), directory)))
        .map(path -> path.spot(path.text().orElse("")));
  }
}
