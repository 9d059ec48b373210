package io.acko.adapters.observability.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that every dashboard query uses existing metrics and returns data. */
class DashboardTest {
  private static final String DASHBOARD = MonitoringAssets.dashboard();
  private static final Pattern EXPRESSION = Pattern.compile("\"expr\": \"((?:[^\"\\\\]|\\\\.)*)\"");

  /** The panel with this metric shows only problems, so it is empty for a healthy cluster. */
  private static final String PROBLEM_METRIC = "acko_cluster_condition";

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
  @Tag("integration")
  void everyPanelHasDataForAHealthyCluster() throws IOException, InterruptedException {
    List<String> queries = expressions();
    assertThat(queries)
        .hasSizeGreaterThan(20)
        .anySatisfy(one -> assertThat(one).contains(PROBLEM_METRIC));
    String scrapes = new ScrapeRecording().lasting(Duration.ofMinutes(20));
    List<Integer> seriesCounts = RuleEngine.built().query(queries, scrapes);
    assertThat(seriesCounts).hasSameSizeAs(queries);
    assertThat(
            IntStream.range(0, queries.size())
                .filter(
                    i -> (seriesCounts.get(i) == 0) != queries.get(i).startsWith(PROBLEM_METRIC))
                .mapToObj(queries::get))
        .as("queries without data, or that report a problem of a healthy cluster")
        .isEmpty();
  }

  @Test
  @Tag("integration")
  void problemTableShowsADegradedCluster() throws IOException, InterruptedException {
    String expression =
        expressions().stream()
            .filter(one -> one.startsWith(PROBLEM_METRIC))
            .findFirst()
            .orElseThrow();
    String scrapes =
        new ScrapeRecording()
            .withCondition("DynamicConfigDegraded", _ -> 1)
            .lasting(Duration.ofMinutes(5));
    assertThat(RuleEngine.built().query(List.of(expression), scrapes)).containsExactly(1);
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
