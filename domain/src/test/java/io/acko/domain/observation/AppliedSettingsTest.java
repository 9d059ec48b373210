package io.acko.domain.observation;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.aerospike.info.GetConfigContext;
import io.acko.domain.aerospike.info.InfoText;
import io.acko.domain.aerospike.info.SetConfigCommand;
import io.acko.domain.observation.AppliedSettings.Setting;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.state.dynamicconfig.DynamicSetting;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AppliedSettingsTest {
  private static final Setting FILES = new Setting("service", "proto-fd-max", "20000");

  @ParameterizedTest(name = "annotated {0}, copied {1}")
  @CsvSource({
    "new, old, new, true",
    "new, '', new, true",
    "new, new, new, false",
    "new, newer, new+newer, false",
    "new+old, old, new+old, true",
    "new+old, new, new, false"
  })
  void settingsApplyOnlyToTheFileThatTheyWereRecordedFor(
      String annotated, String copied, String hash, boolean apply) {
    AppliedSettings settings = new AppliedSettings("old", "run", List.of(FILES));
    Function<String, Optional<String>> pod = annotations(annotated, settings.text());

    assertThat(AppliedSettings.of(pod, copied)).isEqualTo(Optional.of(settings).filter(_ -> apply));
    assertThat(ConfigHash.of(pod, copied)).isEqualTo(hash);
  }

  @Test
  void ignoresLinesThatCouldNameAPathOrOpenASection() {
    String text =
        "file old\nservice pidfile /etc/passwd\nservice a {\nservice proto-fd-max 20000\n";

    assertThat(AppliedSettings.of(annotations("new", text), "old").orElseThrow().settings())
        .containsExactly(FILES);
  }

  @ParameterizedTest
  @CsvSource({
    "set-config:context=service;proto-fd-max=1024, service proto-fd-max 1024",
    "set-config:context=network;heartbeat.interval=200, network/heartbeat interval 200",
    "set-config:context=namespace;namespace=a;default-ttl=60, namespace/a default-ttl 60",
    "set-config:context=namespace;namespace=a;evict-used-pct=60,"
        + " namespace/a/storage-engine evict-used-pct 60",
    "set-config:context=namespace;namespace=a;geo2dsphere-within-max-cells=9,"
        + " namespace/a/geo2dsphere-within max-cells 9",
    "set-config:context=namespace;namespace=a.b/c;evict-used-pct=60,"
        + " namespace/a.b/c/storage-engine evict-used-pct 60",
    "log-set:id=1;any=info, logging/1 context any=info"
  })
  void recordsEachKindOfSettingAsALineOfTheFileAndReadsItBack(String command, String line) {
    DynamicSetting setting =
        DynamicSetting.of(new SetConfigCommand(InfoText.of(command))).orElseThrow();
    TestCluster cluster = TestCluster.stable(1);

    AppliedSettings recorded =
        DynamicSetting.record(cluster.spec(), onlyPod(cluster), List.of(setting));
    cluster.pod("demo-0-0").marked("new", recorded);

    assertThat(recorded.text().lines().skip(1)).containsExactly(line);
    assertThat(DynamicSetting.appliedTo(onlyPod(cluster))).containsExactly(setting);
  }

  @Test
  void laterChangeKeepsTheFileTheOtherValuesAndTheRunThatMayLackThem() {
    TestCluster cluster = TestCluster.stable(1);
    Setting ttl = new Setting("namespace/test", "default-ttl", "60");
    cluster.pod("demo-0-0").marked("new", new AppliedSettings("old", "run-0", List.of(FILES, ttl)));
    DynamicSetting files =
        DynamicSetting.of(SetConfigCommand.of(new GetConfigContext.Service(), "proto-fd-max", 9000))
            .orElseThrow();

    assertThat(DynamicSetting.record(cluster.spec(), onlyPod(cluster), List.of(files)))
        .isEqualTo(
            new AppliedSettings(
                "old", "run-0", List.of(ttl, new Setting("service", "proto-fd-max", "9000"))));
  }

  private static ObservedPod onlyPod(TestCluster cluster) {
    return cluster.observed().pods().getFirst();
  }

  private static Function<String, Optional<String>> annotations(String hash, String settings) {
    Map<String, String> all =
        Map.of(
            ObjectNames.CONFIG_HASH,
            hash,
            ObjectNames.DYNAMIC_CONFIG_RUN_ID,
            "run",
            ObjectNames.APPLIED_SETTINGS,
            settings);
    return name -> Optional.ofNullable(all.get(name));
  }
}
