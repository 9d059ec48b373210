package io.acko.adapters.cli.importer;

import io.acko.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.stream.Stream;

/**
 * Rewrites the settings of servers 4.x to 8.x for a pod with the current server, and records each
 * decision. What it does not know stays as it is, for validation to accept or reject.
 */
final class ConfTranslator {
  private static final String ENGINE = "storage-engine";
  private static final String DATA_DIRECTORY = "/opt/aerospike/data";
  private static final long MIB = 1L << 20;
  private static final long MIN_DATA_SIZE = 512 * MIB;
  private static final ResourceBundle RULES =
      ResourceBundle.getBundle(
          ConfTranslator.class.getPackageName() + ".translations", Locale.ROOT);

  private final ConfEntry root;
  private final List<ConfImport.Note> notes = new ArrayList<>();
  private final List<ConfEntry> devices = new ArrayList<>();
  private long fileBytes;

  /** Translates a file in place. */
  ConfTranslator(ConfEntry root) {
    this.root = root;
    applyRules(root, "");
    root.all("namespace").forEach(this::namespace);
  }

  List<ConfImport.Note> notes() {
    return notes;
  }

  List<ConfEntry> devices() {
    return devices;
  }

  /** Returns {@code spec.storage.volumes}. Index definitions and UDFs need a file system too. */
  List<JsonObject> volumes(String deviceSize) {
    List<JsonObject> volumes = new ArrayList<>();
    if (fileBytes > 0) {
      long withOverhead = Math.ceilDiv(fileBytes + fileBytes / 8, 1024 * MIB);
      volumes.add(volume("data", withOverhead + "Gi", "Filesystem", DATA_DIRECTORY));
    } else if (!devices.isEmpty()) {
      volumes.add(volume("work", "1Gi", "Filesystem", "/opt/aerospike/work"));
    }
    for (ConfEntry device : devices) {
      volumes.add(
          volume(device.value().substring("/dev/".length()), deviceSize, "Block", device.value()));
    }
    return volumes;
  }

  private static JsonObject volume(String name, String size, String mode, String path) {
    JsonObject pvc = JsonObject.ofTexts(Map.of("size", size, "volumeMode", mode));
    return JsonObject.of("name", name)
        .with("source", JsonObject.of("persistentVolume", pvc))
        .with("aerospike", JsonObject.of("path", path));
  }

  private void applyRules(ConfEntry section, String prefix) {
    for (ConfEntry entry : List.copyOf(section.children())) {
      String path = prefix + entry.name();
      String[] rule =
          Stream.of(path + "/" + entry.value(), path)
              .filter(RULES::containsKey)
              .map(RULES::getString)
              .findFirst()
              .orElse("keep")
              .split(" ", 2);
      switch (rule[0]) {
        case "drop" -> remove(section, entry, "dropped, because " + rule[1]);
        case "rename" -> move(section, entry.name(), section, rule[1]);
        case "move" -> {
          String last = section.get(entry.name()).orElseThrow().value();
          remove(section, entry, "now " + rule[1] + " of each namespace");
          root.all("namespace").forEach(one -> one.children().addFirst(entry.as(rule[1], last)));
        }
        default -> applyRules(entry, path + "/");
      }
    }
  }

  private void namespace(ConfEntry namespace) {
    boolean mayExpire =
        namespace
            .get("memory-size")
            .or(() -> namespace.get("default-ttl").filter(ttl -> !ttl.value().equals("0")))
            .isPresent();
    if (mayExpire
        && namespace
            .get("nsup-period")
            .or(() -> namespace.get("allow-ttl-without-nsup"))
            .isEmpty()) {
      add(
          namespace,
          namespace.as("nsup-period", 120),
          "without it, servers since 4.9 reject records with a TTL");
    }
    ConfEntry engine = engine(namespace);
    if (engine.get("file").or(() -> engine.get("device")).isEmpty()) {
      memoryOnly(namespace, engine);
    } else {
      persistent(namespace, engine);
    }
    engine
        .get("evict-used-pct")
        .filter(limit -> limit.size().orElse(0L) >= 70)
        .ifPresent(
            limit ->
                add(
                    engine,
                    limit.as("stop-writes-used-pct", 100),
                    "at the default of 70, writes would stop before eviction starts"));
  }

