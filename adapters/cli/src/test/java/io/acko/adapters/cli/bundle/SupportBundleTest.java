package io.acko.adapters.cli.bundle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.acko.adapters.cli.output.ClusterReport;
import io.acko.adapters.crd.yaml.InvalidYamlException;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.operator.OperatorProcess;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.application.plan.ChangePreview;
import io.acko.application.port.kubernetes.ClusterReader.Event;
import io.acko.application.usecase.PlanCluster;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

@SimulationTest
class SupportBundleTest {
  private static final ClusterKey KEY = new ClusterKey("data", "memory-3");
  private static final Instant NOON = Instant.parse("2026-01-02T12:00:00Z");
  private static final Reading<ChangePreview> UNSEEN =
      new Reading.Unknown<>("password=hunter2-c was refused");

  private static final Reading<List<JsonObject>> NO_BACKUPS = new Reading.Known<>(List.of());

  private static final String BACKUP =
      """
      kind: AerospikeBackup
      metadata: {name: nightly-1}
      spec: {destination: {s3: {endpoint: "https://a:hunter2-o@s3", credentialsSecretName: kept-s3}}}
      status: {conditions: [{type: Ready, reason: JobFailed, message: "token=hunter2-p"}]}
      """;

  private static final String HOSTILE =
      """
      metadata:
        name: memory-3
        namespace: data
        managedFields: [{manager: hunter2-a}]
        annotations:
          kubectl.kubernetes.io/last-applied-configuration: '{"p":"hunter2-b"}'
          example.com/api-token: hunter2-d
          example.com/link: https://admin:hunter2-e@example.com/path
      spec:
        size: 3
        aerospikeAccessControl:
          users: [{name: admin, secretName: the-admin-secret}]
        monitoring:
          env:
            - {name: HARMLESS, value: hunter2-f}
            - {name: FROM, valueFrom: {secretKeyRef: {name: kept-name, key: kept-key}}}
        podSpec:
          automountServiceAccountToken: false
          sidecars:
            - name: agent
              args: ["--password=hunter2-g", "--header", "Authorization: Bearer hunter2-h"]
              env: [{name: KEY, value: "-----BEGIN PRIVATE KEY-----hunter2-i-----END PRIVATE KEY-----"}]
      status:
        operatorVersion: 9.9.9
        lastReconcileError: "token: hunter2-j eyJhbGciOiJIUzI1NiJ9.hunter2-k.sig"
        circuitBreaker: {state: Open, message: "-----BEGIN RSA PRIVATE KEY-----\\nhunter2-l"}
      """;

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(1);

  private static SupportBundle hostile() throws InvalidYamlException {
    return new SupportBundle(
        "1.2.3",
        KEY,
        NOON,
        new ClusterReport(
            YamlCodec.read("given", HOSTILE).getFirst().object(),
            new Reading.Known<>(
                List.of(
                    new Event(
                        ClusterEvent.Severity.WARNING,
                        "Failed",
                        "curl -H 'authorization: basic aHVudGVyMi1t' secret=hunter2-n",
                        Optional.of(NOON)))),
            new Reading.Known<>(List.of(YamlCodec.read("given", BACKUP).getFirst().object())),
            new Reading.Known<>(Map.of()),
            Map.of()),
        UNSEEN);
  }

