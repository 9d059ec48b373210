package io.acko.domain.pod.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.pod.InfoReply;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the migration agent reads from its server and from the kubelet's files. */
class MigrationFactsTest {
  private static final String STATISTICS =
      "cluster_size=3;cluster_key=A0;uptime=90;migrate_partitions_remaining=";

  private static InfoReply reply(String text) {
    return new InfoReply.Response(text);
  }

  @ParameterizedTest
  @CsvSource({"0, false", "1, true"})
  void readsTheCluster(String remaining, boolean migrates) {
    assertThat(ClusterStatistics.in(reply(STATISTICS + remaining)))
        .contains(new ClusterStatistics(3, "A0", Duration.ofSeconds(90), migrates, 0));
  }

  @ParameterizedTest
  @ValueSource(strings = {"size=", "key=", "uptime=", "remaining="})
  void malformedValueMakesTheClusterUnknown(String field) {
    assertThat(ClusterStatistics.in(reply((STATISTICS + 0).replace(field, field + "-")))).isEmpty();
  }

  @Test
  void readsTheServiceSettingsOnlyTogether() {
    assertThat(ServiceSettings.in(reply("migrate-max-num-incoming=4;migrate-threads=1")))
        .contains(new ServiceSettings(4, 1));
    assertThat(ServiceSettings.in(reply("migrate-max-num-incoming=4"))).isEmpty();
    assertThat(ServiceSettings.in(reply("migrate-threads=1"))).isEmpty();
    assertThat(ServiceSettings.in(new InfoReply.Silence())).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"4, false", "161, false", "162, true", "168, true", "169, false"})
  void recognizesAHigherSpeed(int limit, boolean requestsSpeed) {
    assertThat(
            new ServiceSettings(limit, 1)
                .request()
                .filter(MigrationRequest::raisesSpeed)
                .isPresent())
        .isEqualTo(requestsSpeed);
  }

  @Test
  void readsAndSetsOneSetting() {
    MigrationSetting sleep = MigrationSetting.sleepOf("a");

    assertThat(sleep.getCommand()).isEqualTo("get-config:context=namespace;namespace=a");
    assertThat(sleep.setCommand(5))
        .isEqualTo("set-config:context=namespace;namespace=a;migrate-sleep=5");
    assertThat(sleep.valueIn(reply("migrate-order=5;migrate-sleep=1"))).contains(1L);
    assertThat(sleep.valueIn(reply("ERROR::timeout"))).isEmpty();
  }

  /** An empty cell is a file that cannot be read, or no deadline. */
  @ParameterizedTest
  @CsvSource({
    "300, 900, false, 300",
    "' 0 ', unlimited, false, 0",
    "unlimited, 900, false,",
    "5m, , true,",
    ", 900, false,",
    ", , true,",
    "'', 900, false, 900",
    "' ', '900 ', true, 900",
    "'', unlimited, false,",
    "'', , true, 0",
    "'', , false,"
  })
  void annotationComesBeforeTheConfigMap(
      @Nullable String annotation,
      @Nullable String entry,
      boolean isLeftOut,
      @Nullable Long seconds) {
    HoldDeadline deadline =
        HoldDeadline.of(Optional.ofNullable(annotation), Optional.ofNullable(entry), isLeftOut);

    assertThat(deadline.time()).isEqualTo(Optional.ofNullable(seconds).map(Duration::ofSeconds));
    assertThat(deadline.forbidsHolds()).isEqualTo(seconds != null && seconds == 0);
  }
}
