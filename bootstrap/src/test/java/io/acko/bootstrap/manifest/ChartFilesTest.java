package io.acko.bootstrap.manifest;

import static io.acko.bootstrap.manifest.RenderedChart.CHART;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.observability.metrics.MonitoringAssets;
import io.acko.adapters.testkit.cluster.RequiredPrograms;
import io.acko.bootstrap.wiring.OperatorModule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Checks the files that are generated into the chart and from it. Regenerate them with {@code
 * -Dpages.write=true}.
 */
@Tag("full")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ChartFilesTest {
  private static final String GENERATED =
      "# Generated from bootstrap/chart. To update it, run ChartFilesTest with -Dpages.write=true.\n";
  private static final Path CLI =
      Path.of("../adapters/cli/src/main/resources/io/acko/adapters/cli/install");
  private static final String WATCHED = "namespaces: [the-watched]";

  @Test
  void versionsMatchPom() throws IOException {
    var pom =
        Pattern.compile("<version>(.*?)</version>").matcher(Files.readString(Path.of("pom.xml")));
    assertThat(pom.find()).isTrue();

    assertThat(RenderedChart.file("Chart.yaml").lines())
        .contains("version: " + pom.group(1), "appVersion: " + pom.group(1));
    assertThat(OperatorModule.VERSION).as("OperatorModule.VERSION").isEqualTo(pom.group(1));
  }

  /** Runs first, because the other tests render the files that it writes. */
  @Test
  @Order(1)
  void crdsAlertsAndDashboardMatchTheirSources() throws IOException {
    List<String> crds = new ArrayList<>();
    for (CustomResourceDefinitions crd : CustomResourceDefinitions.all()) {
      String file = crd.definitionName() + ".yaml";
      crds.add(file);
      assertGenerated(CHART.resolve("files/crds").resolve(file), crd.text());
      assertThat(RenderedChart.file("Chart.yaml")).contains("name: " + crd.definitionName());
    }
    assertThat(CHART.resolve("files/crds").toFile().list()).hasSameElementsAs(crds);
    String alerts = MonitoringAssets.alerts("acko", "acko");
    assertGenerated(
        CHART.resolve("files/alerts.yaml"),
        "# Generated from the output of acko alerts."
            + alerts.substring(alerts.indexOf("\nspec:")));
    assertGenerated(CHART.resolve("files/dashboard.json"), MonitoringAssets.dashboard());
  }

  @Test
  void cliManifestsMatchChart() throws IOException {
    assertGenerated(CLI.resolve("role.yaml"), withPlaceholders("rbac.yaml", ""));
    assertGenerated(CLI.resolve("binding.yaml"), withPlaceholders("rbac-binding.yaml", ""));
    assertGenerated(
        CLI.resolve("binding-in-namespace.yaml"), withPlaceholders("rbac-binding.yaml", WATCHED));
    assertGenerated(
        CLI.resolve("service.yaml"),
        withPlaceholders("webhook-service.yaml", "").replace("9443", "{{port}}"));
    assertGenerated(
        CLI.resolve("webhook.yaml"),
        withPlaceholders("webhook.yaml", WATCHED)
            .replaceAll("clientConfig:\n(?:.*\n){4} +path: (\\S+)", "clientConfig: {{client $1}}")
            .replaceAll("namespaceSelector:\n.*\n.*", "namespaceSelector: {{namespaces}}"));
  }

  @Test
  void kustomizeBaseMatchesChart() throws IOException {
    String name = "aerospike-ce-kubernetes-operator";
    String values = "{crds: {install: false}, fullnameOverride: %s}".formatted(name);

    assertGenerated(
        Path.of("deploy/acko.yaml"), GENERATED + RenderedChart.text(name, "acko-system", values));
  }

  @Test
  void everyValueIsDocumented() throws IOException {
    RequiredPrograms.need("the chart's documentation IS NOT CHECKED", "helm-docs");
    String readme =
        RenderedChart.run(
                    "helm-docs",
                    "--chart-search-root=" + CHART,
                    "--sort-values-order=file",
                    "--skip-version-footer",
                    "--dry-run")
                .strip()
            + "\n";
    String table = readme.substring(readme.indexOf("| Value |"));

    assertThat(table.lines()).hasSizeGreaterThan(50).noneMatch(row -> row.endsWith("|  |"));
    assertGenerated(CHART.resolve("README.md"), readme);
    assertGenerated(
        Path.of("docs/reference/chart-values.md"),
        """
        # Chart values

        Keep your values in a file and pass it to [`helm install`](../guide/install.md#install-with-helm) with `--values`. Unknown values are rejected.
        This page is generated from the chart's [values.yaml](../../chart/values.yaml), which shows every default in full.

        """
            + table);
  }

  /** Renders one template with the placeholders that the CLI replaces. */
  private static String withPlaceholders(String template, String values) {
    return RenderedChart.text(
            "the-acko", "the-namespace", values, "--show-only=templates/" + template)
        .replaceFirst("^---\n", "# Generated from the Helm chart.\n")
        .replaceAll("# Source: .*\n", "")
        .replace("the-acko", "{{name}}")
        .replace("the-namespace", "{{namespace}}")
        .replace("the-watched", "{{watched}}");
  }

  /** Ignores blank lines, which differ between versions of Helm. */
  private static void assertGenerated(Path file, String expected) throws IOException {
    if (Boolean.getBoolean("pages.write")) {
      Files.writeString(file, expected);
    }
    assertThat(withoutBlankLines(Files.readString(file)))
        .as("%s is out of date; regenerate it with -Dpages.write=true", file)
        .isEqualTo(withoutBlankLines(expected));
  }

  private static String withoutBlankLines(String text) {
    return text.strip().replaceAll("\n+", "\n");
  }
}
