package io.acko.domain.backup.store;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.json.JsonParser;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import io.acko.domain.json.Timestamps;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.BackupState;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The file {@code manifest.json}, which describes a backup and marks it as complete.
 *
 * <p>The file contains a checksum of its other fields. The checksum is computed from compact JSON
 * with sorted keys, so reformatting the file does not invalidate it. A release may add fields
 * without a new format version, if an older reader can ignore them.
 *
 * @param source details of the AerospikeBackup and a copy of the cluster's spec, for a person to
 *     read
 */
public record BackupManifest(
    ClusterKey cluster,
    BackupData data,
    BackupOrigin origin,
    BackupLineage lineage,
    JsonObject source) {

  private static final int FORMAT_VERSION = 1;
  private static final String CHECKSUM = "checksum";

  /** The result of reading a manifest. */
  public sealed interface Parsed {}

  /** The manifest is intact. */
  public record Intact(BackupManifest manifest) implements Parsed {}

  /** The manifest cannot be read. The state is {@code Damaged} or {@code NewerFormat}. */
  public record Unreadable(BackupState state) implements Parsed {}

  /** Reads a manifest from any text. */
  public static Parsed parse(String text) {
    JsonObject document = JsonParser.parse(text).map(JsonValue::asMap).orElse(JsonObject.EMPTY);
    int version = document.integer("formatVersion").orElse(0);
    // A newer format may compute its checksum differently.
    if (version > FORMAT_VERSION) {
      return new Unreadable(BackupState.NEWER_FORMAT);
    }
    if (version != FORMAT_VERSION
        || !document.has(CHECKSUM, JsonDigest.of(document.without(CHECKSUM)))) {
      return new Unreadable(BackupState.DAMAGED);
    }
    try {
      return new Intact(read(document));
    } catch (NoSuchElementException | NumberFormatException _) {
      return new Unreadable(BackupState.DAMAGED);
    }
  }

  /**
   * Returns the text of the file. Readers ignore the ID in the file and use the name of the
   * directory, because a directory can be copied.
   */
  public String print(BackupId id) {
    JsonObject backup =
        JsonObject.build()
            .put("id", id.text())
            .put("serverVersion", data.serverVersion())
            .put("sizeBytes", data.sizeBytes())
            .put(
                "namespaces",
                JsonArray.of(data.namespaces().stream().map(BackupManifest::json).toList()))
            .put("warnings", JsonArray.ofTexts(data.warnings()))
            .build();
    JsonObject document =
        JsonObject.build()
            .put("formatVersion", FORMAT_VERSION)
            .put("compression", "zstd")
            .put("backup", backup)
            .put("indexes", data.indexes())
            .put("files", JsonObject.ofTexts(data.checksums()))
            .put("cluster", clusterJson())
            .put("lineage", lineageJson())
            .put("source", source)
            .build();
    return JsonPrinter.print(document.with(CHECKSUM, JsonValue.of(JsonDigest.of(document)))) + "\n";
  }

  private JsonObject clusterJson() {
    return JsonObject.build()
        .put("namespace", cluster.namespace())
        .put("name", cluster.name())
        .put("uid", origin.clusterUid().text())
        .put("noLossSince", origin.noLossSince().toString())
        .put("maxRecordDropPercent", origin.maxDropPercent())
        .put("cacheNamespaces", JsonArray.ofTexts(origin.caches()))
        .put(
            "acceptMissingBins",
            Optional.of(JsonValue.of(true)).filter(_ -> origin.acceptsMissingBins()))
        .build();
  }

  private JsonObject lineageJson() {
    return JsonObject.build()
        .put("state", lineage.state().text())
        .put("line", lineage.line())
        .putText("previous", lineage.previous().map(BackupId::text))
        .putText("confirmed", lineage.confirmed().map(BackupId::text))
        .put("kept", json(lineage.kept()))
        .put("superseded", json(lineage.superseded()))
        .build();
  }

  private static JsonArray json(List<BackupId> ids) {
    return JsonArray.ofTexts(ids.stream().map(BackupId::text).toList());
  }

  private static JsonObject json(BackupData.Namespace namespace) {
    return JsonObject.build()
        .put("name", namespace.name())
        .put("records", namespace.records())
        .put("indexes", namespace.indexes())
        .put("udfs", namespace.udfs())
        .put("files", namespace.files())
        .put("dataBytes", namespace.dataBytes())
        .put(
            "missingBins",
            Optional.of(namespace.missingBins()).filter(count -> count > 0).map(JsonValue::of))
        .put("expirations", namespace.expirations().map(BackupManifest::json))
        .build();
  }

  private static JsonObject json(Expirations expirations) {
    JsonObjectBuilder groups = JsonObject.build();
    expirations.bySecondsLeft().forEach((left, count) -> groups.put(left.toString(), count));
    return JsonObject.build()
        .put("countedAt", expirations.countedAt().toString())
        .put("records", expirations.records())
        .put("bySecondsLeft", groups.build())
        .build();
  }

  private static BackupManifest read(JsonObject document) {
    JsonObject backup = document.map("backup");
    JsonObject cluster = document.map("cluster");
    JsonObject lineage = document.map("lineage");
    return new BackupManifest(
        new ClusterKey(text(cluster, "namespace"), text(cluster, "name")),
        new BackupData(
            text(backup, "serverVersion"),
            number(backup, "sizeBytes"),
            backup.list("namespaces").maps().stream().map(BackupManifest::namespace).toList(),
            text(document, "indexes"),
            document.map("files").texts(),
            backup.list("warnings").texts()),
        new BackupOrigin(
            new Uid(text(cluster, "uid")),
            Timestamps.parse(text(cluster, "noLossSince")).orElseThrow(),
            cluster.integer("maxRecordDropPercent").orElseThrow(),
            cluster.list("cacheNamespaces").texts(),
            cluster.isTrue("acceptMissingBins")),
        new BackupLineage(
            lineage.choice("state", BackupState.values()).orElseThrow(),
            text(lineage, "line"),
            lineage.text("previous").map(BackupManifest::id),
            lineage.text("confirmed").map(BackupManifest::id),
            lineage.list("kept").texts().stream().map(BackupManifest::id).toList(),
            lineage.list("superseded").texts().stream().map(BackupManifest::id).toList()),
        document.map("source"));
  }

  private static BackupData.Namespace namespace(JsonObject entry) {
    return new BackupData.Namespace(
        text(entry, "name"),
        number(entry, "records"),
        number(entry, "indexes"),
        number(entry, "udfs"),
        number(entry, "files"),
        number(entry, "dataBytes"),
        entry.text("missingBins").map(Long::parseLong).orElse(0L),
        entry.optionalMap("expirations").map(BackupManifest::expirations));
  }

  private static Expirations expirations(JsonObject entry) {
    SortedMap<Long, Long> groups = new TreeMap<>();
    entry
        .map("bySecondsLeft")
        .texts()
        .forEach((left, count) -> groups.put(Long.parseLong(left), Long.parseLong(count)));
    return new Expirations(
        Timestamps.parse(text(entry, "countedAt")).orElseThrow(), number(entry, "records"), groups);
  }

  private static BackupId id(String text) {
    return BackupId.parse(text).orElseThrow();
  }

  private static long number(JsonObject object, String field) {
    return Long.parseLong(text(object, field));
  }

  private static String text(JsonObject object, String field) {
    return object.text(field).orElseThrow();
  }
}