  private void persistent(ConfEntry namespace, ConfEntry engine) {
    move(namespace, "memory-size", namespace, "indexes-memory-budget");
    move(namespace, "high-water-memory-pct", namespace, "evict-indexes-memory-pct");
    move(namespace, "high-water-disk-pct", engine, "evict-used-pct");
    writeBlocks(namespace, engine);
    paths(namespace, engine);
  }

  /** Returns the storage engine with its new type. Before 7.0, the default was memory. */
  private ConfEntry engine(ConfEntry namespace) {
    ConfEntry old = namespace.get(ENGINE).orElse(namespace.as(ENGINE, "memory"));
    Optional<ConfEntry> inMemory =
        old.get("data-in-memory").filter(one -> one.value().equals("true"));
    inMemory.ifPresent(
        one ->
            remove(
                old,
                one,
                "now storage-engine memory, which needs as much memory as its files or devices are large, and evicts for its data only at evict-used-pct"));
    ConfEntry engine =
        new ConfEntry(
            old.line(),
            ENGINE,
            inMemory.isPresent() ? "memory" : old.value(),
            true,
            new ArrayList<>(old.children()));
    namespace.children().remove(old);
    namespace.children().add(engine);
    if (engine.value().equals("memory")) {
      Stream.of("post-write-queue", "read-page-cache", "cache-replica-writes")
          .flatMap(name -> engine.all(name).stream())
          .forEach(one -> remove(engine, one, "dropped, because data in memory needs no cache"));
    }
    return engine;
  }

  private void memoryOnly(ConfEntry namespace, ConfEntry engine) {
    namespace
        .get("memory-size")
        .ifPresent(
            old -> {
              move(namespace, old.name(), engine, "data-size");
              add(
                  namespace,
                  old.as("max-record-size", 8 * MIB),
                  "the default of 1 MiB did not apply before 7.0");
              if (old.size().orElse(MIN_DATA_SIZE) < MIN_DATA_SIZE) {
                engine.children().add(old.as("data-size", "512M"));
                note(old, "raised to the minimum of 512M");
              }
            });
    move(namespace, "high-water-memory-pct", engine, "evict-used-pct");
    namespace
        .all("high-water-disk-pct")
        .forEach(one -> remove(namespace, one, "dropped, because the namespace has no disk"));
  }

  /** Before 7.1, the write block was also the largest record and the unit of the cache. */
  private void writeBlocks(ConfEntry namespace, ConfEntry engine) {
    long block = engine.get("write-block-size").flatMap(ConfEntry::size).orElse(MIB);
    move(engine, "write-block-size", engine, "flush-size");
    if (block > MIB) {
      add(
          namespace,
          engine.as("max-record-size", block),
          "a record could be as large as a write block");
    }
    for (ConfEntry queue : engine.all("post-write-queue")) {
      queue
          .size()
          .ifPresent(
              blocks ->
                  replace(engine, queue, engine, queue.as("post-write-cache", blocks * block)));
    }
  }

  /** A PVC outlives its Kubernetes node, so a shadow file or device is not carried over. */
  private void paths(ConfEntry namespace, ConfEntry engine) {
    List<ConfEntry> files = engine.all("file");
    for (ConfEntry file : files) {
      String path =
          "%s/%s-%d.dat".formatted(DATA_DIRECTORY, namespace.value(), files.indexOf(file));
      replace(engine, file, engine, file.as("file", path));
      fileBytes += engine.get("filesize").flatMap(ConfEntry::size).orElse(MIB);
    }
    for (ConfEntry device : engine.all("device")) {
      devices.add(device.as("device", "/dev/device-" + devices.size()));
      replace(engine, device, engine, devices.getLast());
    }
  }

  private void move(ConfEntry from, String name, ConfEntry to, String newName) {
    from.all(name).forEach(old -> replace(from, old, to, old.as(newName, old.value())));
  }

  private void replace(ConfEntry from, ConfEntry old, ConfEntry to, ConfEntry replacement) {
    remove(from, old, "now " + replacement.text());
    to.children().add(replacement);
  }

  private void add(ConfEntry section, ConfEntry setting, String why) {
    if (section.get(setting.name()).isEmpty()) {
      section.children().add(setting);
      note(setting, "added, because " + why);
    }
  }

  private void remove(ConfEntry section, ConfEntry entry, String decision) {
    section.children().remove(entry);
    note(entry, decision);
  }

  private void note(ConfEntry entry, String decision) {
    notes.add(new ConfImport.Note(entry.line(), entry.text() + ": " + decision, false));
  }
}
