package io.acko.adapters.cli.importer;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.stream.Stream;

/**
 * Rewrites the settings of servers 4.x to 8.x for a pod with the current server, and records each
 * decision. Unknown settings stay unchanged, and validation later accepts or rejects them.
 */
final class ConfTranslator {
  private static final ResourceBundle RULES =
      ResourceBundle.getBundle(
          ConfTranslator.class.getPackageName() + ".translations", Locale.ROOT);

  private final ConfEntry root;
  private final ConfImport.Options options;
  private final ConfEditor editor = new ConfEditor();
  private final PodResources resources = new PodResources(editor);
  private final List<JsonValue> caches = new ArrayList<>();
  private final OldServer server;
  private final Replicas replicas;

  /** Translates a file in place. */
  ConfTranslator(ConfEntry root, ConfImport.Options options) {
    this.root = root;
    this.options = options;
    this.server = OldServer.of(root, options.serverVersion(), editor);
    this.replicas = new Replicas(root, options.size(), editor);
    applyRules(root, "");
    Placeholders.reject(root, editor);
    ConfText.rejectInvalidBytes(root, editor);
    if (!root.has("namespace")) {
      editor.reject(
          "the file has no namespace; import the complete aerospike.conf of the old server");
    }
    root.all("namespace").forEach(this::namespace);
    resources.explainMemory();
    resources.explainVolumes();
  }

  List<ConfImport.Note> notes() {
    return editor.notes();
  }

  boolean hasRejected(int line) {
    return editor.hasRejected(line);
  }

  /** Returns the cluster's spec, with {@code config} as its {@code aerospikeConfig}. */
  JsonObject spec(JsonObject config) {
    JsonObject requests = JsonObject.of("requests", JsonObject.of("memory", resources.memory()));
    return JsonObject.build()
        .put("size", replicas.size())
        .put("image", options.image())
        .put("aerospikeConfig", config)
        .put("podSpec", JsonObject.of("aerospikeContainer", JsonObject.of("resources", requests)))
        .putUnlessEmpty(
            "storage", JsonObject.build().putUnlessEmpty("volumes", resources.volumes()).build())
        .putUnlessEmpty(
            "lifecycle",
            JsonObject.build().putUnlessEmpty("cacheNamespaces", JsonArray.of(caches)).build())
        .build();
  }

  /**
   * Applies {@code translations.properties} to a section and its subsections. A rule consists of an
   * action and its argument: {@code drop REASON}, {@code rename NAME} or {@code move NAME}.
   */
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
        case "drop" -> editor.remove(section, entry, "dropped, because " + rule[1]);
        case "rename" -> editor.move(section, entry.name(), section, rule[1]);
        case "move" -> {
          String last = section.get(entry.name()).orElseThrow().value();
          editor.remove(section, entry, "now " + rule[1] + " of each namespace");
          // The last value of a setting counts. Insert this one first, so that a namespace keeps
          // its own value.
          root.all("namespace").forEach(one -> one.children().addFirst(entry.as(rule[1], last)));
        }
        default -> applyRules(entry, path + "/");
      }
    }
  }

  private void namespace(ConfEntry namespace) {
    translateEngine(namespace);
    addDefaults(namespace);
    boolean isCache = Replicas.isCache(namespace);
    if (isCache) {
      caches.add(JsonValue.of(namespace.value()));
    }
    long deviceBytes = deviceBytes(namespace, replicas.fit(namespace));
    new StorageTranslator(namespace, server, deviceBytes, editor).translate();
    resources.add(namespace, deviceBytes);
    replicas.explainRestarts(namespace, isCache);
  }

  private void addDefaults(ConfEntry namespace) {
    server.addDefault(namespace, "memory-size", editor);
    server.addDefault(namespace, "high-water-memory-pct", editor);
    if (namespace.isPersistent()) {
      server.addDefault(namespace, "high-water-disk-pct", editor);
    }
    if (namespace.engine().has("file")) {
      server.addDefault(namespace.engine(), "filesize", editor);
    }
    boolean hasTtl =
        namespace.get("default-ttl").filter(ttl -> !ttl.value().equals("0")).isPresent();
    if ((hasTtl || namespace.has("memory-size")) && !namespace.has("allow-ttl-without-nsup")) {
      editor.add(
          namespace,
          namespace.as("nsup-period", 120),
          "without it, servers since 4.9 reject records with a TTL");
    }
  }

  /**
   * Returns the size of each new raw device, or 0 if the namespace has no device.
   *
   * @param growth the multiplier for the old size: 2 if a second replica was added, otherwise 1
   */
  private long deviceBytes(ConfEntry namespace, int growth) {
    List<ConfEntry> devices = namespace.engine().all("device");
    if (devices.isEmpty()) {
      return 0;
    }
    if (options.deviceBytes().isEmpty()) {
      editor.reject(
          devices.getFirst(),
          "the file does not say how large a device is; add an option such as --device-size 100Gi");
    } else if (growth > 1) {
      devices.forEach(device -> editor.note(device, "doubled for the second replica"));
    }
    return growth * options.deviceBytes().orElse(ConfEntry.GIB);
  }

  /**
   * Sets the type of the storage engine. An engine with {@code data-in-memory true} becomes {@code
   * storage-engine memory}. A namespace without an engine also gets that type, which was the
   * default before 7.0.
   */
  private void translateEngine(ConfEntry namespace) {
    ConfEntry old =
        namespace.get(ConfEntry.ENGINE).orElse(namespace.as(ConfEntry.ENGINE, "memory"));
    Optional<ConfEntry> inMemory =
        old.get("data-in-memory").filter(one -> one.value().equals("true"));
    inMemory.ifPresent(one -> editor.remove(old, one, "now storage-engine memory"));
    ConfEntry engine =
        new ConfEntry(
            old.line(),
            ConfEntry.ENGINE,
            inMemory.isPresent() ? "memory" : old.value(),
            /* isSection= */ true,
            new ArrayList<>(old.children()));
    namespace.children().remove(old);
    namespace.children().add(engine);
    if (engine.value().equals("memory")) {
      for (String cache : List.of("post-write-queue", "read-page-cache", "cache-replica-writes")) {
        editor.removeAll(engine, cache, "dropped, because data in memory needs no cache");
      }
    }
  }
}
