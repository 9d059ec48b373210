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

/** Where containers find the volumes. */
final class VolumeMountRules {
  private static final String MOUNT = "spec.storage.volumes[*].*";

  /** What the operator mounts itself. */
  private static final Map<String, Set<String>> RESERVED =
      Map.of(
          ObjectNames.SERVER_CONTAINER, Set.of("/etc/aerospike"),
          ObjectNames.INIT_CONTAINER, Set.of("/etc/aerospike", "/configmap"));

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.refusing(
              "mount-path-malformed",
              MOUNT + ".path",
              "'{}' is no place in a container",
              "write an absolute path without ':', such as /opt/aerospike/data",
              ifMissingOr(KubernetesNameFormat.MOUNT_PATH::isBrokenBy)
                  .in(VolumeMountRules::mounts, "path")),
          ValidationRule.refusing(
              "mount-path-repeated",
              MOUNT + ".path",
              "'{}' is the place of another volume, too",
              "give every volume a place of its own",
              VolumeMountRules::repeated),
          ValidationRule.refusing(
              "mount-path-reserved",
              MOUNT + ".path",
              "'{}' is where the operator puts the server's configuration",
              "take another path",
              subject ->
                  mounts(subject)
                      .filter(VolumeMountRules::isReserved)
                      .map(mount -> mount.at("path").spot())),
          ValidationRule.refusing(
              "mount-sub-path-ambiguous",
              MOUNT + ".subPathExpr",
              "'{}' stands beside a subPath",
              "keep one of the two",
              ifText(_ -> true)
                  .in(
                      subject ->
                          mounts(subject).filter(mount -> mount.at("subPath").text().isPresent()),
                      "subPathExpr")),
          ValidationRule.refusing(
              "mount-sub-path-malformed",
              MOUNT + ".subPath*",
              "'{}' leads out of the volume",
              "write a relative path without '..'",
              ifText(KubernetesNameFormat.SUB_PATH::isBrokenBy)
                  .in(VolumeMountRules::mounts, "subPath", "subPathExpr")),
          ValidationRule.refusing(
              "mount-container-missing",
              MOUNT + "[*].containerName",
              "is not set",
              "write the name of the container that is to see the volume",
              ifMissing()
                  .in(
                      StorageRules::maps,
                      "sidecars[*].containerName",
                      "initContainers[*].containerName")),
          ValidationRule.telling(
              "mount-container-unknown",
              MOUNT + "[*].containerName",
              "'{}' is no container of the pods, so nothing sees the volume there",
              "write a container of spec.podSpec, or remove it",
              VolumeMountRules::unknown));

  private VolumeMountRules() {}

  private static Stream<SpecField> mounts(ValidationInput subject) {
    return StorageRules.maps(subject).flatMap(VolumeMountRules::mountsOf);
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

  private static Stream<RuleMatch> repeated(ValidationInput subject) {
    return subject
        .storages()
        .map(storage -> storage.at("volumes").items().flatMap(VolumeMountRules::mountsOf))
        .flatMap(
            mounts ->
                DuplicateFinder.of(
                    mounts,
                    mount ->
                        mount.at("path").text().stream()
                            .map(path -> List.of(container(mount), path))))
        .map(mount -> mount.at("path").spot());
  }

  private static Stream<RuleMatch> unknown(ValidationInput subject) {
    PodSettings pod = subject.cluster().pod();
    return StorageRules.maps(subject)
        .flatMap(
            volume ->
                Stream.concat(
                    undefined(volume.select("sidecars[*].containerName"), pod.sidecars()),
                    undefined(
                            volume.select("initContainers[*].containerName"), pod.initContainers())
                        .filter(name -> !name.is(ObjectNames.INIT_CONTAINER))))
        .map(SpecField::spot);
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
