package io.acko.adapters.crd.mapping;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.SchemaFields;
import io.acko.domain.FrozenRelease;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.status.BackupPhase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that the statuses of a release are read without loss. They hold the progress of restarts,
 * scale-downs and backups, and the lenient reader would silently drop a renamed field or value.
 */
class StatusUpgradeTest {
  private static final List<CustomResourceDefinitions> CRDS =
      List.of(
          CustomResourceDefinitions.CLUSTERS,
          CustomResourceDefinitions.BACKUPS,
          CustomResourceDefinitions.SCHEDULES);

  /** The status fields of backups and schedules that a cluster does not have. */
  private static final JsonObject BACKUP_FIELDS =
      JsonConverter.parseObject(
          """
          {"attempts": 2, "activeJob": "nightly-2", "clusterUID": "uid",
           "startTime": "2026-01-02T02:00:00Z", "completionTime": "2026-01-02T02:10:00Z",
           "backup": {"id": "20260102T020000Z-nightly-2-bbbbb", "location": "s3://backups/x",
             "serverVersion": "8.1.2.5", "sizeBytes": 9, "warnings": ["lacks bins"],
             "namespaces": [{"name": "test", "records": 7, "dataBytes": 8}]},
           "lastScheduleTime": "2026-01-02T02:00:00Z", "nextScheduleTime": "2026-01-03T02:00:00Z",
           "lastSuccessfulTime": "2026-01-02T02:10:00Z", "retentionAppliedFor": "hash",
           "unconfirmedBackup": "20260102T020000Z-nightly-2-bbbbb LossReported",
           "unconfirmedNamespaces": [
             {"name": "test", "records": 7, "earlierRecords": 30, "missingRecords": 20}],
           "keptBackups": ["20251231T020000Z-nightly-0-ccccc"],
           "pendingDeletions": ["20260101T020000Z-nightly-1-aaaaa"]}
          """);

  /** A copy of a template, and fields that only ACKO fills. */
  private static final Pattern NOT_GENERATED =
      Pattern.compile("templateSnapshot.spec|initializedVolumes|dirtyVolumes|status.endpoints");

  /**
   * The history of version 0.1.0, which gets another form when it is read. {@link
   * FirstFormatHistoryTest} checks that conversion.
   */
  private static final Pattern CONVERTED =
      Pattern.compile(
          "disruption\\.(holders|lastStable\\.(pvcs|dataFiles|sources|namespaceSources|failed|nodes))");

  /** Writes random statuses that together contain every field and every constant. */
  @BeforeAll
  static void freeze() throws IOException {
    if (FrozenRelease.toFreeze().isEmpty()) {
      return;
    }
    List<JsonObject> kept = new ArrayList<>();
    Set<String> constants = new HashSet<>();
    for (CustomResourceDefinitions crd : CRDS) {
      Set<String> missing =
          new HashSet<>(SchemaFields.of(crd).subMap("status.", "status/").keySet());
      Set<String> fields = Set.copyOf(missing);
      for (int seed = 0; seed < 1000; seed++) {
        JsonObject random = StatusMapping.write(new RandomStatusGenerator(seed).status());
        if (crd != CustomResourceDefinitions.CLUSTERS) {
          BackupPhase phase = BackupPhase.values()[seed % BackupPhase.values().length];
          random = random.overlaidBy(BACKUP_FIELDS).with("phase", JsonValue.of(phase.text()));
        }
        // Only the sections with something new are kept, so that the file stays small.
        JsonObject sections = JsonObject.EMPTY;
        for (var section : rewritten(crd.definitionName(), random).entries().entrySet()) {
          if (cover("status." + section.getKey(), section.getValue(), fields, missing, constants)) {
            sections = sections.with(section.getKey(), section.getValue());
          }
        }
        if (!sections.isEmpty()) {
          JsonObject status = rewritten(crd.definitionName(), sections);
          kept.add(JsonObject.of("crd", crd.definitionName()).with("status", status));
        }
      }
      assertThat(missing)
          .as("fields of %s that no generated status has", crd)
          .allMatch(NOT_GENERATED.asPredicate().or(CONVERTED.asPredicate()));
    }
    FrozenRelease.toFreeze().get().freeze("statuses", kept);
  }

