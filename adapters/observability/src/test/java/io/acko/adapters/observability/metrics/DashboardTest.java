package io.acko.adapters.observability.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.json.JsonObject;
import io.acko.domain.status.Reason;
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

  /** The panel with this metric shows only problems, so it is empty for a healthy cluster. */
  private static final String PROBLEM_METRIC = "acko_cluster_problem";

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
  void everyPanelHasDataForAHealthyCluster() throws IOException, InterruptedException {
    List<String> queries = expressions();
    assertThat(queries)
        .hasSizeGreaterThan(20)
        .anySatisfy(one -> assertThat(one).contains(PROBLEM_METRIC));
    Promtool test = new Promtool(directory, JsonObject.EMPTY, Duration.ofMinutes(20));
    for (String query : queries) {
      if (query.startsWith(PROBLEM_METRIC)) {
        test.expectEmpty(query);
      } else {
        test.expectData(query);
      }
    }
    test.verify(new ScrapeRecording());
  }

  @Test
  @Tag("full")
  void problemTableShowsADegradedCluster() throws IOException, InterruptedException {
    String expression =
        expressions().stream()
            .filter(one -> one.startsWith(PROBLEM_METRIC))
            .findFirst()
            .orElseThrow();
    new Promtool(directory, JsonObject.EMPTY, Duration.ofMinutes(5))
        .expectData("count(" + expression + ") == 1")
        .verify(new ScrapeRecording().withProblem(Reason.MEMBER_LEFT, _ -> 1));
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
