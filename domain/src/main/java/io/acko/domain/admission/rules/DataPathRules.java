package io.acko.domain.admission.rules;

import io.acko.domain.admission.rules.RackStorageLayout.DataPath;
import io.acko.domain.aerospike.validation.ConfigValue;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.Storage;
import io.acko.domain.spec.Volume;
import io.acko.domain.state.storage.MetadataStorage;
import io.acko.domain.state.storage.StorageLocation;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** Checks that the files, devices and directories in the Aerospike configuration are on volumes. */
final class DataPathRules {
  private static final String ENGINE = "spec.aerospikeConfig.namespaces[*].storage-engine.";
  private static final String DIRECTORY = "spec.aerospikeConfig.service.work-directory";
  private static final String DEFAULT_DIRECTORY = "/opt/aerospike";
  private static final String NO_VOLUME =
      "'{}' is not on a volume, so its data is lost when the pod is recreated";
  private static final String ADD_VOLUME =
      "add a volume to spec.storage.volumes whose aerospike.path is a parent directory of the"
          + " file; use a persistentVolume to keep the data, or an emptyDir to accept the loss";

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.error(
              "storage-device-without-volume",
              ENGINE + "device",
              "no volume provides the block device '{}', so the server cannot start",
              "add a volume with volumeMode: Block and aerospike.path: {}",
              each("device", DataPathRules::missingDevice)),
          ValidationRule.error(
              "storage-file-on-device",
              ENGINE + "file",
              "'{}' is on volume '{}', which is a raw block device without a filesystem",
              "use device instead of file, or set volumeMode: Filesystem",
              each("file", DataPathRules::onDevice)),
          ValidationRule.error(
              "storage-file-without-volume",
              ENGINE + "file",
              NO_VOLUME,
              ADD_VOLUME,
              input -> requiresVolumes(input) ? filesWithoutVolume(input) : Stream.empty()),
          // A cluster that is older than the error must still be able to start and to change.
          ValidationRule.warning(
              "data-volume-missing",
              ENGINE + "file",
              NO_VOLUME,
              ADD_VOLUME,
              input -> requiresVolumes(input) ? Stream.empty() : filesWithoutVolume(input)),
          ValidationRule.warning(
              "work-directory-without-volume",
              DIRECTORY,
              "no PVC stores the system metadata in '{}', so index definitions and UDFs are"
                  + " lost when all pods stop",
              "mount a PVC with volumeMode: Filesystem there, or set "
                  + "spec.validationPolicy.skipWorkDirValidate: true",
              DataPathRules::directoryWithoutVolume));

  private DataPathRules() {}

  /** Checks each file or device of each rack. */
  private static Function<ValidationInput, Stream<RuleMatch>> each(
      String parameter, BiFunction<RackStorageLayout, DataPath, Optional<RuleMatch>> check) {
    return RackStorageLayout.each(
        rack ->
            rack.dataPaths(parameter).stream()
                .filter(_ -> rack.isKnown())
                .flatMap(path -> check.apply(rack, path).stream()));
  }

  private static Optional<RuleMatch> missingDevice(RackStorageLayout layout, DataPath device) {
    return isPrivileged(layout.input()) || layout.hasDevice(device.name())
        ? Optional.empty()
        : Optional.of(device.match(device.name()));
  }

  private static boolean requiresVolumes(ValidationInput input) {
    return input.names().defaults().requiresDataVolumes();
  }

  private static Stream<RuleMatch> filesWithoutVolume(ValidationInput input) {
    return each("file", DataPathRules::withoutVolume).apply(input);
  }

  private static Optional<RuleMatch> withoutVolume(RackStorageLayout layout, DataPath file) {
    return layout.storage().volumeContaining(file.name()).isPresent()
        ? Optional.empty()
        : Optional.of(file.match());
  }

  private static Stream<RackStorageLayout> layouts(ValidationInput input) {
    return RackStorageLayout.of(input).filter(RackStorageLayout::isKnown);
  }

  /** A privileged container can access the devices of its Kubernetes node. */
  private static boolean isPrivileged(ValidationInput input) {
    return input.cluster().pod().serverSecurityContext().isTrue("privileged");
  }

  private static Optional<RuleMatch> onDevice(RackStorageLayout layout, DataPath file) {
    return layout
        .storage()
        .volumeContaining(file.name())
        .filter(Volume::isBlock)
        .map(volume -> file.match(volume.name()));
  }

  private static Stream<RuleMatch> directoryWithoutVolume(ValidationInput input) {
    return input.cluster().skipWorkDirValidate()
        ? Stream.empty()
        : layouts(input).flatMap(layout -> lostMetadata(layout).stream()).distinct();
  }

  /**
   * Reports system metadata, such as index definitions, that is lost with the pod although the user
   * probably expects it to be kept. That is assumed in two cases:
   *
   * <ul>
   *   <li>The records are on storage that outlives the pod.
   *   <li>{@code work-directory} is set to a directory that is not on any volume.
   * </ul>
   */
  private static Optional<RuleMatch> lostMetadata(RackStorageLayout layout) {
    Storage storage = layout.storage();
    Optional<ConfigValue> entry = layout.entry(List.of("service"), "work-directory");
    String directory = entry.map(ConfigValue::text).orElse(DEFAULT_DIRECTORY);
    boolean isKept = MetadataStorage.of(layout.root().conf(), storage).location().outlivesPod();
    boolean keepsRecords =
        Stream.of("file", "device")
            .flatMap(parameter -> layout.dataPaths(parameter).stream())
            .anyMatch(data -> StorageLocation.of(data.name(), storage).outlivesPod());
    boolean isExpected =
        keepsRecords || (entry.isPresent() && storage.volumeContaining(directory).isEmpty());
    return isKept || !isExpected
        ? Optional.empty()
        : Optional.of(
            RuleMatch.of(
                entry.map(one -> layout.path(one.path())).orElse(DIRECTORY),
                JsonValue.of(directory)));
  }
}