  @ParameterizedTest
  @MethodSource("io.acko.domain.FrozenRelease#all")
  void statusesOfReleaseAreReadWithoutLoss(FrozenRelease release) throws IOException {
    List<String> lines = release.read("statuses");
    assertThat(lines).isNotEmpty();
    for (String line : lines) {
      JsonObject frozen = JsonConverter.parseObject(line);

      assertThat(lostValues(frozen.text("crd").orElseThrow(), frozen.map("status")))
          .as("values lost from line %d", lines.indexOf(line) + 1)
          .isEmpty();
    }
  }

  /** Returns the clusters that a release has stored in the middle of a change. */
  static List<Named<JsonObject>> unfinishedChanges() throws IOException {
    List<Named<JsonObject>> clusters = new ArrayList<>();
    for (FrozenRelease release : FrozenRelease.all()) {
      if (release.has("changes")) {
        for (String line : release.read("changes")) {
          JsonObject change = JsonConverter.parseObject(line);
          String name = release.version() + ": " + change.text("name").orElseThrow();
          clusters.add(Named.of(name, change.map("cluster")));
        }
      }
    }
    return clusters;
  }

  @ParameterizedTest
  @MethodSource("unfinishedChanges")
  void statusInTheMiddleOfAChangeIsReadWithoutLoss(JsonObject cluster) {
    JsonObject stored = cluster.map("status");

    assertThat(stored.at("internal", "disruption", "lastStable")).isPresent();
    assertThat(lostValues(CustomResourceDefinitions.CLUSTERS.definitionName(), stored)).isEmpty();
  }

  /** Returns the values that are missing, and not converted, after a status was written back. */
  private static List<String> lostValues(String crd, JsonObject stored) {
    List<String> read = values("status", rewritten(crd, stored)).toList();
    return values("status", stored)
        .filter(value -> !read.contains(value) && !CONVERTED.matcher(value).find())
        .toList();
  }

  private static JsonObject rewritten(String crd, JsonObject status) {
    if (crd.equals(CustomResourceDefinitions.CLUSTERS.definitionName())) {
      return StatusMapping.write(StatusMapping.read(status));
    }
    boolean schedule = crd.equals(CustomResourceDefinitions.SCHEDULES.definitionName());
    return BackupMapping.writeStatus(
        BackupMapping.read(
            schedule ? BackupKind.SCHEDULE : BackupKind.BACKUP, JsonObject.of("status", status)));
  }

  private static Stream<String> values(String path, JsonValue value) {
    return switch (value) {
      case JsonObject map ->
          map.entries().entrySet().stream()
              .flatMap(entry -> values(path + "." + entry.getKey(), entry.getValue()));
      case JsonArray(List<JsonValue> items) ->
          IntStream.range(0, items.size())
              .boxed()
              .flatMap(index -> values(path + "[" + index + "]", items.get(index)));
      default -> Stream.of(path + "=" + value);
    };
  }

  /** Records the fields and constants in a value, and returns whether one of them is new. */
  private static boolean cover(
      String path,
      JsonValue value,
      Set<String> fields,
      Set<String> missing,
      Set<String> constants) {
    boolean isNew = missing.remove(path);
    for (JsonValue item : value.asList().items()) {
      isNew |= cover(path + "[]", item, fields, missing, constants);
    }
    for (var entry : value.asMap().entries().entrySet()) {
      String below = path + (fields.contains(path + "{}") ? "{}" : "." + entry.getKey());
      isNew |= cover(below, entry.getValue(), fields, missing, constants);
    }
    String text = value.asText().orElse("");
    return (text.matches("[A-Z][a-z]\\w*") && constants.add(path + "=" + text)) || isNew;
  }
}
