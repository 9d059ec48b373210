package io.acko.domain.admission.check;

import static io.acko.domain.admission.rule.FieldCheck.ifMissing;
import static io.acko.domain.admission.rule.FieldCheck.ifMissingOr;
import static io.acko.domain.admission.rule.FieldCheck.ifText;

import io.acko.domain.admission.rule.Part;
import io.acko.domain.admission.rule.Rule;
import io.acko.domain.admission.rule.Spot;
import io.acko.domain.admission.rule.Subject;
import io.acko.domain.cluster.ObjectNames;
import io.acko.domain.cluster.PodSettings;
import io.acko.domain.document.MapValue;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Where containers find the volumes. */
final class MountRules {
  private static final String MOUNT = "spec.storage.volumes[*].*";

  /** What the operator mounts itself. */
  private static final Map<String, Set<String>> RESERVED =
      Map.of(
          ObjectNames.SERVER_CONTAINER, Set.of("/etc/aerospike"),
          ObjectNames.INIT_CONTAINER, Set.of("/etc/aerospike", "/configmap"));

  static final List<Rule> ALL =
      List.of(
          Rule.refusing(
              "mount-path-malformed",
              MOUNT + ".path",
              "'{}' is no place in a container",
              "write an absolute path without ':', such as /opt/aerospike/data",
              ifMissingOr(Syntax.MOUNT_PATH::isBrokenBy).in(MountRules::mounts, "path")),
          Rule.refusing(
              "mount-path-repeated",
              MOUNT + ".path",
              "'{}' is the place of another volume, too",
              "give every volume a place of its own",
              MountRules::repeated),
          Rule.refusing(
              "mount-path-reserved",
              MOUNT + ".path",
              "'{}' is where the operator puts the server's configuration",
              "take another path",
              subject ->
                  mounts(subject)
                      .filter(MountRules::isReserved)
                      .map(mount -> mount.at("path").spot())),
          Rule.refusing(
              "mount-sub-path-ambiguous",
              MOUNT + ".subPathExpr",
              "'{}' stands beside a subPath",
              "keep one of the two",
              ifText(_ -> true)
                  .in(
                      subject ->
                          mounts(subject).filter(mount -> mount.at("subPath").text().isPresent()),
                      "subPathExpr")),
          Rule.refusing(
              "mount-sub-path-malformed",
              MOUNT + ".subPath*",
              "'{}' leads out of the volume",
              "write a relative path without '..'",
              ifText(Syntax.SUB_PATH::isBrokenBy).in(MountRules::mounts, "subPath", "subPathExpr")),
          Rule.refusing(
              "mount-container-missing",
              MOUNT + "[*].containerName",
              "is not set",
              "write the name of the container that is to see the volume",
              ifMissing()
                  .in(
                      StorageRules::maps,
                      "sidecars[*].containerName",
                      "initContainers[*].containerName")),
          Rule.telling(
              "mount-container-unknown",
              MOUNT + "[*].containerName",
              "'{}' is no container of the pods, so nothing sees the volume there",
              "write a container of spec.podSpec, or remove it",
              MountRules::unknown));

  private MountRules() {}

  private static Stream<Part> mounts(Subject subject) {
    return StorageRules.maps(subject).flatMap(MountRules::mountsOf);
  }

  private static Stream<Part> mountsOf(Part volume) {
    return Stream.concat(
        volume.at("aerospike").ifPresent(), volume.select("sidecars[*]", "initContainers[*]"));
  }

  private static String container(Part mount) {
    return mount.path().endsWith("aerospike")
        ? ObjectNames.SERVER_CONTAINER
        : mount.at("containerName").text().orElse("");
  }

  private static boolean isReserved(Part mount) {
    return RESERVED.getOrDefault(container(mount), Set.of()).stream()
        .anyMatch(mount.at("path")::is);
  }

  private static Stream<Spot> repeated(Subject subject) {
    return subject
        .storages()
        .map(storage -> storage.at("volumes").items().flatMap(MountRules::mountsOf))
        .flatMap(
            mounts ->
                Repeats.of(
                    mounts,
                    mount ->
                        mount.at("path").text().stream()
                            .map(path -> List.of(container(mount), path))))
        .map(mount -> mount.at("path").spot());
  }

  private static Stream<Spot> unknown(Subject subject) {
    PodSettings pod = subject.cluster().pod();
    return StorageRules.maps(subject)
        .flatMap(
            volume ->
                Stream.concat(
                    undefined(volume.select("sidecars[*].containerName"), pod.sidecars()),
                    undefined(
                            volume.select("initContainers[*].containerName"), pod.initContainers())
                        .filter(name -> !name.is(ObjectNames.INIT_CONTAINER))))
        .map(Part::spot);
  }

  private static Stream<Part> undefined(Stream<Part> names, List<MapValue> containers) {
    return names
        .filter(name -> name.text().isPresent())
        .filter(
            name ->
                containers.stream()
                    .noneMatch(container -> container.text("name").equals(name.text())));
  }
}
