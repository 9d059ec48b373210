package io.acko.adapters.cli.importer;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.aerospike.parameter.ServerVersion;
import io.acko.domain.json.JsonObject;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files are reduced from public ones for the servers 4 to 8. A semicolon is a line break. */
class ConfImportTest {
  private static final String IMAGE = "aerospike:ce-8.1.2.5";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          memory-size 2G | storage-engine/data-size | 2816M
          memory-size 2G | storage-engine/defrag-lwm-pct | 75
          memory-size 2G; stop-writes-pct 45 | storage-engine/data-size | 1536M
          memory-size 64M; storage-engine memory | storage-engine/data-size | 512M
          memory-size 2G; default-ttl 7d | nsup-period | 120
          memory-size 2G; default-ttl 7d; nsup-period 9 | nsup-period | 9
          memory-size 2G; high-water-memory-pct 55; high-water-disk-pct 9 | storage-engine/evict-used-pct | 40
          memory-size 2G; single-bin false; FILE } | indexes-memory-budget | 2G
          memory-size 2G; high-water-memory-pct 55; FILE } | evict-indexes-memory-pct | 55
          high-water-disk-pct 45; FILE } | storage-engine/evict-used-pct | 45
          FILE data-in-memory true; post-write-queue 0; } | storage-engine/type | memory
          FILE data-in-memory false; scheduler-mode noop; } | storage-engine/type | device
          FILE write-block-size 4M; } | max-record-size | 4194304
          FILE write-block-size 128K; post-write-queue 8; } | storage-engine/post-write-cache | 1048576
          high-water-disk-pct 75; FILE } | storage-engine/stop-writes-used-pct | 100
          FILE write-block-size 128K; } | storage-engine/post-write-cache | 33554432
          memory-size 1G; FILE } | storage-engine/stop-writes-used-pct | 100
          memory-size 1G; FILE } | storage-engine/filesize | 3G
          memory-size 1G; FILE max-used-pct 60; } | storage-engine/filesize | 3G
          memory-size 1G; FILE filesize 128M; } | storage-engine/filesize | 208M
          memory-size 1G; high-water-disk-pct 50; FILE filesize 128M; } | storage-engine/evict-used-pct | 31
          FILE filesize 128M; } | storage-engine/filesize | 128M
          memory-size 1G; FILE data-in-memory true; } | storage-engine/filesize | 1320M
          memory-size 1G; high-water-memory-pct 60; FILE data-in-memory true; } | storage-engine/evict-used-pct | 47
          memory-size 1G; high-water-memory-pct 60; high-water-disk-pct 10; FILE data-in-memory true; } | storage-engine/evict-used-pct | 23
          replication-factor 1; FILE } | replication-factor | 2
          replication-factor 1; FILE } | storage-engine/filesize | 6G
          replication-factor 1; memory-size 1G; FILE } | indexes-memory-budget | 2G
          replication-factor 4; FILE } | replication-factor | 3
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
        "high-water-memory-pct 150",
        "storage-engine pmem"
      })
  void namesTheLineOfWhatItCannotTranslate(String setting) {
    ConfImport result =
        imported(
            "# shop;;service {;} # end;namespace shop {;" + setting + ";memory-size 1G;}",
            Optional.empty());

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
        .containsOnly(0, 2, 3, 7, 8, 11, 12, 13);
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

    ConfImport result = imported(text, Optional.of(7L << 30));
    assertThat(result.notes()).noneMatch(ConfImport.Note::isError);
    assertThat(
            result
                .cluster()
                .objects("spec", "storage", "volumes")
                .flatMap(one -> one.text("source", "persistentVolume", "size").stream()))
        .containsExactly("1Gi", "7Gi", "7Gi");
  }

  @ParameterizedTest
  @CsvSource({
    "transaction-queues 4, , 50, false",
    "proto-fd-max 20000, 4.8, 50, false",
    "proto-fd-max 20000, 4.9, , false",
    "proto-fd-max 20000, , , true",
    "batch-threads 4, , , true"
  })
  void evictsByDefaultOnlyIfTheOldServerCertainlyDid(
      String service,
      @Nullable String version,
      @Nullable Integer threshold,
      boolean namesTheOption) {
    ConfImport result =
        imported(
            "service {;" + service + ";};namespace shop {;memory-size 1G;FILE };}",
            options(Optional.of(3), Optional.ofNullable(version)));

    assertThat(result.notes()).noneMatch(ConfImport.Note::isError);
    assertThat(namespace(result).map("storage-engine").integer("evict-used-pct"))
        .isEqualTo(Optional.ofNullable(threshold));
    assertThat(result.notes().toString().contains("--server-version")).isEqualTo(namesTheOption);
  }

  @Test
  void rejectsAVersionThatCouldNotHaveRunTheFile() {
    ConfImport result =
        imported(
            "namespace shop {;memory-size 1G;max-record-size 4096;}",
            options(Optional.of(3), Optional.of("4.5")));

    assertThat(result.notes())
        .filteredOn(ConfImport.Note::isError)
        .extracting(ConfImport.Note::line)
        .containsExactly(3);
  }

  @ParameterizedTest
  @CsvSource({
    "'', 1, 1, 1, 1",
    "mesh-seed-address-port localhost 3002, 1, 1, 1, 1",
    "mesh-seed-address-port db-1 3002, 1, 1, 3, 2",
    "'', 1, 2, 3, 2",
    "'', 2, 5, 5, 2"
  })
  void neverChoosesOneReplicaOnSeveralPods(
      String seed, int first, int second, int size, int firstFactor) {
    ConfImport result =
        imported(
            "network {;heartbeat {;%s;};};namespace a {;replication-factor %d;FILE };};namespace b {;replication-factor %d;FILE };}"
                .formatted(seed, first, second),
            options(Optional.empty(), Optional.empty()));

    assertThat(result.notes()).noneMatch(ConfImport.Note::isError);
    assertThat(result.cluster().map("spec").integer("size")).contains(size);
    assertThat(namespace(result).integer("replication-factor")).contains(firstFactor);
  }

  @ParameterizedTest
  @CsvSource({
    "replication-factor 1; high-water-memory-pct 60, true",
    "replication-factor 1, false",
    "replication-factor 2; high-water-memory-pct 60, false",
    "replication-factor 1; high-water-memory-pct 60; FILE }, false"
  })
  void allowsDataLossOnlyWhereEveryRestartLostTheRecordsOfACache(String settings, boolean isCache) {
    ConfImport result =
        imported(
            "namespace shop {;memory-size 1G;" + settings + ";}",
            options(Optional.of(1), Optional.empty()));

    assertThat(result.notes()).noneMatch(ConfImport.Note::isError);
    assertThat(result.cluster().map("spec").has("lifecycle")).isEqualTo(isCache);
  }

  @ParameterizedTest
  @CsvSource({
    "memory-size 10G; FILE }, 10846Mi",
    "memory-size 1G; FILE filesize 40G; data-in-memory true; }, 1728Mi",
    "memory-size 1G; storage-engine device {; device /dev/a; data-in-memory true; }, 1728Mi",
    "memory-size 10G; FILE };};namespace b {;memory-size 2G; FILE }, 13150Mi"
  })
  void requestsTheMemoryThatTheOldServerCouldUse(String settings, String request) {
    ConfImport result = imported("namespace shop {;" + settings + ";}", Optional.of(100L << 30));

    assertThat(result.notes()).noneMatch(ConfImport.Note::isError);
    assertThat(
            result
                .cluster()
                .text("spec", "podSpec", "aerospikeContainer", "resources", "requests", "memory"))
        .contains(request);
  }

  private static ConfImport.Options options(Optional<Integer> size, Optional<String> version) {
    return new ConfImport.Options(
        "demo", size, IMAGE, Optional.empty(), version.flatMap(ServerVersion::parse));
  }

  private static ConfImport imported(String text, Optional<Long> deviceBytes) {
    return imported(
        text, new ConfImport.Options("demo", Optional.of(3), IMAGE, deviceBytes, Optional.empty()));
  }

  private static ConfImport imported(String text, ConfImport.Options options) {
    String file =
        text.replace("FILE", "storage-engine device {;file /mnt/shop.dat;filesize 3G;")
            .replace(';', '\n');
    return ConfImport.of(file, options).known().orElseThrow();
  }

  private static JsonObject namespace(ConfImport result) {
    return result
        .cluster()
        .objects("spec", "aerospikeConfig", "namespaces")
        .findFirst()
        .orElseThrow();
  }
}
