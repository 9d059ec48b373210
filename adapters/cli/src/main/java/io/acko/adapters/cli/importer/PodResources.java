package io.acko.adapters.cli.importer;

import static io.acko.adapters.cli.importer.ConfEntry.GIB;
import static io.acko.adapters.cli.importer.ConfEntry.MIB;

import io.acko.domain.capacity.NamespaceLimits;
import io.acko.domain.capacity.Sizing;
import io.acko.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Collects the volumes and the memory that the translated namespaces need in each pod. */
final class PodResources {
  private static final String DATA_DIRECTORY = "/opt/aerospike/data";

  private final ConfEditor editor;
  private final SortedMap<String, NamespaceLimits> namespaces = new TreeMap<>();
  private final List<JsonObject> devices = new ArrayList<>();
  private final List<String> memoryUses = new ArrayList<>(List.of("the server"));
  private long fileBytes;

  PodResources(ConfEditor editor) {
    this.editor = editor;
  }

  /**
   * Adds the storage and memory of a namespace, and replaces its file and device paths.
   *
   * <p>A {@code file} or {@code device} setting can have a second path, the shadow, which keeps a
   * copy in case the local disk is lost. The shadow is dropped, because a PVC outlives its
   * Kubernetes node.
   */
  void add(ConfEntry namespace, long deviceBytes) {
    ConfEntry engine = namespace.engine();
    List<ConfEntry> files = engine.all("file");
    for (ConfEntry file : files) {
      String path =
          "%s/%s-%d.dat".formatted(DATA_DIRECTORY, namespace.value(), files.indexOf(file));
      editor.replace(engine, file, engine, file.as("file", path));
      fileBytes += engine.number("filesize", MIB);
    }
    for (ConfEntry device : engine.all("device")) {
      String name = "device-" + devices.size();
      editor.replace(engine, device, engine, device.as("device", "/dev/" + name));
      devices.add(volume(name, deviceBytes, "Block", "/dev/" + name));
    }
    NamespaceLimits limits = NamespaceLimits.of(namespace.toBlock(), deviceBytes);
    namespaces.put(namespace.value(), limits);
    memoryUses.add(memoryUse(namespace, limits));
  }

  /**
   * Returns {@code spec.storage.volumes}. A pod with only raw devices also gets a small file
   * system, for index definitions and UDFs.
   */
  List<JsonObject> volumes() {
    List<JsonObject> volumes = new ArrayList<>();
    if (fileBytes > 0) {
      long withOverhead = Math.ceilDiv(fileBytes + fileBytes / 8, GIB) * GIB;
      volumes.add(volume("data", withOverhead, "Filesystem", DATA_DIRECTORY));
    } else if (!devices.isEmpty()) {
      volumes.add(volume("work", GIB, "Filesystem", "/opt/aerospike/work"));
    }
    volumes.addAll(devices);
    return volumes;
  }

  /** Returns the memory request of the server container. */
  String memory() {
    return quantity(Sizing.memoryBytes(namespaces));
  }

  /** Records a note about the file system volume, whose size the import has chosen itself. */
  void explainVolumes() {
    if (fileBytes > 0) {
      editor.note(
          "volume data: the %s of files and an eighth more for the file system, rounded up to whole GiB"
              .formatted(quantity(fileBytes)));
    } else if (!devices.isEmpty()) {
      editor.note("volume work: added for index definitions and UDFs; it holds no records");
    }
  }

  void explainMemory() {
    editor.note("memory request %s per pod: %s".formatted(memory(), String.join("; ", memoryUses)));
  }

  private static String memoryUse(ConfEntry namespace, NamespaceLimits limits) {
    String data =
        limits.inMemory()
            ? "the %s of storage of %s".formatted(quantity(limits.totalBytes()), namespace.value())
            : "the write cache of " + namespace.value();
    long budget = namespace.number("indexes-memory-budget", 0);
    if (budget > 0) {
      return data + " and its indexes-memory-budget of " + quantity(budget);
    }
    return limits.inMemory()
        ? data + " and an index for records of " + Sizing.ASSUMED_RECORD_BYTES + " bytes"
        : data + ", but not its index, for which you must add 64 bytes per record";
  }

  private static JsonObject volume(String name, long bytes, String mode, String path) {
    JsonObject pvc = JsonObject.ofTexts(Map.of("size", quantity(bytes), "volumeMode", mode));
    return JsonObject.of("name", name)
        .with("source", JsonObject.of("persistentVolume", pvc))
        .with("aerospike", JsonObject.of("path", path));
  }

  private static String quantity(long bytes) {
    return ConfEntry.sizeText(Math.max(1, Math.ceilDiv(bytes, MIB)) * MIB) + "i";
  }
}
