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

/** The dashboard shows something on every panel, and asks for nothing that does not exist. */
class DashboardTest {
  private static final String DASHBOARD = MonitoringAssets.dashboard();
  private static final Pattern EXPRESSION = Pattern.compile("\"expr\": \"((?:[^\"\\\\]|\\\\.)*)\"");

  /** Conditions of which one is true only when something is wrong. */
  private static final String WRONG = "acko_cluster_condition";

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
  void everyPanelShowsSomethingOfAHealthyCluster() throws IOException, InterruptedException {
    List<String> asked = expressions();
    assertThat(asked).hasSizeGreaterThan(20).anySatisfy(one -> assertThat(one).contains(WRONG));
    String scrapes = new Recording().lasting(Duration.ofMinutes(20));
    List<Integer> given = RuleEngine.built().ask(asked, scrapes);
    assertThat(given).hasSameSizeAs(asked);
    assertThat(
            IntStream.range(0, asked.size())
                .filter(i -> (given.get(i) == 0) != asked.get(i).startsWith(WRONG))
                .mapToObj(asked::get))
        .as("expressions that give nothing, or warn of nothing")
        .isEmpty();
  }

  @Test
  @Tag("integration")
  void theTableOfWhatIsWrongShowsIt() throws IOException, InterruptedException {
    String expression =
        expressions().stream().filter(one -> one.startsWith(WRONG)).findFirst().orElseThrow();
    String scrapes =
        new Recording()
            .with("acko_cluster_condition.*type=\"DynamicConfigDegraded\"", 1)
            .lasting(Duration.ofMinutes(5));
    assertThat(RuleEngine.built().ask(List.of(expression), scrapes)).containsExactly(1);
  }

  @Test
  void alertsAndPanelsNameOnlyWhatThePageTells() throws IOException {
    String page = Files.readString(Path.of("../../bootstrap/docs/reference/metrics.md"));
    Pattern metric =
        Pattern.compile("\\b(?:acko|jvm|process|workqueue|controller_runtime)_[a-z_]+");
    String asked =
        String.join("\n", expressions())
            + MonitoringAssets.alerts("acko-operator", "acko-system")
                .replaceAll("(?m)^ +#.*|# .*", "");
    assertThat(metric.matcher(asked).results().map(MatchResult::group).distinct())
        .isNotEmpty()
        .allSatisfy(
            name -> assertThat(page).contains('`' + name.replaceFirst("_bucket$", "") + '`'));
  }

  @Test
  void everyPanelHasItsPlaceAndASourceThatMayBeChosen() {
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
