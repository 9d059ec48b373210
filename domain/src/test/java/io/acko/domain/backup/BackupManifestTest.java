package io.acko.domain.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.backup.store.BackupManifest;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonParser;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import io.acko.domain.status.BackupState;
import org.junit.jupiter.api.Test;

class BackupManifestTest {

  /** Users have such files. Every later release must read this text as it is. */
  private static final String FORMAT_1 =
      """
      {
        "formatVersion": 1,
        "compression": "zstd",
        "backup": {
          "id": "20260101T020000Z-nightly-5f0c2a9e", "serverVersion": "8.1.1.1", "sizeBytes": 13,
          "namespaces": [
            {"name": "test", "records": 1000, "indexes": 1, "udfs": 3, "files": 2, "dataBytes": 9000000000}
          ],
          "warnings": []
        },
        "indexes": "ns=test:indexname=by \\"ü\\"",
        "files": {"test/0.asb": "aa", "test/1.asb": "bb"},
        "cluster": {
          "namespace": "shop", "name": "demo", "uid": "first", "noLossSince": "1970-01-01T00:00:00Z",
          "maxRecordDropPercent": 33, "cacheNamespaces": []
        },
        "lineage": {"state": "Good", "line": "first", "kept": [], "superseded": []},
        "source": {
          "backupName": "nightly-1", "scheduleName": "nightly", "startTime": "2026-01-01T02:00:00Z",
          "clusterKey": "A1B2", "clusterSpec": {}
        },
        "checksum": "8a56009b0e870444"
      }
      """;

  private static final BackupManifest.Parsed DAMAGED =
      new BackupManifest.Unreadable(BackupState.DAMAGED);

  private final ScheduledStore store = new ScheduledStore();

  @Test
  void writesAndReadsFormat1WhateverItsWhitespaceAndKeyOrder() {
    String written = store.manifest(store.backUp(1000));

    assertThat(JsonParser.parse(written)).isEqualTo(JsonParser.parse(FORMAT_1));
    assertThat(((BackupManifest.Intact) BackupManifest.parse(FORMAT_1)).manifest().data())
        .isEqualTo(ScheduledStore.data(1000, ScheduledStore.CHECKSUMS));
  }

  @Test
  void noticesEveryChangedCharacterAndEveryTruncation() {
    String text = store.manifest(store.backUp(1000)).strip();

    for (int at = 0; at < text.length(); at++) {
      String changed =
          text.substring(0, at) + (char) (text.charAt(at) ^ 1) + text.substring(at + 1);
      assertThat(BackupManifest.parse(changed)).as(changed).isEqualTo(DAMAGED);
      assertThat(BackupManifest.parse(text.substring(0, at))).isEqualTo(DAMAGED);
    }
  }

  @Test
  void ignoresAnAddedFieldButNeedsItsOwn() {
    JsonObject fields = JsonParser.parse(FORMAT_1).orElseThrow().asMap().without("checksum");

    assertThat(withChecksum(fields.with("later", JsonValue.of(true))))
        .isEqualTo(BackupManifest.parse(FORMAT_1));
    assertThat(withChecksum(fields.without("lineage"))).isEqualTo(DAMAGED);
  }

  @Test
  void newerFormatIsNotDamage() {
    assertThat(BackupManifest.parse("{\"formatVersion\":2}"))
        .isEqualTo(new BackupManifest.Unreadable(BackupState.NEWER_FORMAT));
  }

  @Test
  void omitsTheValuesOfVariables() {
    store.clusterSpec = Doc.of("{podSpec: {sidecars: [{env: [{name: TOKEN, value: hunter2}]}]}}");

    assertThat(store.manifest(store.backUp(1))).contains("TOKEN").doesNotContain("hunter2");
  }

  private static BackupManifest.Parsed withChecksum(JsonObject fields) {
    return BackupManifest.parse(
        JsonPrinter.print(fields.with("checksum", JsonValue.of(JsonDigest.of(fields)))));
  }
}
