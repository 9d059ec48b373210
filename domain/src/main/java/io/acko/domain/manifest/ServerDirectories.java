package io.acko.domain.manifest;

import static io.acko.domain.manifest.ManifestFragments.mount;

import io.acko.domain.aerospike.conffile.ConfBlock;
import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Storage;
import io.acko.domain.spec.Volume;
import io.acko.domain.spec.VolumeMount;
import io.acko.domain.state.storage.MetadataStorage;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Provides the directories that the server writes to, because the server does not create them
 * itself.
 *
 * <p>If a directory is on one of the user's volumes, an init container creates it there. The other
 * directories are mounted from an emptyDir. For the system metadata, such as index definitions and
 * user-defined functions, {@link MetadataStorage} selects a PVC. The Lua files need no PVC, because
 * the server rewrites them from that metadata at each start.
 *
 * @param canWriteToImage whether the server can use the directories of its image
 */
record ServerDirectories(ConfFile conf, Storage storage, boolean canWriteToImage) {
  private static final String HOME = "/opt/aerospike";

  /**
   * The paths below which an emptyDir may be mounted. An empty directory anywhere else could hide
   * programs or devices.
   */
  private static final List<String> REPLACEABLE = List.of(HOME, "/var/log", "/var/run", "/run");

  /**
   * The script that creates the directories. It ignores failures, because the server reports a
   * missing directory itself. {@code $0} is the server's user.
   */
  private static final String SCRIPT =
      ShellScript.load(ServerDirectories.class, "create-directories.sh").render();

  /**
   * Returns the command that creates directories on the user's volumes; empty if no directory is
   * needed there.
   */
  Optional<List<String>> command() {
    List<String> missing =
        Stream.of(
                Stream.of(metadata(), lua()),
                parentsOfFiles(),
                metadataVolume()
                    .map(volume -> volume.mount() + "/" + MetadataStorage.PVC_DIRECTORY)
                    .stream())
            .flatMap(paths -> paths)
            .filter(this::isInsideWritableVolume)
            .distinct()
            .toList();
    if (missing.isEmpty()) {
      return Optional.empty();
    }

    Stream<String> script = Stream.of("bash", "-c", SCRIPT, setting("service", "user").orElse(""));
    return Optional.of(Stream.concat(script, missing.stream()).toList());
  }

  private boolean isInsideWritableVolume(String path) {
    Optional<Volume> volume = storage.volumeContaining(path);
    return volume.isPresent() && volume.get().isWritable() && !volume.get().mount().equals(path);
  }

  /** Returns the server's mounts for the directories that are on none of the user's volumes. */
  List<JsonObject> mounts() {
    Stream<String> replaceable =
        parentsOfFiles()
            .filter(path -> REPLACEABLE.stream().anyMatch(root -> Volume.containsPath(root, path)));
    Stream<String> others =
        canWriteToImage ? Stream.empty() : Stream.concat(Stream.of(lua()), replaceable);
    SortedMap<String, JsonObject> mounts = new TreeMap<>();
    Stream.concat(Stream.of(metadata()), others)
        .filter(path -> storage.volumeContaining(path).isEmpty())
        .forEach(path -> mounts.put(path, temporary(path)));
    metadataVolume().ifPresent(volume -> mounts.put(metadata(), persistent(volume)));
    return List.copyOf(mounts.values());
  }

  private static JsonObject temporary(String path) {
    return mount(ObjectNames.WRITABLE_VOLUME, path)
        .with("subPath", JsonValue.of(path.replace('/', '_')));
  }

  /**
   * Returns the mount of the system metadata on a PVC. If the user mounts only a subpath of the
   * volume, the metadata stays inside that subpath.
   */
  private JsonObject persistent(Volume volume) {
    JsonObject options = volume.aerospike().map(VolumeMount::options).orElse(JsonObject.EMPTY);
    String field = options.get("subPathExpr").isPresent() ? "subPathExpr" : "subPath";
    String parent = options.text(field).map(path -> path + "/").orElse("");
    return mount(volume.name(), metadata())
        .with(field, JsonValue.of(parent + MetadataStorage.PVC_DIRECTORY));
  }

  private Optional<Volume> metadataVolume() {
    return MetadataStorage.of(conf, storage).mountedFrom();
  }

  private String metadata() {
    return MetadataStorage.of(conf, storage).directory();
  }

  /**
   * Returns the directory of the Lua files. Its default stays the same if the user changes {@code
   * work-directory}.
   */
  private String lua() {
    return directory("mod-lua", "user-path", HOME + "/usr/udf/lua");
  }

  private String directory(String block, String name, String defaultPath) {
    return setting(block, name).orElse(defaultPath).replaceAll("/+$", "");
  }

  /**
   * Returns the directories of the data, log and PID files. A file that is itself a mounted volume
   * needs no directory.
   */
  private Stream<String> parentsOfFiles() {
    return Stream.of(
            MetadataStorage.dataFiles(conf),
            children("logging", "file").flatMap(sink -> sink.label().stream()),
            setting("service", "pidfile").stream())
        .flatMap(files -> files)
        .filter(file -> storage.volumes().stream().noneMatch(one -> one.mount().equals(file)))
        .map(file -> file.substring(0, Math.max(0, file.lastIndexOf('/'))));
  }

  private Optional<String> setting(String block, String name) {
    return conf.block(block)
        .flatMap(one -> one.values(name))
        .flatMap(all -> all.stream().findFirst());
  }

  private Stream<ConfBlock> children(String parent, String name) {
    return conf.blocks(parent).stream()
        .flatMap(block -> new ConfFile(block.items()).blocks(name).stream());
  }
}
