package io.acko.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests malformed and unusual input files. */
class MalformedInputTest {
  @TempDir private Path folder = Path.of("");

  private static final Path SAMPLE = Path.of("samples/memory-3.yaml");
  private static final String OURS = "{apiVersion: acko.io/v1alpha1, metadata: {name: x}, ";

  /** Each row has an invalid input and the expected message. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      value = {
        "^^                                    | found no objects",
        "# only a comment                      | found no objects",
        "---                                   | found no objects",
        "{apiVersion: v1, kind: Pod, metadata: {name: p}} | found Pod/p",
        "{kind: AerospikeCluster, spec: {}}    | <stdin>:1: apiVersion is missing; expected apiVersion: acko.io/v1alpha1",
        "{apiVersion: acko.io/v1alpha1}        | <stdin>:1: kind is missing",
        OURS
            + "kind: AerospikeClutser}        | 'AerospikeClutser' is not a kind in acko.io; use one of AerospikeCluster,",
        "{apiVersion: v1, kind: List, items: [5]} | <stdin>:1: ",
        "- a                                   | <stdin>:1: the document is not an object but a list",
        "{kind: A, kind: B}                    | found duplicate key kind",
        "&a {x: *a}                            | <stdin>:1: the alias *a is inside its own anchor",
      })
  void reportsInvalidInputInOneLine(String text, String reported) {
    CliRunner.Result result = new CliRunner().withStdin(text).run("validate", "-f", "-");

    assertThat(result.code()).isEqualTo(2);
    assertThat(result.err()).hasLineCount(1).contains(reported);
    assertThat(result.out()).isEmpty();
  }

  @Test
  void reportsMisspelledKindNextToValidObject() throws IOException {
    String both = Files.readString(SAMPLE) + "\n---\n" + OURS + "kind: AerospikeClusters}\n";

    assertThat(new CliRunner().withStdin(both).run("validate", "-f", "-").code()).isEqualTo(2);
  }

  @Test
  void reportsExcessiveNestingWithoutStackTrace() {
    String deep = "[".repeat(50_000) + "]".repeat(50_000);

    CliRunner.Result result = new CliRunner().withStdin(deep).run("validate", "-f", "-");

    assertThat(result.code()).isEqualTo(2);
    assertThat(result.err()).hasLineCount(1).contains("nested too deep");
  }

  @Test
  void reportsEmptyFileName() {
    CliRunner.Result result = new CliRunner().run("validate", "-f", "");

    assertThat(result.code()).isEqualTo(2);
    assertThat(result.err()).hasLineCount(1).contains("the file name is empty");
  }

  @Test
  void acceptsCrlfByteOrderMarkAndJson() throws IOException {
    String sample = Files.readString(SAMPLE);
    for (String text : new String[] {sample.replace("\n", "\r\n"), "\uFEFF" + sample}) {
      assertThat(new CliRunner().withStdin(text).run("validate", "--strict", "-f", "-").code())
          .isZero();
    }
    CliRunner.Result json =
        new CliRunner()
            .withStdin("{\"apiVersion\":\"acko.io/v1alpha1\",\"kind\":\"AerospikeCluster\"}")
            .run("validate", "-f", "-");
    assertThat(json.code()).isEqualTo(1);
    assertThat(json.out()).contains("<stdin>:1  error  metadata.name");
  }

  @Test
  void reportsTabWithLineNumber() throws IOException {
    String tab = Files.readString(SAMPLE).replaceFirst("\n  size", "\n\tsize");

    CliRunner.Result result = new CliRunner().withStdin(tab).run("validate", "-f", "-");

    assertThat(result.code()).isEqualTo(2);
    assertThat(result.err()).startsWith("<stdin>:7:1: ").contains("found a tab", "with spaces");
  }

  @ParameterizedTest
  @ValueSource(strings = {"spec: [", "kind: Pod", OURS + "kind: AerospikeClutser}", "", "FOLDER"})
  void validatesOtherFilesDespiteInvalidOne(String text) throws IOException {
    Path bad = folder.resolve("bad.yaml");
    if (text.equals("FOLDER")) {
      Files.createDirectory(bad);
    } else if (!text.isEmpty()) {
      Files.writeString(bad, text);
    }
    Path nine = Files.writeString(folder.resolve("nine.yaml"), sized("9"));

    CliRunner.Result result =
        new CliRunner().run("validate", "-f", bad.toString(), SAMPLE.toString(), nine.toString());

    assertThat(result.out())
        .contains("memory-3.yaml:2  ok", "nine.yaml:7  error  spec.size", "2 objects: 1 error");
    assertThat(result.err()).hasLineCount(1).startsWith(bad.toString());
    assertThat(result.code()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      value = {
        "-1   | '-1' is not a valid number of pods",
        "0    | is 0 or not set",
        "9    | 9 exceeds",
        "12   | 12 exceeds",
        "many | 'many' is not a valid number of pods",
        "null | is 0 or not set"
      })
  void reportsInvalidSizeOnce(String size, String reported) throws IOException {
    CliRunner.Result result = new CliRunner().withStdin(sized(size)).run("validate", "-f", "-");

    assertThat(result.out())
        .contains("spec.size\n    " + reported, "1 object: 1 error, 0 warnings");
  }

  /** No rule rejects these values. The last two also cause a warning for the same field. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          circuitBreaker: {failureThreshold: 101}                         | 1 to 100
          monitoring: {enabled: true, port: 70000}                        | 1 to 65535
          networkPolicyConfig: {enabled: true, type: calico}              | cilium, kubernetes
          podService: {serviceType: Headless}                             | ClusterIP, LoadBalancer
          seedsFinderServices: {loadBalancer: {port: 0, loadBalancerSourceRanges: [10.0.0.0/8]}} | 1 to 65535
          seedsFinderServices: {loadBalancer: {externalTrafficPolicy: x, loadBalancerSourceRanges: [10.0.0.0/8]}} | Cluster, Local
          storage: {cleanupThreads: 0}                                    | at least 1
          overrides: {size: 9}                                            | 1 to 8
          overrides: {scheduling: {podAntiAffinityLevel: always}}         | none, preferred
          overrides: {rackConfig: {maxRacksPerNode: -1}}                  | at least 0
          aerospikeNetworkPolicy: {fabricType: host}                      | hostInternal, pod
          """)
  void reportsTheValuesThatTheSchemaAllows(String field, String allowed) {
    String cluster =
        """
        apiVersion: acko.io/v1alpha1
        kind: AerospikeCluster
        metadata: {name: x}
        spec:
          size: 3
          templateRef: {name: t}
          aerospikeConfig: {namespaces: [{name: a, storage-engine: {type: memory, data-size: 1G}}]}
          %s
        """
            .formatted(field);

    CliRunner.Result result = new CliRunner().withStdin(cluster).run("validate", "-f", "-");

    assertThat(result.out()).contains(allowed, "1 object: 1 error");
  }

  private static String sized(String size) throws IOException {
    return Files.readString(SAMPLE).replaceFirst("\n  size: 3", "\n  size: " + size);
  }

  @Test
  void reportsInvalidKeysWithLineNumber() {
    CliRunner.Result result =
        new CliRunner()
            .withStdin(OURS + "kind: AerospikeCluster,\n spec: {[a, b]: 1,\n '<<': {size: 3}}}")
            .run("validate", "-f", "-");

    assertThat(result.code()).isEqualTo(1);
    assertThat(result.out()).contains("spec.[a, b]").contains("<stdin>:3  error  spec.<<");
  }

  @Test
  @Tag("full")
  void validatesThousandsOfObjects() {
    String many =
        IntStream.range(0, 2000)
            .mapToObj(i -> OURS + "kind: AerospikeCluster, spec: {size: 9}}\n")
            .collect(Collectors.joining("---\n"));

    CliRunner.Result result = new CliRunner().withStdin(many).run("validate", "-f", "-");

    assertThat(result.code()).isEqualTo(1);
    assertThat(result.out()).contains("2000 objects:");
  }

  @Test
  void jsonOutputIsSingleDocument() {
    CliRunner.Result result =
        new CliRunner()
            .withStdin(OURS + "kind: AerospikeCluster, spec: {size: 9}}")
            .run("validate", "-o", "json", "-f", "-");

    assertThat(result.code()).isEqualTo(1);
    assertThat(result.err()).isEmpty();
    assertThat(result.out().strip()).startsWith("{").endsWith("}").contains("\"value\" : \"9\"");
  }

  @ParameterizedTest
  @ValueSource(strings = {"render", "plan"})
  void renderRejectsInvalidNamespace(String command) {
    CliRunner.Result result = simulated(command, "-n", "Bad Name", "-f", SAMPLE.toString());

    assertThat(result.code()).isEqualTo(2);
    assertThat(result.err())
        .hasLineCount(1)
        .contains("--namespace", "'Bad Name'", "use at most 63");
  }

  @ParameterizedTest
  @ValueSource(strings = {"render", "plan"})
  void requiresNameInsteadOfGenerateName(String command) throws IOException {
    String unnamed = Files.readString(SAMPLE).replace("  name: memory-3", "  generateName: m-");

    CliRunner.Result result = simulated(command, unnamed);

    assertThat(result.code()).isEqualTo(2);
    assertThat(result.err()).hasLineCount(1).contains("metadata.name");
  }

  @Test
  void validateReportsInvalidNamespace() throws IOException {
    String bad =
        Files.readString(SAMPLE).replace("  name: memory-3", "  name: m\n  namespace: A_b");

    CliRunner.Result result = new CliRunner().withStdin(bad).run("validate", "-f", "-");

    assertThat(result.code()).isEqualTo(1);
    assertThat(result.out())
        .contains("<stdin>:6  error  metadata.namespace", "'A_b'", "use at most 63");
  }

  @Test
  void appliesUpdateRulesOnlyWithFromOption() throws IOException {
    String other =
        Files.readString(SAMPLE).replace("cluster-name: memory-3", "cluster-name: other");

    assertThat(new CliRunner().withStdin(other).run("validate", "-f", "-").code()).isZero();
    CliRunner.Result update =
        new CliRunner().withStdin(other).run("validate", "--from", SAMPLE.toString(), "-f", "-");
    assertThat(update.code()).isEqualTo(1);
    assertThat(update.out()).contains("server-cluster-name-changed");
    CliRunner.Result wrong =
        new CliRunner().run("validate", "--from", "samples/file-3.yaml", "-f", SAMPLE.toString());
    assertThat(wrong.code()).isEqualTo(2);
    assertThat(wrong.err()).hasLineCount(1).contains("--from", "AerospikeCluster/file-3");
  }

  @Test
  void planRequiresSameClusterInFromOption() throws IOException {
    String other = Files.readString(SAMPLE).replace("name: memory-3", "name: other-3");

    CliRunner.Result result =
        new CliRunner().withStdin(other).run("plan", "--from", SAMPLE.toString(), "-f", "-");

    assertThat(result.code()).isEqualTo(2);
    assertThat(result.err()).hasLineCount(1).contains("--from", "default/memory-3");
    assertThat(result.out()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"spec.foo", "[[[", "''", ".", "spec.storage.volumes[0"})
  void explainHandlesUnknownNames(String field) {
    CliRunner.Result result = new CliRunner().run("explain", field);

    assertThat(result.code()).isEqualTo(2);
    assertThat(result.err()).hasLineCount(1).containsAnyOf("acko explain spec", "did you mean");
  }

  private CliRunner.Result simulated(String command, String text) throws IOException {
    Path file = Files.writeString(folder.resolve("given.yaml"), text);
    return simulated(command, "-f", file.toString());
  }

  private static CliRunner.Result simulated(String command, String... words) {
    List<String> all = new ArrayList<>(List.of(command));
    if (command.equals("plan")) {
      all.add("--simulate");
    }
    all.addAll(List.of(words));
    return new CliRunner().run(all.toArray(String[]::new));
  }
}
