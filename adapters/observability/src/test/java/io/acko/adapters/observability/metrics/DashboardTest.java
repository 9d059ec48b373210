package io.acko.adapters.observability.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that every dashboard query uses existing metrics and returns data. */
class DashboardTest {
  private static final String DASHBOARD = MonitoringAssets.dashboard();
  private static final Pattern EXPRESSION = Pattern.compile("\"expr\": \"((?:[^\"\\\\]|\\\\.)*)\"");

  /** The panels with these metrics are empty for a healthy cluster. */
  private static final Pattern FAULT_METRIC =
      Pattern.compile("acko_cluster_problem|failures_total|transitions_total");

  @TempDir private Path directory;

  private static List<String> expressions() {
    return EXPRESSION
        .matcher(DASHBOARD)
        .results()
        .map(found -> found.group(1).replace("\\\"", "\"").replace("\\\\", "\\"))
        .map(text -> text.replace("$cluster", ".*").replace("$__rate_interval", "5m"))
        .toList();
  }

  @Test
  @Tag("F150")
  @Tag("full")
  void everyPanelHasDataAndShowsTheFirstPermanentFailure()
      throws IOException, InterruptedException {
    assertThat(expressions()).hasSizeGreaterThan(20);
    assertThat(expressions()).filteredOn(FAULT_METRIC.asPredicate()).hasSize(3);
    TestCluster cluster = TestCluster.stable(3);
    JsonObject xdr = Clusters.config().with("xdr", JsonObject.EMPTY);
    ClusterSpec invalid = ClusterSpec.read(Clusters.specDocument(3).with("aerospikeConfig", xdr));
    Duration edit = Duration.ofMinutes(20);
    ScrapeRecording recording =
        ScrapeRecording.ofOperator(
            cluster,
            at -> {
              if (at.equals(edit)) {
                cluster.withUnappliedSpec(invalid);
              }
            });
    Promtool healthy = new Promtool(directory, JsonObject.EMPTY, edit.minusMinutes(1));
    Promtool failed = new Promtool(directory, JsonObject.EMPTY, edit.plusMinutes(1));
    for (String query : expressions()) {
      if (FAULT_METRIC.matcher(query).find()) {
        healthy.expectEmpty(query);
        failed.expectData("count((" + query + ") >= 1) == 1");
      } else {
        healthy.expectData(query);
      }
    }
    healthy.verify(recording);
    failed.verify(recording);
  }

  /** Clusters in two namespaces can have the same name. */
  @Test
  @Tag("full")
  void panelsShowTheNamespaceOfTheClusterAndNotOfTheOperator()
      throws IOException, InterruptedException {
    assertThat(DASHBOARD).doesNotContainPattern("(?<!\\{\\{namespace}}/)\\{\\{name}}");
    List<String> queries =
        expressions().stream()
            .filter(query -> query.contains("by (namespace, name"))
            .filter(FAULT_METRIC.asPredicate().negate())
            .toList();
    assertThat(queries).hasSizeGreaterThan(10);
    Promtool test = new Promtool(directory, JsonObject.EMPTY, Duration.ofMinutes(10));
    for (String query : queries) {
      test.expectData(
          "("
              + query
              + ") and on (namespace) label_replace(vector(1), 'namespace', 'data', '', '')");
    }

    test.verify(new ScrapeRecording());
    test.verify(new ScrapeRecording().renamingLabels());
  }

  @Test
  void alertsAndPanelsUseOnlyDocumentedMetrics() throws IOException {
    String page = Files.readString(Path.of("../../bootstrap/docs/reference/metrics.md"));
    Pattern metric =
        Pattern.compile("\\b(?:acko|jvm|process|workqueue|controller_runtime)_[a-z_]+");
    String queries =
        String.join("\n", expressions())
            + MonitoringAssets.alerts("acko-operator", "acko-system")
                .replaceAll("(?m)^ +#.*|# .*", "");
    assertThat(metric.matcher(queries).results().map(MatchResult::group).distinct())
        .isNotEmpty()
        .allSatisfy(
            name -> assertThat(page).contains('`' + name.replaceFirst("_bucket$", "") + '`'));
  }

  @Test
  void panelsHaveUniquePositionsAndASelectableDataSource() {
    assertThat(DASHBOARD).contains("\"uid\": \"aerospike-operator\"", "\"uid\": \"${datasource}\"");
    List<String> places =
        Pattern.compile("\"gridPos\": \\{[^}]*}")
            .matcher(DASHBOARD)
            .results()
            .map(MatchResult::group)
            .toList();
    assertThat(places).doesNotHaveDuplicates().hasSizeGreaterThan(20);
  }
}
