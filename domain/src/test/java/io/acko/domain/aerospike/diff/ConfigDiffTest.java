package io.acko.domain.aerospike.diff;

import static io.acko.domain.aerospike.diff.Changes.TABLE;
import static io.acko.domain.aerospike.diff.Changes.between;
import static io.acko.domain.aerospike.diff.Changes.commands;
import static io.acko.domain.aerospike.diff.Changes.file;
import static io.acko.domain.aerospike.diff.Changes.namespace;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.aerospike.conffile.ConfParser;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.config.TestConfig;
import io.acko.domain.aerospike.info.InfoText;
import io.acko.domain.aerospike.info.SetConfigCommand;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The differences between configurations, their impact and their commands. */
class ConfigDiffTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      value = {
        // Exponents and units become plain numbers.
        "{nsup-period: 1e6} | set-config:context=namespace;namespace=test;nsup-period=1000000",
        "{nsup-period: 30d} | set-config:context=namespace;namespace=test;nsup-period=2592000",
        "{migrate-order: 2} | set-config:context=namespace;namespace=test;migrate-order=2",
        "{inline-short-queries: True} | set-config:context=namespace;namespace=test;inline-short-queries=true",
        // Storage engine parameters have no prefix.
        "{storage-engine: {stop-writes-used-pct: 80}} | set-config:context=namespace;namespace=test;stop-writes-used-pct=80",
        "{storage-engine: {max-write-cache: 128M}} | set-config:context=namespace;namespace=test;max-write-cache=134217728",
        "{sets: [{name: demo, disable-eviction: true}]} | set-config:context=namespace;namespace=test;set=demo;disable-eviction=true",
        "{geo2dsphere-within: {max-cells: 20}} | set-config:context=namespace;namespace=test;geo2dsphere-within-max-cells=20",
      })
  @Tag("F018")
  @Tag("F020")
  void buildsNamespaceCommands(String change, String command) {
    ConfigChangeSet found = between(TestConfig.BASE, namespace(change));
    assertThat(found.impact()).isEqualTo(ChangeImpact.DYNAMIC);
    assertThat(commands(found)).containsExactly(command);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      value = {
        "{service: {proto-fd-max: 2e6}} | set-config:context=service;proto-fd-max=2000000",
        "{service: {transaction-max-ms: 5K}} | set-config:context=service;transaction-max-ms=5120",
        // Network parameters are prefixed with their section.
        "{network: {heartbeat: {interval: 200}}} | set-config:context=network;heartbeat.interval=200",
        "{network: {fabric: {recv-rearm-threshold: 2K}}} | set-config:context=network;fabric.recv-rearm-threshold=2048",
      })
  @Tag("F019")
  void buildsServiceAndNetworkCommands(String change, String command) {
    ConfigChangeSet found = between(TestConfig.BASE, file(change));
    assertThat(found.impact()).isEqualTo(ChangeImpact.DYNAMIC);
    assertThat(commands(found)).containsExactly(command);
  }

  @Test
  @Tag("F018")
  @Tag("F019")
  @Tag("F020")
  void buildsOneCommandPerParameter() {
    JsonObject two =
        namespace("{migrate-order: 2, migrate-sleep: 3}")
            .overlaidBy(Doc.of("{service: {info-threads: 8}}"));
    assertThat(commands(between(TestConfig.BASE, two)))
        .hasSize(3)
        .allMatch(one -> one.split("=").length <= 4);
  }

  @Test
  void ignoresUnitsAndExplicitDefaults() {
    JsonObject plain = namespace("{nsup-period: 86400, default-ttl: 0, replication-factor: 2}");
    JsonObject units =
        namespace("{nsup-period: 1d, migrate-order: 5, storage-engine: {data-size: 1024M}}");
    assertThat(between(plain, units).changes()).isEmpty();
  }

  @Test
  void reportsHighestImpact() {
    JsonObject live = namespace("{migrate-order: 2}");
    JsonObject restart = live.overlaidBy(Doc.of("{service: {log-millis: true}}"));
    JsonObject forbidden = restart.overlaidBy(Doc.of("{network: {heartbeat: {port: 4002}}}"));
    assertThat(between(TestConfig.BASE, live).impact()).isEqualTo(ChangeImpact.DYNAMIC);
    assertThat(between(TestConfig.BASE, restart).impact()).isEqualTo(ChangeImpact.RESTART);
    assertThat(between(TestConfig.BASE, forbidden).impact()).isEqualTo(ChangeImpact.FORBIDDEN);
    assertThat(between(TestConfig.BASE, forbidden).changes())
        .extracting(ParameterChange::path)
        .containsExactlyInAnyOrder(
            "namespace test > migrate-order", "service > log-millis", "network > heartbeat > port");
  }

  @Test
  void replicationFactorChangesOnAllNodesFirst() {
    ConfigChangeSet found = between(TestConfig.BASE, namespace("{replication-factor: 3}"));
    assertThat(found.impact()).isEqualTo(ChangeImpact.DYNAMIC);
    assertThat(found.requiresAllNodes()).isTrue();
    assertThat(found.followUpCommands())
        .containsExactly(new SetConfigCommand(InfoText.of("recluster:")));
    assertThat(commands(found))
        .containsExactly("set-config:context=namespace;namespace=test;replication-factor=3");
    assertThat(between(TestConfig.BASE, namespace("{migrate-order: 2}")).requiresAllNodes())
        .isFalse();
  }

  @Test
  void nameWithSeparatorNeedsRestart() {
    assertThat(
            between(TestConfig.BASE, namespace("{sets: [{name: \"a;b\", disable-eviction: true}]}"))
                .impact())
        .isEqualTo(ChangeImpact.RESTART);
  }

  @Test
  void valueRejectedBySetConfigNeedsRestart() {
    String retry = "{service: {transaction-retry-ms: %s}}";
    assertThat(between(TestConfig.BASE, file(retry.formatted("0"))).impact())
        .isEqualTo(ChangeImpact.RESTART);
    assertThat(between(file(retry.formatted("0")), file(retry.formatted("9"))).impact())
        .isEqualTo(ChangeImpact.DYNAMIC);
    JsonObject benchmarks = namespace("{enable-benchmarks-read: true}");
    ParameterChange histograms =
        between(
                benchmarks,
                benchmarks.overlaidBy(Doc.of("{service: {microsecond-histograms: true}}")))
            .changes()
            .getFirst();
    assertThat(histograms.impact()).isEqualTo(ChangeImpact.RESTART);
    assertThat(histograms.reason()).contains("while a benchmark is enabled");
    assertThat(histograms.commands()).isEmpty();
  }

  @Test
  void resetToComputedDefaultNeedsRestart() {
    assertThat(between(file("{service: {service-threads: 8}}"), TestConfig.BASE).impact())
        .isEqualTo(ChangeImpact.RESTART);
  }

  @Test
  void removingAdminPortNeedsRestart() {
    String admin = "{network: {admin: {address: localhost%s}}}";
    ConfigChangeSet found =
        between(file(admin.formatted(", port: 3003")), file(admin.formatted("")));
    assertThat(found.impact()).isEqualTo(ChangeImpact.RESTART);
    assertThat(found.commands()).isEmpty();
  }

  @Test
  @Tag("F017")
  void detectsChangeInRackConfiguration() {
    ObjectNames names = new ObjectNames(Clusters.KEY);
    ClusterSpec spec = Clusters.spec(3);
    ServerConfig before = new ServerConfig(Optional.of(TestConfig.BASE));
    ServerConfig after = new ServerConfig(Optional.of(namespace("{migrate-order: 2}")));
    assertThat(before.changeTo(after, names, spec).impact()).isEqualTo(ChangeImpact.DYNAMIC);
    assertThat(before.changeTo(before, names, spec).impact()).isEqualTo(ChangeImpact.NONE);
  }

  @Test
  @Tag("F023")
  void ignoresSeedsInRenderedFiles() {
    ObjectNames names = new ObjectNames(Clusters.KEY);
    assertThat(
            ConfigDiff.between(
                read(rendered(names, Clusters.spec(2))),
                read(rendered(names, Clusters.spec(5))),
                TABLE))
        .isEqualTo(new ConfigChangeSet(List.of(), List.of()));
  }

  private static String rendered(ObjectNames names, ClusterSpec spec) {
    return ServerConfig.of(spec, spec.racks().getFirst()).render(names, spec, List.of());
  }

  private static ConfFile read(String text) {
    return ConfParser.parse(text).known().orElseThrow();
  }
}
