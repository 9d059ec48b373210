package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifMissing;
import static io.acko.domain.admission.rules.FieldCheck.ifMissingOr;
import static io.acko.domain.admission.rules.FieldCheck.ifText;

import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.PodSettings;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Validates the volume mounts of all containers. */
final class VolumeMountRules {
  private static final String MOUNT = "spec.storage.volumes[*].*";

  /** The paths that the operator mounts, by container. */
  private static final Map<String, Set<String>> RESERVED =
      Map.of(
          ObjectNames.SERVER_CONTAINER,
              Set.of(
                  "/etc/aerospike",
                  ObjectNames.MIGRATION_HOLD_DIRECTORY,
                  ObjectNames.AGENT_DIRECTORY),
          ObjectNames.INIT_CONTAINER,
              Set.of("/etc/aerospike", "/configmap", ObjectNames.AGENT_DIRECTORY));

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.error(
              "mount-path-malformed",
              MOUNT + ".path",
              "'{}' is not a valid mount path",
              "use an absolute path without ':', such as /opt/aerospike/data",
              ifMissingOr(KubernetesNameFormat.MOUNT_PATH::rejects)
                  .in(VolumeMountRules::mounts, "path")),
          ValidationRule.error(
              "mount-path-repeated",
              MOUNT + ".path",
              "'{}' is the mount path of more than one volume",
              "give each volume a unique path",
              VolumeMountRules::repeated),
          ValidationRule.error(
              "mount-path-reserved",
              MOUNT + ".path",
              "'{}' is reserved for a directory that the operator mounts",
              "use a different path",
              input ->
                  mounts(input)
                      .filter(VolumeMountRules::isReserved)
                      .map(mount -> mount.at("path").invalid())),
          ValidationRule.error(
              "mount-sub-path-ambiguous",
              MOUNT + ".subPathExpr",
              "'{}' cannot be combined with subPath",
              "remove subPath or subPathExpr",
              ifText(_ -> true)
                  .in(
                      input ->
                          mounts(input).filter(mount -> mount.at("subPath").text().isPresent()),
                      "subPathExpr")),
          ValidationRule.error(
              "mount-sub-path-malformed",
              MOUNT + ".subPath*",
              "'{}' points outside the volume",
              "use a relative path without '..'",
              ifText(KubernetesNameFormat.SUB_PATH::rejects)
                  .in(VolumeMountRules::mounts, "subPath", "subPathExpr")),
          ValidationRule.error(
              "mount-container-missing",
              MOUNT + "[*].containerName",
              "is not set",
              "set the name of the container that mounts the volume",
              ifMissing()
                  .in(
                      StorageRules::volumes,
                      "sidecars[*].containerName",
                      "initContainers[*].containerName")),
          ValidationRule.warning(
              "mount-container-unknown",
              MOUNT + "[*].containerName",
              "container '{}' does not exist, so the mount is ignored",
              "use a container from spec.podSpec, or remove the mount",
              VolumeMountRules::unknown));

  private VolumeMountRules() {}

  private static Stream<SpecField> mounts(ValidationInput input) {
    return StorageRules.volumes(input).flatMap(VolumeMountRules::mountsOf);
  }

  private static Stream<SpecField> mountsOf(SpecField volume) {
    return Stream.concat(
        volume.at("aerospike").ifPresent(), volume.select("sidecars[*]", "initContainers[*]"));
  }

  private static String container(SpecField mount) {
    return mount.path().endsWith("aerospike")
        ? ObjectNames.SERVER_CONTAINER
        : mount.at("containerName").text().orElse("");
  }

  private static boolean isReserved(SpecField mount) {
    return RESERVED.getOrDefault(container(mount), Set.of()).stream()
        .anyMatch(mount.at("path")::is);
  }

  private static Stream<RuleMatch> repeated(ValidationInput input) {
    return input
        .storages()
        .map(storage -> storage.at("volumes").items().flatMap(VolumeMountRules::mountsOf))
        .flatMap(
            mounts ->
                DuplicateFinder.of(
                    mounts,
                    mount ->
                        mount.at("path").text().stream()
                            .map(path -> List.of(container(mount), path))))
        .map(mount -> mount.at("path").invalid());
  }

  private static Stream<RuleMatch> unknown(ValidationInput input) {
    PodSettings pod = input.cluster().pod();
    return StorageRules.volumes(input)
        .flatMap(
            volume ->
                Stream.concat(
                    undefined(volume.select("sidecars[*].containerName"), pod.sidecars()),
                    undefined(
                            volume.select("initContainers[*].containerName"), pod.initContainers())
                        .filter(name -> !name.is(ObjectNames.INIT_CONTAINER))))
        .map(SpecField::invalid);
  }

  private static Stream<SpecField> undefined(Stream<SpecField> names, List<JsonObject> containers) {
    return names
        .filter(name -> name.text().isPresent())
        .filter(
            name ->
                containers.stream()
                    .noneMatch(container -> container.text("name").equals(name.text())));
  }
}
