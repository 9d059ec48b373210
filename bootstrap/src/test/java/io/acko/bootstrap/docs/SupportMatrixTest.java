package io.acko.bootstrap.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.yaml.InvalidYamlException;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.bootstrap.wiring.OperatorModule;
import io.acko.domain.FrozenRelease;
import io.acko.domain.aerospike.parameter.ParameterTable;
import io.acko.domain.aerospike.parameter.ServerVersion;
import io.acko.domain.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the support matrix with the workflow, the chart and the code. */
class SupportMatrixTest {
  /**
   * A name and a tag that starts with a version, such as {@code docker.io/rclone/rclone:1.73.3}.
   */
  private static final Pattern IMAGE =
      Pattern.compile(
          "(?<![\\w./:-])(?:docker\\.io/)?(?:[a-z][a-z0-9-]*/)?[a-z][a-z0-9-]+:(?:v|ce-)?\\d+[.-][\\w.-]*\\w(?:@sha256:\\w+)?");

  /** Where an image is named that is really pulled, unlike those of simulated clusters. */
  private static final List<String> IMAGE_SOURCES =
      List.of(
          "../.github/workflows",
          "../README.md",
          "../domain/src/main/java",
          "../adapters/aerospike/src/test/java/io/acko/adapters/aerospike/info/ContainerServers.java",
          "../adapters/cli/src/main/java",
          "../adapters/testkit/src/main/java/io/acko/adapters/testkit/controlplane",
          "pom.xml",
          "chart/values.yaml",
          "samples",
          "src/test/java/io/acko/bootstrap/blackbox");

  private static final Path DEFAULT_IMAGES = Path.of("src/test/resources/default-images.txt");

  private final String page = DocPages.read(Path.of("docs/reference/support.md"));

  /** Ordered from the oldest to the newest versions. */
  private final List<JsonObject> jobs;

  SupportMatrixTest() throws InvalidYamlException {
    JsonObject job = yaml("../.github/workflows/ci.yaml").map("jobs").map("e2e");
    jobs = job.map("strategy").map("matrix").list("include").maps();
  }

  @Test
  void listsEveryJobOfTheWorkflow() {
    assertThat(page.lines().filter(line -> line.matches("\\| \\d.*")))
        .containsExactlyElementsOf(
            jobs.stream()
                .map(job -> "| %s | `%s` |".formatted(kubernetes(job), server(job)))
                .toList());
  }

  @Test
  void workflowAndChartAgreeWithTheKubernetesRange() throws InvalidYamlException {
    String oldest = kubernetes(jobs.getFirst());

    assertThat(page)
        .contains("| Kubernetes | %s to %s |".formatted(oldest, kubernetes(jobs.getLast())));
    assertThat(yaml("chart/Chart.yaml").text("kubeVersion")).contains(">=" + oldest + ".0-0");
  }

  @Test
  void workflowAndParameterTablesAgreeWithTheServerRange() {
    List<String> tables = ParameterTable.versions().stream().map(SupportMatrixTest::minor).toList();

    assertThat(page)
        .contains(
            "| Aerospike Community Edition | %s to %s"
                .formatted(tables.getFirst(), tables.getLast()));
    assertThat(jobs.stream().map(job -> minor(ServerVersion.ofImage(server(job)))))
        .contains(tables.getFirst(), tables.getLast());
  }

  @Test
  void listsExactlyTheImagesThatTheProjectUses() throws IOException {
    Set<String> used = new TreeSet<>();
    for (String source : IMAGE_SOURCES) {
      try (Stream<Path> files = Files.walk(Path.of(source))) {
        files
            .filter(Files::isRegularFile)
            .forEach(file -> used.addAll(images(DocPages.read(file))));
      }
    }

    assertThat(DocPages.read(DEFAULT_IMAGES).lines().filter(line -> !line.startsWith("#")))
        .as("the images in %s", DEFAULT_IMAGES)
        .containsExactlyInAnyOrderElementsOf(used);
  }

  /** The version in development is frozen last, and {@code .ci/release check} requires that. */
  @Test
  void upgradeTestsCoverEveryRelease() {
    List<String> frozen = FrozenRelease.all().stream().map(FrozenRelease::version).toList();
    List<String> released =
        Pattern.compile("(?m)^## \\[?(\\d+\\.\\d+\\.\\d+)(?![\\w.-])")
            .matcher(DocPages.read(Path.of("../.github/CHANGELOG.md")))
            .results()
            .map(heading -> heading.group(1))
            .filter(version -> !version.equals(OperatorModule.VERSION) || frozen.contains(version))
            .toList();

    assertThat(frozen)
        .as("frozen releases; see docs/development/testing.md#upgrade-tests")
        .containsExactlyElementsOf(released);
  }

  private static List<String> images(String text) {
    return IMAGE.matcher(text).results().map(MatchResult::group).toList();
  }

  private static String kubernetes(JsonObject job) {
    return job.text("kubernetes").orElseThrow();
  }

  private static String server(JsonObject job) {
    return job.text("server").orElseThrow();
  }

  private static String minor(ServerVersion version) {
    return version.major() + "." + version.minor();
  }

  private static JsonObject yaml(String file) throws InvalidYamlException {
    return YamlCodec.read(file, DocPages.read(Path.of(file))).getFirst().object();
  }
}
