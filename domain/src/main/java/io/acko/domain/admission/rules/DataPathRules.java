package io.acko.domain.admission.rules;

import io.acko.domain.aerospike.validation.ConfigValue;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.Volume;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that the files, devices and directories in the Aerospike configuration are on volumes. */
final class DataPathRules {
  private static final String ENGINE = "spec.aerospikeConfig.namespaces[*].storage-engine.";
  private static final String DIRECTORY = "spec.aerospikeConfig.service.work-directory";
  private static final String DEFAULT_DIRECTORY = "/opt/aerospike";

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.error(
              "storage-device-without-volume",
              ENGINE + "device",
              "no volume provides the block device '{}', so the server cannot start",
              "add a volume with volumeMode: Block and aerospike.path: {}",
              input ->
                  layouts(input)
                      .filter(_ -> !isPrivileged(input))
                      .flatMap(
                          layout ->
                              layout.dataPaths("device").stream()
                                  .filter(device -> !layout.hasDevice(device.name())))
                      .map(device -> spot(device, device.name()))
                      .distinct()),
          ValidationRule.error(
              "storage-file-on-device",
              ENGINE + "file",
              "'{}' is on volume '{}', which is a raw block device without a filesystem",
              "use device instead of file, or set volumeMode: Filesystem",
              input ->
                  layouts(input)
                      .flatMap(
                          layout ->
                              layout.dataPaths("file").stream()
                                  .flatMap(file -> onDevice(layout, file).stream()))
                      .distinct()),
          ValidationRule.warning(
              "storage-file-without-volume",
              ENGINE + "file",
              "'{}' is not on a volume, so its data is lost when the pod is recreated",
              "add a volume whose aerospike.path is a parent directory of the file",
              input ->
                  layouts(input)
                      .flatMap(
                          layout ->
                              layout.dataPaths("file").stream()
                                  .filter(
                                      file ->
                                          layout.storage().volumeContaining(file.name()).isEmpty()))
                      .map(file -> spot(file))
                      .distinct()),
          ValidationRule.warning(
              "work-directory-without-volume",
              DIRECTORY,
              "'{}' is not on a volume, so index definitions and UDFs stored there are lost"
                  + " when the pod is recreated",
              "add a volume whose aerospike.path is this directory or a parent, or set "
                  + "spec.validationPolicy.skipWorkDirValidate: true",
              DataPathRules::directoryWithoutVolume),
          ValidationRule.warning(
              "work-directory-hidden",
              "spec.storage.volumes[*].aerospike.path",
              "a mount at '{}' hides the image's smd and usr/udf/lua directories, and the "
                  + "server fails to start unless the volume contains them",
              "mount the volume in a subdirectory, such as {}/data",
              DataPathRules::hidden));

  private DataPathRules() {}

  private static Stream<RackStorageLayout> layouts(ValidationInput input) {
    return RackStorageLayout.of(input).filter(RackStorageLayout::isKnown);
  }

  /** A privileged container can access the devices of its Kubernetes node. */
  private static boolean isPrivileged(ValidationInput input) {
    return input.cluster().pod().serverSecurityContext().isTrue("privileged");
  }

  private static RuleMatch spot(RackStorageLayout.DataPath place, Object... more) {
    return RuleMatch.of(place.path(), JsonValue.of(place.name()), more);
  }

  private static Optional<RuleMatch> onDevice(
      RackStorageLayout layout, RackStorageLayout.DataPath file) {
    return layout
        .storage()
        .volumeContaining(file.name())
        .filter(Volume::isBlock)
        .map(volume -> spot(file, volume.name()));
  }

  private static Stream<RuleMatch> directoryWithoutVolume(ValidationInput input) {
    return input.cluster().skipWorkDirValidate()
        ? Stream.empty()
        : layouts(input)
            .flatMap(
                layout ->
                    directory(layout)
                        .filter(entry -> layout.storage().volumeContaining(entry.text()).isEmpty())
                        .map(
                            entry ->
                                RuleMatch.of(layout.path(entry.path()), JsonValue.of(entry.text())))
                        .stream())
            .distinct();
  }

  private static Optional<ConfigValue> directory(RackStorageLayout layout) {
    return layout.root().stanza("service").flatMap(service -> service.entry("work-directory"));
  }

  private static Stream<RuleMatch> hidden(ValidationInput input) {
    List<String> directories =
        RackStorageLayout.of(input)
            .map(layout -> directory(layout).map(ConfigValue::text).orElse(DEFAULT_DIRECTORY))
            .distinct()
            .toList();
    return input
        .storages()
        .flatMap(storage -> storage.select("volumes[*].aerospike.path"))
        .filter(
            path ->
                directories.stream()
                    .anyMatch(directory -> Volume.containsPath(path.text().orElse(""), directory)))
        .map(path -> path.invalid(path.text().orElse("")));
  }
}
