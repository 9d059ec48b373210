package io.acko.bootstrap;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the CLI does with the files of a user who has run Aerospike in another way. */
class ImportCommandTest {
  private static final String CONF = "namespace shop {\n  memory-size 2G\n}\n";
  private static final String IMPORTED_SIZE = "data-size: 2816M";
  private static final String VALUES = "confFile: |\n" + CONF.indent(2);

  static Stream<String> holders() {
    return Stream.of(
        configMap("db", CONF),
        configMap("db", CONF).replace("\n", "\r\n"),
        configMap("db", CONF) + "---\n" + configMap("copy", CONF),
        "kind: List\nitems:\n- kind: Service\n-\n" + configMap("db", CONF).indent(2),
        "{\n  \"data\": {\"a\": \"" + CONF.replace("\n", "\\n") + "\"}}",
        "aerospikeConfFileBase64: " + Base64.getEncoder().encodeToString(CONF.getBytes(UTF_8)),
        "USER-SUPPLIED VALUES:\n" + VALUES);
  }

  @ParameterizedTest
  @MethodSource("holders")
  void findsTheConfigurationInYaml(String yaml) {
    String manifest = run("import -", yaml).out();

    assertThat(manifest).contains(IMPORTED_SIZE);
    assertThat(run("validate -f -", manifest).code()).isZero();
  }

  @Test
  void namesTheLineInTheYamlFile() {
    assertThat(run("import -", configMap("db", CONF.replace("2G", "lots"))).err())
        .contains("line 7: memory-size lots");
  }

  @Test
  void doesNotChooseBetweenConfigurations() {
    CliRunner.Result result =
        run("import -", configMap("a", CONF) + "---\n" + configMap("b", CONF.replace("2G", "3G")));

    assertThat(result.code()).isEqualTo(2);
    assertThat(result.err()).contains("ConfigMap/a (line 5)", "ConfigMap/b (line 14)");
  }

  @ParameterizedTest
  @CsvSource({
    "dbReplicas: 3, kubectl exec",
    "apiVersion: acko.io/v1alpha1, needs no import",
    "name: {{ .Release.Name }}-conf, helm template",
    "'', has no namespace"
  })
  void saysWhatToDoWithoutAConfiguration(String text, String advice) {
    assertThat(run("import -", text).err()).contains(advice);
  }

  @Test
  void takesPodsAndVersionFromTheSubchartUnlessOptionsAreGiven() {
    String values =
        "replicaCount: 7\ndb:\n  replicaCount: 5\n  image: {tag: 4.8.0.1}\n" + VALUES.indent(2);

    assertThat(run("import -", values).out()).contains(" size: 5", "evict-used-pct:");
    assertThat(run("import - --size 4 --server-version 5.0", values).out())
        .contains(" size: 4")
        .doesNotContain("evict-used-pct:");
  }

  @Test
  void takesPodsOnlyFromTheWorkloadThatMountsTheConfiguration() {
    String workload =
        """
        ---
        kind: StatefulSet
        spec:
          replicas: 6
          template:
            spec:
              containers: [{image: 'aerospike/aerospike-tools:9.0.0.1'}, {image: 'aerospike:5.1.0.3'}]
              volumes: [{configMap: {name: db}}]
        """;

    assertThat(run("import -", configMap("db", CONF) + workload).out())
        .contains(" size: 6", "old server 5.1");
    assertThat(run("import -", configMap("other", CONF) + workload).out())
        .contains(" size: 3", "has replicas: 6");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "${MEM}G",
        "${MEM:-1}G",
        "$MEM",
        "$(cat x)",
        "{{ .Values.mem }}",
        "<MEM>",
        "__MEM__"
      })
  void rejectsAPlaceholderOnlyWhereItsValueMatters(String placeholder) {
    String dropped = "service {\nnode-id " + placeholder + "\n}\n";

    assertThat(run("import -", dropped + CONF).out()).contains(IMPORTED_SIZE, placeholder);
    assertThat(run("import -", CONF.replace("2G", placeholder)).err())
        .hasLineCount(1)
        .contains("line 2: memory-size " + placeholder, "placeholder");
  }

  @ParameterizedTest
  @CsvSource({
    "#ADD, memory-size 4G",
    "storage-engine memory;#ADD, memory-size 4G",
    "storage-engine memory {;#ADD;}, data-size 4G",
    "storage-engine device {;file /a;#ADD;}, filesize 16G",
    "memory-size 1G;storage-engine device {;file /a;data-in-memory true;#ADD;}, filesize 16G"
  })
  void asksForASizeThatTheFileDoesNotState(String settings, String advice) {
    String conf = ("namespace shop {;" + settings + ";}").replace(';', '\n');

    CliRunner.Result result = run("import -", conf);

    assertThat(result.code()).isOne();
    assertThat(result.err()).hasLineCount(1).contains(advice, "--server-version");
    assertThat(run("import -", conf.replace("#ADD", advice)).code()).isZero();
    assertThat(run("import - --server-version 4.0", conf).code()).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"import -", "validate -f -", "render -f -", "plan --simulate -f -", "simulate -"})
  void everyCommandExplainsAResourceOfTheVendor(String command) {
    for (String api : new String[] {"asdb.aerospike.com/v1", "aerospike.com/v1alpha1"}) {
      CliRunner.Result result =
          run(command, "apiVersion: " + api + "\nkind: AerospikeCluster\nmetadata: {name: db}");

      assertThat(result.code()).isEqualTo(2);
      assertThat(result.err()).contains("vendor's operator", "apiVersion: acko.io/v1alpha1");
    }
  }

  @Test
  void validateRecommendsTheImport() {
    assertThat(run("validate -f -", VALUES).err()).contains("run acko import");
    assertThat(run("validate -f -", configMap("db", CONF)).err()).contains("run acko import");
  }

  @Test
  void namesReplacementsThatAreValid() {
    String old =
        cluster(
            "sizeInGB: 2, volumeMode: filesystem, path: /opt/aerospike/work",
            "memory-size: 1G, storage-engine: {type: memory}, sets: [{name: s, set-disable-eviction: true}]");
    String corrected =
        cluster(
            "source: {persistentVolume: {size: 2Gi, volumeMode: Filesystem}}, aerospike: {path: /opt/aerospike/work}",
            "storage-engine: {type: memory, data-size: 1400M}, sets: [{name: s, disable-eviction: true}]");

    assertThat(run("validate -o json -f -", old).out())
        .contains(
            "source.persistentVolume.size",
            "source.persistentVolume.volumeMode",
            "aerospike.path",
            "replace it with storage-engine.data-size",
            "rename it to disable-eviction");
    assertThat(run("validate -f -", corrected).code()).isZero();
  }

  private static String cluster(String volume, String namespace) {
    return """
        apiVersion: acko.io/v1alpha1
        kind: AerospikeCluster
        metadata: {name: db}
        spec:
          size: 3
          image: docker.io/library/aerospike:ce-8.2.0.2
          storage: {volumes: [{name: work, %s}]}
          aerospikeConfig: {namespaces: [{name: shop, %s}]}
        """
        .formatted(volume, namespace);
  }

  private static String configMap(String name, String conf) {
    return "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: %s}\ndata:\n  server.conf: |\n%s"
        .formatted(name, conf.indent(4));
  }

  private static CliRunner.Result run(String command, String input) {
    return new CliRunner().withStdin(input).run(command.split(" ", -1));
  }
}
