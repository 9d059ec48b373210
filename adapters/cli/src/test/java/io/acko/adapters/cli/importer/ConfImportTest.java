package io.acko.adapters.cli.importer;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.json.JsonObject;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files are reduced from public ones for the servers 4 to 8. A semicolon is a line break. */
class ConfImportTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          memory-size 2G | storage-engine/data-size | 2G
          memory-size 64M; storage-engine memory | storage-engine/data-size | 512M
          memory-size 2G; default-ttl 7d | nsup-period | 120
          memory-size 2G; default-ttl 7d; nsup-period 9 | nsup-period | 9
          memory-size 2G; high-water-memory-pct 55; high-water-disk-pct 9 | storage-engine/evict-used-pct | 55
          memory-size 2G; single-bin false; FILE } | indexes-memory-budget | 2G
          memory-size 2G; high-water-memory-pct 55; FILE } | evict-indexes-memory-pct | 55
          high-water-disk-pct 45; FILE } | storage-engine/evict-used-pct | 45
          FILE data-in-memory true; post-write-queue 0; } | storage-engine/type | memory
          FILE data-in-memory false; scheduler-mode noop; } | storage-engine/type | device
          FILE write-block-size 4M; } | max-record-size | 4194304
          FILE write-block-size 128K; post-write-queue 8; } | storage-engine/post-write-cache | 1048576
          high-water-disk-pct 75; FILE } | storage-engine/stop-writes-used-pct | 100
          FILE min-avail-pct 7; } | storage-engine/stop-writes-avail-pct | 7
          storage-engine memory {; data-size 1G; } | storage-engine/data-size | 1G
          """)
  void translatesANamespace(String settings, String path, String expected) {
    ConfImport result = imported("namespace shop {;" + settings + ";}", Optional.empty());

    assertThat(result.notes()).noneMatch(ConfImport.Note::isError);
    assertThat(namespace(result).text(path.split("/", -1))).contains(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "single-bin true",
        "strong-consistency true",
        "no-such-thing 1",
        "replication-factor many",
        "memory-size lots",
        "storage-engine pmem"
      })
  void namesTheLineOfWhatItCannotTranslate(String setting) {
    ConfImport result =
        imported("# shop;;service {;} # end;namespace shop {;" + setting + ";}", Optional.empty());

    assertThat(result.notes())
        .filteredOn(ConfImport.Note::isError)
        .extracting(ConfImport.Note::line)
        .containsOnly(6);
  }

  @Test
  void explainsEachLineThatItChanges() {
    ConfImport result =
        imported(
            "service {;user root;nsup-period 30;};network {;heartbeat {;mode multicast;port 9918;};};namespace shop {;FILE };}",
            Optional.empty());

    assertThat(result.notes())
        .noneMatch(ConfImport.Note::isError)
        .extracting(ConfImport.Note::line)
        .containsExactly(2, 3, 7, 8, 13);
    assertThat(namespace(result).integer("nsup-period")).contains(30);
  }

  @Test
  void eachDeviceBecomesAVolumeOfTheGivenSize() {
    String text =
        "namespace shop {;storage-engine device {;device /dev/a /dev/shadow;device /dev/b;};}";
    assertThat(imported(text, Optional.empty()).notes())
        .filteredOn(ConfImport.Note::isError)
        .extracting(ConfImport.Note::line)
        .containsExactly(3);

    ConfImport result = imported(text, Optional.of("7Gi"));
    assertThat(result.notes()).noneMatch(ConfImport.Note::isError);
    assertThat(
            result
                .cluster()
                .objects("spec", "storage", "volumes")
                .flatMap(one -> one.text("source", "persistentVolume", "size").stream()))
        .containsExactly("1Gi", "7Gi", "7Gi");
  }

  private static ConfImport imported(String text, Optional<String> deviceSize) {
    String file =
        text.replace("FILE", "storage-engine device {;file /mnt/shop.dat;filesize 3G;")
            .replace(';', '\n');
    return ConfImport.of(
            file, new ConfImport.Options("demo", 3, "aerospike:ce-8.1.2.5", deviceSize))
        .known()
        .orElseThrow();
  }

  private static JsonObject namespace(ConfImport result) {
    return result
        .cluster()
        .objects("spec", "aerospikeConfig", "namespaces")
        .findFirst()
        .orElseThrow();
  }
}
