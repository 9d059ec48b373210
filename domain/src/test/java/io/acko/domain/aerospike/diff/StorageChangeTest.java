package io.acko.domain.aerospike.diff;

import static io.acko.domain.aerospike.diff.Changes.between;
import static io.acko.domain.aerospike.diff.Changes.file;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.json.JsonObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The impact of changes to where data is stored. */
class StorageChangeTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      value = {
        "{type: device, file: /d/a, filesize: 1G} | {type: device, file: /d/a, filesize: 2G} | RESTART",
        "{type: device, file: /d/a, filesize: 2G} | {type: device, file: /d/a, filesize: 1G} | NEW_VOLUME_OR_WIPE",
        "{type: device, file: /d/a, filesize: 1G} | {type: device, file: /d/b, filesize: 1G} | NEW_VOLUME_OR_WIPE",
        "{type: device, device: /dev/a} | {type: device, device: [/dev/a, /dev/b]} | NEW_VOLUME_OR_WIPE",
        "{type: memory, data-size: 1G} | {type: memory, data-size: 2G} | RESTART",
        "{type: memory, data-size: 1G} | {type: device, file: /d/a, filesize: 1G} | NEW_VOLUME_OR_WIPE",
        "{type: device, file: /d/a, filesize: 1G} | {type: memory, file: /d/a, filesize: 1G} | NEW_VOLUME_OR_WIPE",
        "{type: memory, file: /d/a, filesize: 1G} | {type: memory, file: /d/a, filesize: 1G, flush-size: 2M} | DYNAMIC",
        "{type: device, file: /d/a, filesize: 1G} | {type: device, file: /d/a, filesize: 1G, read-page-cache: true} | DYNAMIC",
        "{type: device, file: /d/a, filesize: 1G} | {type: device, file: /d/a, filesize: 1G, cold-start-empty: true} | RESTART",
      })
  void classifiesStorageEngineChanges(String before, String after, ChangeImpact kind) {
    String namespaces = "{namespaces: [{name: test, storage-engine: %s}]}";
    assertThat(
            between(file(namespaces.formatted(before)), file(namespaces.formatted(after))).impact())
        .isEqualTo(kind);
  }

  @Test
  void addingNamespaceRestartsAndRemovingLosesData() {
    String second = "{name: b, storage-engine: {type: %s}}";
    JsonObject one = file("{namespaces: [{name: a, storage-engine: {type: memory}}]}");
    String two = "{namespaces: [{name: a, storage-engine: {type: memory}}, " + second + "]}";
    JsonObject memory = file(two.formatted("memory"));
    JsonObject device = file(two.formatted("device, device: /dev/b"));
    assertThat(between(one, memory).impact()).isEqualTo(ChangeImpact.RESTART);
    assertThat(between(one, device).impact()).isEqualTo(ChangeImpact.NEW_VOLUME_OR_WIPE);
    assertThat(between(memory, one).impact()).isEqualTo(ChangeImpact.NEW_VOLUME_OR_WIPE);
    assertThat(between(memory, one).changes()).hasSize(1);
  }
}