  @Test
  void redactsSecretsButKeepsSecretNames() throws InvalidYamlException {
    Map<String, String> files = hostile().files();
    assertThat(files)
        .allSatisfy(
            (name, text) -> assertThat(text).as(name).doesNotContain("hunter2", "aHVudGVyMi1t"));
    assertThat(files.get("resource.json"))
        .contains("the-admin-secret", "kept-name", "kept-key", "REDACTED", "HARMLESS")
        .contains("\"automountServiceAccountToken\"")
        .doesNotContain("managedFields");
    assertThat(files.get("backups.json")).contains("nightly-1", "kept-s3", "JobFailed");
    assertThat(files.get("plan.txt")).contains("cannot read the cluster").contains("was refused");
    assertThat(files.get("README.txt")).contains("data/memory-3", "acko 1.2.3", "9.9.9");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "command: [sh, -c, 'DB_PASSWORD=hunter2 kept']",
        "command: [sh, -c, 'AWS_SECRET_ACCESS_KEY=hunter2 kept']",
        "link: 'https://example.com/?access_token=hunter2&kept=1'",
        "args: ['--password', hunter2, kept]",
        "args: ['--password-file', kept, '--client-secret', hunter2]",
        "command: ['agent --password hunter2 kept']",
        "command: ['agent --password \"a hunter2\" kept']",
        "note: '{\"password\": \"a hunter2\", \"user\": \"kept\"}'",
        "note: 'asadm -U admin -P hunter2 kept'",
        "note: 'asadm -Uadmin -Phunter2 kept'",
        "note: 'password = \"hunter2\" kept'",
        "note: '{\"password\" : \"hunter2\"} kept'",
        "note: 'redis://:hunter2@h kept'",
        "note: 'DB_PASS=hunter2 kept'",
        "note: 'curl -u a:hunter2 kept'",
        "note: 'curl --user \"a:b hunter2\" kept'",
        "note: 'the next pass: kept'",
        "note: '-Password: hunter2 kept'",
        "note: 'sort -u kept'",
        "note: 'BYPASS=kept'",
        "note: \"credentials:\\n  password: hunter2\\n  user: kept\"",
        "note: \"password:\\n  hunter2\\nkept\"",
        "original: '{\"env\":[{\"name\":\"kept\",\"value\":\"a \\\" hunter2\"}]}'",
        "note: 'curl -H \"Authorization: Token hunter2\" kept'",
        "note: \"agent --password \\\\\\n  hunter2 kept\"",
        "args: ['--password=a,b hunter2', kept]",
        "note: 'license_key=hunter2 kept'",
        "note: 'https://hooks.slack.com/services/T0/B0/hunter2 kept'",
        "args: ['-P', hunter2, '-u', 'a:hunter2', '-p', kept]",
        "annotations: {DB_PASS: hunter2, bypass: kept}",
        "annotations: {client-secret: hunter2, secret-key: hunter2, secretName: kept}"
      })
  void redactsEverySecretFormatAndKeepsSurroundingText(String field) throws InvalidYamlException {
    JsonObject object = YamlCodec.read("given", "spec: {" + field + "}").getFirst().object();
    SupportBundle bundle =
        new SupportBundle(
            "1.2.3",
            KEY,
            NOON,
            new ClusterReport(
                object,
                new Reading.Unknown<>("not asked"),
                NO_BACKUPS,
                new Reading.Known<>(Map.of()),
                Map.of()),
            UNSEEN);

    String json = bundle.files().get("resource.json");
    assertThat(json).doesNotContain("hunter2").contains("kept");
    assertThatCode(() -> new JsonMapper().readTree(json)).doesNotThrowAnyException();
  }

  @Test
  void writesReproducibleValidArchive() throws Exception {
    byte[] first = archive(hostile());
    assertThat(archive(hostile())).isEqualTo(first);
    Map<String, String> unpacked = new TreeMap<>();
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(first))) {
      for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        unpacked.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
      }
    }
    assertThat(unpacked).hasSameSizeAs(hostile().files()).containsKey("memory-3/status.txt");
  }

  @Test
  void includesPodsNodesAndPlan() throws Exception {
    String text = Files.readString(Path.of("../../bootstrap/samples/memory-3.yaml"));
    JsonObject object = YamlCodec.read("sample", text).getFirst().object();
    ClusterSpec spec = ClusterSpec.read(object.map("spec"));
    cluster.spec().override(spec.document());
    cluster.start();
    SimulationEnvironment env = cluster.env();
    OperatorProcess ports =
        new OperatorProcess(env.engine(), env.kubernetes(), env.aerospike(), () -> false, _ -> {});
    ports.syncCaches();
    Reading<ChangePreview> preview =
        new PlanCluster(
                new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT),
                ports.observer(),
                ports.templates(),
                ports.infoReader(),
                ports.commander(),
                ports.time())
            .plan(SimulationEnvironment.CLUSTER, spec);
    Map<String, String> files =
        new SupportBundle(
                "1.2.3",
                KEY,
                NOON,
                new ClusterReport(
                    object,
                    new Reading.Unknown<>("not asked"),
                    NO_BACKUPS,
                    new Reading.Known<>(Map.of()),
                    Map.of()),
                preview)
            .files();
    assertThat(files.get("pods.json")).contains("\"demo-0-2\"", "\"ready\"");
    assertThat(files.get("servers.json")).contains("\"demo-0-0\"", "\"membership\"");
    assertThat(files.get("objects.json")).contains("StatefulSet");
    assertThat(files.get("plan.txt"))
        .contains("3 of 3 Aerospike nodes responded", "has nothing to do");
  }

  @Test
  void redactsSecretsAcrossWrappedLines() throws InvalidYamlException {
    List<Event> events =
        IntStream.range(0, 50)
            .mapToObj(words -> "x ".repeat(words) + "--password hunter2")
            .map(
                text -> new Event(ClusterEvent.Severity.WARNING, "Failed", text, Optional.of(NOON)))
            .toList();
    for (Event event : events) {
      SupportBundle bundle =
          new SupportBundle(
              "1.2.3",
              KEY,
              NOON,
              new ClusterReport(
                  hostile().report().object(),
                  new Reading.Known<>(List.of(event)),
                  NO_BACKUPS,
                  new Reading.Known<>(Map.of()),
                  Map.of()),
              UNSEEN);
      assertThat(bundle.files().get("status.txt")).contains("--password").doesNotContain("hunter2");
    }
  }

  private static byte[] archive(SupportBundle bundle) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bundle.write(bytes);
    return bytes.toByteArray();
  }
}
