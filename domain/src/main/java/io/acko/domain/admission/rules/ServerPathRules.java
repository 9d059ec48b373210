package io.acko.domain.admission.rules;

import io.acko.domain.admission.rules.RackStorageLayout.DataPath;
import io.acko.domain.aerospike.validation.ConfigValue;
import io.acko.domain.aerospike.validation.ParsedConfigSection;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Volume;
import io.acko.domain.state.storage.MetadataStorage;
import io.acko.domain.state.storage.StorageLocation;
import io.acko.domain.state.topology.PodSeparation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks that the paths in the Aerospike configuration exist in the pod, are not shared with other
 * pods, and do not fill a disk.
 */
final class ServerPathRules {
  private static final String CONFIG = "spec.aerospikeConfig.";

  /** The directories in which the server can create files without a volume. */
  private static final Set<String> WRITABLE =
      Set.of(
          "/opt/aerospike",
          "/opt/aerospike/data",
          "/opt/aerospike/usr/udf/lua",
          "/var/log",
          "/var/log/aerospike",
          "/var/run",
          "/var/run/aerospike",
          "/run",
          "/run/aerospike",
          "/etc/aerospike",
          "/tmp",
          "/dev/shm");

  private static final Set<String> STREAMS =
      Set.of(
          "/dev/stdout",
          "/dev/stderr",
          "/dev/null",
          "/dev/fd/1",
          "/dev/fd/2",
          "/proc/1/fd/1",
          "/proc/1/fd/2",
          "/proc/self/fd/1",
          "/proc/self/fd/2");

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.warning(
              "directory-missing",
              CONFIG + "**",
              "'{}' needs the writable directory '{}', which the pod is not known to have, "
                  + "and the server fails to start without it",
              "mount a writable volume there, or change or remove the setting",
              RackStorageLayout.each(ServerPathRules::missingDirectories)),
          ValidationRule.warning(
              "log-file-not-rotated",
              CONFIG + "logging[*].name",
              "nothing rotates the log file '{}', so it grows until it fills {}",
              "log to the console instead, or put the file on a volume without data that a sidecar mounts to rotate it",
              RackStorageLayout.each(ServerPathRules::growingLogs)),
          ValidationRule.errorUnlessRunning(
              "syslog-socket-missing",
              CONFIG + "logging[*].name",
              "{} needs the socket '{}', which no volume provides, so the server cannot start",
              "log to the console instead",
              RackStorageLayout.each(ServerPathRules::missingSockets)),
          ValidationRule.error(
              "lua-directory-holds-data",
              CONFIG + "mod-lua.user-path",
              "the server deletes every file in '{}' at each start, including {}",
              "use a directory of its own for the Lua files",
              RackStorageLayout.each(ServerPathRules::erasedWithLua)),
          ValidationRule.warning(
              "host-data-shared",
              CONFIG + "namespaces[*].storage-engine.*",
              "'{}' is on hostPath volume '{}', so two pods on one Kubernetes node would "
                  + "overwrite each other's data",
              "set spec.podSpec.multiPodPerHost: false",
              RackStorageLayout.each(ServerPathRules::sharedOnHost)));

  private ServerPathRules() {}

  /**
   * Reports files whose directory would not exist. The server creates no directory, and the
   * operator creates directories only on volumes.
   */
  private static Stream<RuleMatch> missingDirectories(RackStorageLayout rack) {
    if (!rack.isKnown()) {
      return Stream.empty();
    }
    Stream<DataPath> files =
        Stream.of(
                rack.dataPaths("file").stream(),
                setting(rack, "service", "pidfile"),
                logFiles(rack))
            .flatMap(paths -> paths)
            .filter(file -> !STREAMS.contains(file.name()) && !isMountPoint(rack, file.name()));
    return Stream.concat(
        files.flatMap(file -> missing(rack, file, parent(file.name()))),
        setting(rack, "mod-lua", "user-path")
            .filter(lua -> rack.storage().volumeContaining(lua.name()).isEmpty())
            .flatMap(lua -> missing(rack, lua, trimmed(lua.name()))));
  }

  /**
   * Reports a Lua directory that also holds a data file or the system metadata. The server deletes
   * the files in that directory at each start. Only data that would otherwise outlive the pod is
   * reported.
   */
  private static Stream<RuleMatch> erasedWithLua(RackStorageLayout rack) {
    return setting(rack, "mod-lua", "user-path")
        .flatMap(
            lua -> {
              StorageLocation directory = StorageLocation.of(lua.name(), rack.storage());
              return Stream.concat(
                      rack.dataPaths("file").stream()
                          .map(file -> StorageLocation.of(file.name(), rack.storage())),
                      Stream.of(MetadataStorage.of(rack.root().conf(), rack.storage()).location()))
                  .filter(
                      data ->
                          data.outlivesPod()
                              && (data.equals(directory) || data.parent().equals(directory)))
                  .limit(1)
                  .map(data -> lua.match(data.text()));
            });
  }

  private static Stream<RuleMatch> missing(
      RackStorageLayout rack, DataPath setting, String directory) {
    return exists(rack, directory) ? Stream.empty() : Stream.of(setting.match(directory));
  }

  private static boolean exists(RackStorageLayout rack, String directory) {
    return rack.storage()
        .volumeContaining(directory)
        .map(volume -> volume.isWritable() || volume.isBlock())
        .orElse(WRITABLE.contains(directory));
  }

  /**
   * Reports the log files that grow without a limit. The server never rotates a file, and writes
   * about 17 MiB a day even when it is idle. A file that the server cannot create is left to the
   * rule for missing directories.
   */
  private static Stream<RuleMatch> growingLogs(RackStorageLayout rack) {
    return logFiles(rack)
        .filter(log -> rack.isKnown() && !STREAMS.contains(log.name()))
        .filter(log -> isMountPoint(rack, log.name()) || exists(rack, parent(log.name())))
        .flatMap(log -> filledBy(rack, log).map(log::match).stream());
  }

  /**
   * Describes the storage that a log file fills; empty if a sidecar may rotate the file. A sidecar
   * on a data volume does not count, because it usually has another purpose.
   */
  private static Optional<String> filledBy(RackStorageLayout rack, DataPath log) {
    Optional<Volume> found = rack.storage().volumeContaining(log.name());
    if (found.isEmpty()) {
      return Optional.of("the pod's ephemeral storage");
    }
    Volume volume = found.get();
    boolean holdsData =
        rack.dataPaths("file").stream()
            .anyMatch(data -> rack.storage().volumeContaining(data.name()).equals(found));
    if (holdsData) {
      return Optional.of("volume '" + volume.name() + "', which the data files need");
    }
    return volume.sidecars().stream().anyMatch(mount -> !mount.options().isTrue("readOnly"))
        ? Optional.empty()
        : Optional.of("volume '" + volume.name() + "'");
  }

  private static Stream<DataPath> logFiles(RackStorageLayout rack) {
    return sinks(rack, "file")
        .map(sink -> new DataPath(rack.path(sink.path() + ".name"), sink.labelText()));
  }

  private static boolean isMountPoint(RackStorageLayout rack, String path) {
    return rack.storage().volumes().stream().anyMatch(one -> trimmed(one.mount()).equals(path));
  }

  private static Stream<RuleMatch> missingSockets(RackStorageLayout rack) {
    return sinks(rack, "syslog")
        .filter(_ -> rack.isKnown())
        .flatMap(
            sink ->
                Stream.of(sink.entry("path").map(ConfigValue::text).orElse("/dev/log"))
                    .filter(socket -> rack.storage().volumeContaining(socket).isEmpty())
                    .map(
                        socket ->
                            RuleMatch.of(
                                rack.path(sink.path() + ".name"), JsonValue.of("syslog"), socket)));
  }

  private static Stream<RuleMatch> sharedOnHost(RackStorageLayout rack) {
    ClusterSpec spec = rack.input().cluster();
    PodSeparation separation = new PodSeparation(rack.input().names(), spec);
    if (rack.pods() < 2 || separation.isGuaranteed(spec.racks().get(rack.rack()))) {
      return Stream.empty();
    }
    return Stream.of("file", "device")
        .flatMap(parameter -> rack.dataPaths(parameter).stream())
        .flatMap(
            data ->
                rack
                    .storage()
                    .volumeContaining(data.name())
                    .filter(Volume::isHostPath)
                    .filter(volume -> !hasSubPathPerPod(volume))
                    .map(one -> data.match(one.name()))
                    .stream());
  }

  private static boolean hasSubPathPerPod(Volume volume) {
    return volume
        .aerospike()
        .filter(mount -> mount.options().get("subPathExpr").isPresent())
        .isPresent();
  }

  private static Stream<DataPath> setting(RackStorageLayout rack, String section, String name) {
    Optional<ConfigValue> value = rack.entry(List.of(section), name).filter(rack::isValid);
    return value.map(one -> new DataPath(rack.path(one.path()), one.text())).stream();
  }

  /** Returns the log destinations of one type, such as {@code file} or {@code syslog}. */
  private static Stream<ParsedConfigSection> sinks(RackStorageLayout rack, String type) {
    return rack.root().stanzas("logging").stream().flatMap(all -> all.stanzas(type).stream());
  }

  /**
   * Returns the directory of a file. A file name without a directory is in the root directory,
   * which is the server's working directory.
   */
  private static String parent(String file) {
    int slash = file.lastIndexOf('/');
    return slash <= 0 ? "/" : trimmed(file.substring(0, slash));
  }

  private static String trimmed(String directory) {
    return directory.replaceFirst("(?<=[^/])/+$", "");
  }
}
