package io.acko.bootstrap.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.bootstrap.Wiring;
import io.acko.bootstrap.config.OperatorSettings;
import io.acko.bootstrap.config.Setting;
import io.acko.domain.spec.ObjectKind;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the objects that Helm renders from the chart. */
@Tag("full")
class ChartTest {
  private static final String NAME = "acko";
  private static final KubernetesSerialization YAML = new KubernetesSerialization();
  private static final String DIGEST = "sha256:" + "1".repeat(64);

  /** A non-default YAML value for each chart value. */
  private static final Map<String, String> OVERRIDES =
      Map.ofEntries(
          Map.entry("nameOverride", "nameOverride: other"),
          Map.entry("fullnameOverride", "fullnameOverride: other"),
          Map.entry("crds.install", "crds: {install: false}"),
          Map.entry("rbac.aggregateToEditAndAdmin", "rbac: {aggregateToEditAndAdmin: false}"),
          Map.entry("replicaCount", "replicaCount: 1"),
          Map.entry("image.repository", "image: {repository: elsewhere/acko}"),
          Map.entry("image.tag", "image: {tag: 9.9.9}"),
          Map.entry("image.digest", "image: {digest: '" + DIGEST + "'}"),
          Map.entry("image.pullPolicy", "image: {pullPolicy: Always}"),
          Map.entry("imagePullSecrets", "imagePullSecrets: [{name: keys}]"),
          Map.entry("serviceAccount.annotations", "serviceAccount: {annotations: {a: b}}"),
          Map.entry("namespaces", "namespaces: [one]"),
          Map.entry("settings", "settings: {log-level: debug}"),
          Map.entry("env", "env: {OTEL_TRACES_EXPORTER: otlp}"),
          Map.entry("webhook.enabled", "webhook: {enabled: false}"),
          Map.entry("webhook.annotations", "webhook: {annotations: {a: b}}"),
          Map.entry("webhook.port", "webhook: {port: 9444}"),
          Map.entry("webhook.existingSecret", "webhook: {existingSecret: issued}"),
          Map.entry("telemetry.port", "telemetry: {port: 8081}"),
          Map.entry("serviceMonitor.enabled", "serviceMonitor: {enabled: true}"),
          Map.entry("serviceMonitor.interval", "serviceMonitor: {enabled: true, interval: 5s}"),
          Map.entry(
              "serviceMonitor.scrapeTimeout", "serviceMonitor: {enabled: true, scrapeTimeout: 4s}"),
          Map.entry(
              "serviceMonitor.additionalLabels",
              "serviceMonitor: {enabled: true, additionalLabels: {a: b}}"),
          Map.entry("prometheusRule.enabled", "prometheusRule: {enabled: true}"),
          Map.entry(
              "prometheusRule.additionalLabels",
              "prometheusRule: {enabled: true, additionalLabels: {a: b}}"),
          Map.entry("grafanaDashboard.enabled", "grafanaDashboard: {enabled: true}"),
          Map.entry(
              "grafanaDashboard.sidecarLabel",
              "grafanaDashboard: {enabled: true, sidecarLabel: a}"),
          Map.entry(
              "grafanaDashboard.sidecarLabelValue",
              "grafanaDashboard: {enabled: true, sidecarLabelValue: a}"),
          Map.entry("grafanaDashboard.folder", "grafanaDashboard: {enabled: true, folder: a}"),
          Map.entry("networkPolicy.enabled", "networkPolicy: {enabled: true}"),
          Map.entry(
              "networkPolicy.metricsClients",
              "networkPolicy: {enabled: true, metricsClients: [{podSelector: {}}]}"),
          Map.entry(
              "networkPolicy.webhookClients",
              "networkPolicy: {enabled: true, webhookClients: [{podSelector: {}}]}"),
          Map.entry("podDisruptionBudget.enabled", "podDisruptionBudget: {enabled: false}"),
          Map.entry(
              "podDisruptionBudget.maxUnavailable", "podDisruptionBudget: {maxUnavailable: 2}"),
          Map.entry("resources", "resources: {limits: {memory: 1Gi}}"),
          Map.entry("podSecurityContext", "podSecurityContext: {runAsUser: 1}"),
          Map.entry("securityContext", "securityContext: {runAsUser: 1}"),
          Map.entry("startupProbe", "startupProbe: null"),
          Map.entry("livenessProbe", "livenessProbe: {periodSeconds: 7}"),
          Map.entry("readinessProbe", "readinessProbe: {periodSeconds: 7}"),
          Map.entry("hostNetwork", "hostNetwork: true"),
          Map.entry("extraContainers", "extraContainers: [{name: a}]"),
          Map.entry("extraVolumes", "extraVolumes: [{name: a}]"),
          Map.entry("commonLabels", "commonLabels: {a: b}"),
          Map.entry("crds.annotations", "crds: {annotations: {a: b}}"),
          Map.entry("terminationGracePeriodSeconds", "terminationGracePeriodSeconds: 31"),
          Map.entry("priorityClassName", "priorityClassName: system-cluster-critical"),
          Map.entry("nodeSelector", "nodeSelector: {a: b}"),
          Map.entry("tolerations", "tolerations: [{key: a, operator: Exists}]"),
          Map.entry("affinity", "affinity: {nodeAffinity: {}}"),
          Map.entry(
              "topologySpreadConstraints",
              "topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone}]"),
          Map.entry("podAnnotations", "podAnnotations: {a: b}"),
          Map.entry("podLabels", "podLabels: {a: b}"),
          Map.entry("cluster.enabled", "cluster: {enabled: true, spec: {size: 1}}"),
          Map.entry("cluster.name", "cluster: {enabled: true, name: other, spec: {size: 1}}"),
          Map.entry("cluster.spec", "cluster: {enabled: true, spec: {size: 3}}"));

  @Test
  @Tag("F160")
  void rbacWebhookAndCrdsMatchCliOutput() {
    assertThat(withCrds("crds: {annotations: null}"))
        .containsAll(parsed(Wiring.run("rbac", "--lease-namespace", "ops", "--webhook-name", NAME)))
        .containsAll(
            parsed(Wiring.run("webhook", "--lease-namespace", "ops", "--webhook-name", NAME)))
        .containsAll(parsed(Wiring.run("crds")));
  }

  /** AKS sets the selector unless an annotation disables that, which conflicts with an apply. */
  @Test
  void webhooksHaveNoEmptyNamespaceSelectorAndTakeAnnotations() {
    assertThat(objects("webhook: {annotations: {a: b}}"))
        .filteredOn(one -> one.getKind().endsWith("WebhookConfiguration"))
        .hasSize(2)
        .allSatisfy(
            one -> {
              assertThat(one.getMetadata().getAnnotations())
                  .isEqualTo(Map.of("a", "b", "admissions.enforcer/disabled", "true"));
              assertThat(one.toString())
                  .contains("namespaceSelector=null")
                  .doesNotContain("namespaceSelector=Label");
            });
  }

  @Test
  @Tag("F161")
  void webhooksCoverTemplatesAndClusters() {
    for (String kind : List.of("Mutating", "Validating")) {
      assertThat(objects("{}"))
          .filteredOn(one -> one.getKind().equals(kind + "WebhookConfiguration"))
          .singleElement()
          .satisfies(
              one ->
                  assertThat(YAML.asYaml(one))
                      .contains("\"aerospikeclusters\"", "\"aerospikeclustertemplates\""));
    }
  }

  /**
   * Hook resources are not part of the release, so upgrades overwrite them and uninstall leaves
   * them.
   */
  @Test
  @Tag("F164")
  void usesNoHelmHooks() {
    assertThat(RenderedChart.text("acko", "ops", "cluster: {enabled: true, spec: {size: 1}}"))
        .doesNotContain("helm.sh/hook", "kind: AerospikeClusterTemplate");
  }

  /**
   * Managed distributions report versions such as v1.33.1-eks-abc, which need the {@code -0} suffix
   * in the constraint.
   */
  @Test
  @Tag("B119")
  void acceptsKubernetesVersionWithSuffix() {
    assertThat(RenderedChart.file("Chart.yaml"))
        .containsPattern("kubeVersion: \">=1\\.\\d+\\.0-0\"");
  }

  /** The project's own v1alpha1 is the only exception. */
  @Test
  @Tag("B118")
  void usesNoAlphaOrBetaApis() {
    assertThat(
            Stream.concat(
                objects("serviceMonitor: {enabled: true}").stream().map(HasMetadata::getApiVersion),
                Arrays.stream(ObjectKind.values())
                    .filter(kind -> !kind.apiVersion().startsWith("acko.io/"))
                    .map(ObjectKind::apiVersion)))
        .hasSizeGreaterThan(15)
        .allMatch(version -> version.matches("([a-z0-9.]+/)?v[0-9]+"));
  }

  /** ACKO's memory limit was too small for its caches, and its alert fired only at the limit. */
  @Test
  @Tag("F165")
  void heapAndMemoryAlertScaleWithLimit() throws IOException {
    assertThat(Files.readString(Path.of("bin/jvm.options"))).contains("-XX:MaxRAMPercentage");
    assertThat(RenderedChart.file("files/alerts.yaml"))
        .containsPattern("used_bytes\\{[^/]+\\s+/ [^>]+max_bytes\\{[^>]+> 0\\.\\d");
  }

  @Test
  @Tag("F166")
  void bindsRoleOnlyInWatchedNamespaces() {
    List<HasMetadata> objects = objects("namespaces: [one, two]");

    assertThat(objects)
        .containsAll(
            parsed(
                Wiring.run(
                    "rbac",
                    "--namespace",
                    "one,two",
                    "--lease-namespace",
                    "ops",
                    "--webhook-name",
                    NAME)))
        .noneMatch(one -> isNamed(one, "ClusterRoleBinding", NAME + "-manager"));
    assertThat(DeployedSettings.environment(objects)).containsEntry("ACKO_NAMESPACE", "one,two");
    assertThat(objects)
        .containsAll(
            parsed(
                Wiring.run(
                    "webhook",
                    "--namespace",
                    "one,two",
                    "--lease-namespace",
                    "ops",
                    "--webhook-name",
                    NAME)));
  }

  @Test
  void commonLabelsReachEveryObjectButNoSelector() {
    List<HasMetadata> objects =
        objects(
            """
            commonLabels: {team: db}
            serviceMonitor: {enabled: true}
            prometheusRule: {enabled: true}
            grafanaDashboard: {enabled: true}
            networkPolicy: {enabled: true}
            """);
    var deployment = DeployedSettings.deployment(objects).getSpec();
    Map<String, String> labels = Map.of("app.kubernetes.io/name", NAME, "team", "db");

    assertThat(objects)
        .allSatisfy(one -> assertThat(one.getMetadata().getLabels()).containsAllEntriesOf(labels));
    assertThat(deployment.getTemplate().getMetadata().getLabels()).isEqualTo(labels);
    assertThat(deployment.getSelector().getMatchLabels()).doesNotContainKey("team");
  }

  /** With a surge, the new pod would stay pending if every node runs an old one. */
  @Test
  void hostNetworkKeepsClusterDnsAndUpgradesWithoutSurge() {
    var deployment = DeployedSettings.deployment(objects("hostNetwork: true")).getSpec();

    assertThat(deployment.getTemplate().getSpec().getHostNetwork()).isTrue();
    assertThat(deployment.getTemplate().getSpec().getDnsPolicy())
        .isEqualTo("ClusterFirstWithHostNet");
    assertThat(deployment.getStrategy().getRollingUpdate().getMaxSurge().getIntVal()).isZero();
  }

  @Test
  void packageRunsItsDigestUnlessImageIsOverridden(@TempDir Path out) throws IOException {
    String version = map(parsedMap(RenderedChart.file("Chart.yaml"))).get("version").toString();
    String chart = out.resolve("acko-" + version + ".tgz").toString();
    String image = "host:5000/acko:" + version + "@";
    String other = "sha256:" + "2".repeat(64);

    RenderedChart.run("../.ci/package-chart", out.toString(), "host:5000/acko@" + DIGEST, "Me/db");

    assertThat(image(chart, "image.tag=")).isEqualTo(image + DIGEST);
    assertThat(image(chart, "image.digest=" + other)).isEqualTo(image + other);
    assertThat(image(chart, "image.tag=mine")).isEqualTo("host:5000/acko:mine");
    assertThat(RenderedChart.run("helm", "show", "all", chart))
        .contains("home: https://github.com/Me/db", "image: " + image + DIGEST, "/me/charts/acko")
        .doesNotContain("OWNER");
    assertThat(RenderedChart.run("helm", "template", chart, "--set", "prometheusRule.enabled=true"))
        .contains("runbook_url: 'https://github.com/Me/db/")
        .doesNotContain("OWNER/REPO");
    List<HasMetadata> install = parsed(Files.readString(out.resolve("install.yaml")));
    assertThat(DeployedSettings.container(install).getImage()).isEqualTo(image + DIGEST);
    assertThat(DeployedSettings.environment(install))
        .containsEntry("ACKO_JOB_IMAGE", image + DIGEST);
    assertThat(install.getFirst().getKind()).isEqualTo("Namespace");
    assertThat(install)
        .as("the objects that the documented uninstall keeps")
        .filteredOn(one -> !one.getMetadata().getLabels().containsKey("app.kubernetes.io/name"))
        .hasSize(1 + CustomResourceDefinitions.all().size());
  }

  private static String image(String chart, String value) {
    String text = RenderedChart.run("helm", "template", chart, "--set=crds.install=false," + value);
    return DeployedSettings.container(parsed(text)).getImage();
  }

  @Test
  void alertsAndDashboardMatchCliOutput() {
    String values =
        "prometheusRule: {enabled: true, additionalLabels: {release: prom}}\n"
            + "grafanaDashboard: {enabled: true}";
    HasMetadata printed =
        parsed(Wiring.run("alerts", "--lease-namespace", "ops", "--webhook-name", NAME)).getFirst();
    printed.getMetadata().getLabels().put("release", "prom");

    assertThat(objects(values))
        .contains(printed)
        .filteredOn(ConfigMap.class::isInstance)
        .singleElement()
        .satisfies(
            one ->
                assertThat(((ConfigMap) one).getData())
                    .containsEntry("acko.json", Wiring.run("dashboard").strip()));
  }

  /** The job of a ServiceMonitor's target is the name of its Service. */
  @Test
  void downAlertIsScopedToRelease() {
    String values = "{prometheusRule: {enabled: true}, serviceMonitor: {enabled: true}}";
    String job = NAME + "-metrics";

    assertThat(objects(values)).anyMatch(one -> isNamed(one, "Service", job));
    assertThat(RenderedChart.text("acko", "ops", values))
        .contains("absent(acko_build_info{namespace=\"ops\",job=\"" + job + "\"})")
        .doesNotContain("jobLabel");
  }

  @Test
  void everyValueHasAnEffect() {
    Map<String, String> made = new TreeMap<>();
    OVERRIDES.forEach((value, other) -> made.put(RenderedChart.text("acko", "ops", other), value));
    made.put(RenderedChart.text("acko", "ops", "{}"), "none");

    // Also distinguishes a feature's enabled flag from its other values.
    assertThat(made).hasSize(OVERRIDES.size() + 1);
    assertThat(leaves("", values())).isEqualTo(new TreeSet<>(OVERRIDES.keySet()));
  }

  @Test
  void rejectsUnknownValueByName() {
    assertThat(RenderedChart.error("replicas: 3")).contains("replicas");
    assertThat(RenderedChart.error("webhook: {prot: 1}")).contains("/webhook", "prot");
    assertThat(RenderedChart.error("settings: {loglevel: debug}"))
        .contains("/settings", "loglevel");
    assertThat(RenderedChart.error("webhook: {port: 70000}")).contains("/webhook/port");
    assertThat(RenderedChart.error("namespaces: ['a\"b']")).contains("/namespaces/0");
  }

  @Test
  @Tag("F166")
  void exposesEveryOperatorSetting() {
    Set<Setting> others =
        EnumSet.complementOf(
            EnumSet.of(
                Setting.KUBECONFIG,
                Setting.NAMESPACE,
                Setting.JOB_IMAGE,
                Setting.LEASE_NAMESPACE,
                Setting.LEASE_NAME,
                Setting.WEBHOOK,
                Setting.WEBHOOK_NAME,
                Setting.WEBHOOK_PORT,
                Setting.WEBHOOK_URL,
                Setting.WEBHOOK_CERTIFICATES,
                Setting.TELEMETRY_PORT));
    Map<String, Object> schema = map(parsedMap(RenderedChart.file("values.schema.json")));
    Map<String, Object> settings = map(map(schema.get("properties")).get("settings"));

    assertThat(map(settings.get("properties")).keySet())
        .isEqualTo(
            others.stream()
                .map(one -> one.option().substring(2))
                .collect(Collectors.toCollection(TreeSet::new)));
    assertThat(read(objects("settings: {open-duration: 7m, failure-threshold: 4}")))
        .isEqualTo(
            read(
                objects("{}"),
                Map.of(Setting.OPEN_DURATION, "7m", Setting.FAILURE_THRESHOLD, "4")));
  }

  /** Otherwise the release would wait for a Lease that another release holds. */
  @Test
  void releaseWithNamespacesUsesOwnLease() {
    assertThat(read(objects("namespaces: [one]")).lease().name()).isEqualTo(NAME);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "acko-production",
        "acko.v2",
        "a-release-whose-name-is-as-long-as-helm-lets-it-be-53"
      })
  void settingsAreValidForAnyReleaseName(String release) {
    List<HasMetadata> objects =
        parsed(RenderedChart.text(release, "ops", "crds: {install: false}"));
    String name = read(objects).webhook().name();

    assertThat(objects).anyMatch(one -> isNamed(one, "Service", name + "-webhook"));
  }

  @Test
  void editRoleRemainsWithoutAggregation() {
    assertThat(RenderedChart.text("acko", "ops", "rbac: {aggregateToEditAndAdmin: false}"))
        .contains("name: acko-edit", "aggregate-to-view")
        .doesNotContain("aggregate-to-edit", "aggregate-to-admin");
  }

  @Test
  void quotesBooleanLikeVariableName() {
    assertThat(RenderedChart.text("acko", "ops", "env: {'NO': one}")).contains("name: \"NO\"");
  }

  @Test
  void quotesNumericNamespace() {
    String values =
        "{namespaces: ['2024'], cluster: {enabled: true, spec: {size: 1}}, prometheusRule: {enabled: true}}";

    assertThat(RenderedChart.text("acko", "2024", values))
        .contains("\"2024\"")
        .doesNotContainPattern("(: |\\[)2024");
  }

  @Test
  void createsOnlyClusterThatReleaseManages() {
    String cluster = "cluster: {enabled: true, spec: {size: 1}}\n";

    assertThat(RenderedChart.error(cluster + "namespaces: [one]"))
        .contains("add ops to namespaces");
  }

  @Test
  void mountsExternalCertificatesAtConfiguredPath() {
    List<HasMetadata> objects = objects("webhook: {existingSecret: issued}");
    OperatorSettings.WebhookConfig webhook = read(objects).webhook();
    var pod = DeployedSettings.deployment(objects).getSpec().getTemplate().getSpec();
    var mount = DeployedSettings.container(objects).getVolumeMounts().getLast();

    assertThat(webhook.mode()).isEqualTo(OperatorSettings.WebhookMode.EXTERNAL);
    assertThat(webhook.certificates()).hasToString(mount.getMountPath());
    assertThat(pod.getVolumes())
        .filteredOn(one -> one.getName().equals(mount.getName()))
        .extracting(one -> one.getSecret().getSecretName())
        .containsExactly("issued");
  }

  // ACKO required a certificate even with the webhook disabled.
  @Test
  @Tag("F162")
  void disabledWebhookHasNoObjectsOrPort() {
    List<HasMetadata> objects = objects("webhook: {enabled: false}");

    assertThat(objects)
        .noneMatch(one -> one.getKind().contains("Webhook"))
        .noneMatch(one -> isNamed(one, "Service", NAME + "-webhook"));
    assertThat(DeployedSettings.environment(objects)).containsEntry("ACKO_WEBHOOK", "off");
  }

  @Test
  void omitsUnneededCertificatePermissions() {
    assertThat(rights("{}"))
        .contains(
            "create /secrets",
            "patch admissionregistration.k8s.io/validatingwebhookconfigurations");
    assertThat(rights("webhook: {existingSecret: issued}"))
        .contains(
            "patch admissionregistration.k8s.io/validatingwebhookconfigurations",
            "update coordination.k8s.io/leases")
        .doesNotContain("get /secrets", "create /secrets", "patch /secrets");
    assertThat(rights("webhook: {enabled: false}"))
        .contains("get /persistentvolumes", "update coordination.k8s.io/leases")
        .doesNotContain("get /secrets", "create /secrets", "patch /secrets")
        .noneMatch(right -> right.contains("webhook"));
  }

  private static Set<String> rights(String values) {
    return RbacPermissions.of(objects(values));
  }

  // ACKO's chart changed the port only in the Service.
  @Test
  @Tag("F162")
  void webhookPortIsConsistent() {
    List<HasMetadata> objects = objects("webhook: {port: 9555}");

    assertThat(DeployedSettings.environment(objects)).containsEntry("ACKO_WEBHOOK_PORT", "9555");
    assertThat(DeployedSettings.container(objects).getPorts())
        .anyMatch(one -> one.getContainerPort() == 9555);
    assertThat(objects)
        .filteredOn(one -> isNamed(one, "Service", NAME + "-webhook"))
        .allMatch(one -> YAML.asYaml(one).contains("targetPort: 9555"))
        .hasSize(1);
  }

  // ACKO's policies blocked the operator's traffic to the Aerospike nodes.
  @Test
  @Tag("F163")
  void networkPolicyAllowsEgressTelemetryAndWebhook() {
    assertThat(objects("networkPolicy: {enabled: true}"))
        .filteredOn(one -> one.getKind().equals("NetworkPolicy"))
        .singleElement()
        .satisfies(
            one ->
                assertThat(YAML.asYaml(one))
                    .contains("telemetry", "webhook", "Ingress")
                    .doesNotContain("Egress"));
  }

  /** The CRDs are chart templates, so that helm upgrade updates them. */
  @Test
  @Tag("B120")
  void keepsCrdsAndClusterOnUninstall() {
    assertThat(withCrds("cluster: {enabled: true, spec: {size: 1}}"))
        .filteredOn(
            one ->
                one.getKind().equals("CustomResourceDefinition")
                    || one.getKind().equals("AerospikeCluster"))
        .hasSize(1 + CustomResourceDefinitions.all().size())
        .allMatch(
            one ->
                one.getMetadata().getAnnotations().get("helm.sh/resource-policy").equals("keep"));
  }

  @Test
  void gracePeriodCoversPreStopAndShutdown() {
    List<HasMetadata> objects = objects("{}");
    long sleep =
        DeployedSettings.container(objects).getLifecycle().getPreStop().getSleep().getSeconds();
    var pod = DeployedSettings.deployment(objects).getSpec().getTemplate().getSpec();

    assertThat(sleep).isPositive();
    assertThat(pod.getTerminationGracePeriodSeconds())
        .isGreaterThan(sleep + read(objects).shutdownGracePeriod().toSeconds());
    assertThat(
            DeployedSettings.container(objects("terminationGracePeriodSeconds: 3")).getLifecycle())
        .as("the API server rejects a preStop sleep longer than the grace period")
        .isNull();
  }

  @Test
  void overlappingLabelsAndAnnotationsRepeatNoKey() {
    String values =
        """
        commonLabels: {release: a, app.kubernetes.io/component: operator}
        serviceMonitor: {enabled: true, additionalLabels: {release: b}}
        prometheusRule: {enabled: true, additionalLabels: {release: b}}
        crds: {annotations: {helm.sh/resource-policy: keep}}
        """;

    assertThat(RenderedChart.text("acko", "ops", values).split("(?m)^---$"))
        .allSatisfy(
            object ->
                assertThat(
                        object
                            .lines()
                            .takeWhile(line -> !line.matches("spec:|rules:|webhooks:|subjects:"))
                            .filter(line -> line.startsWith("    "))
                            .map(line -> line.split(":", -1)[0]))
                    .doesNotHaveDuplicates())
        .filteredOn(object -> object.contains("release: b"))
        .hasSize(2);
  }

  @Test
  void acceptsTheValuesThatAParentChartPasses() {
    assertThat(objects("{enabled: true, global: {a: b}}")).isEqualTo(objects("{}"));
  }

  @Test
  void runsAsNonRootWithoutFixedUser() {
    assertThat(RenderedChart.text("acko", "ops", "crds: {install: false}"))
        .contains("runAsNonRoot: true")
        .doesNotContain("runAsUser");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "env: {ACKO_LOG_LEVEL: debug} | env.ACKO_LOG_LEVEL",
        "settings: {open-duration: soon} | /settings/open-duration",
        "settings: {shutdown-grace-period: 0s} | /settings/shutdown-grace-period",
        "settings: {failure-threshold: 1001} | /settings/failure-threshold",
        "image: {repository: ''} | image.repository is empty",
        "image: {repository: 'host:5000/acko:1'} | move it to image.tag",
        "image: {digest: latest} | /image/digest",
        "commonLabels: {app.kubernetes.io/name: other} | commonLabels",
        "replicaCount: null | replicaCount",
        "webhook: null | missing property 'webhook'",
        "webhook: {port: null} | missing property 'port'",
        "fullnameOverride: 1st | must begin with a letter",
        "podLabels: {app.kubernetes.io/name: other} | podLabels",
        "telemetry: {port: 9443} | must differ",
        "settings: {status-page-port: 8080} | must differ",
        "cluster: {enabled: true} | cluster.spec"
      })
  void rejectsInvalidValuesAtRenderTime(String values, String complaint) {
    assertThat(RenderedChart.error(values)).contains(complaint);
  }

  /** Omits the CRDs, which take most of the time to parse. */
  private static List<HasMetadata> objects(String values) {
    return parsed(RenderedChart.text("acko", "ops", values, "--set=crds.install=false"));
  }

  private static List<HasMetadata> withCrds(String values) {
    return parsed(RenderedChart.text("acko", "ops", values));
  }

  private static List<HasMetadata> parsed(String yaml) {
    return Arrays.stream(yaml.split("(?m)^---$"))
        .filter(one -> !one.isBlank())
        .<HasMetadata>map(YAML::unmarshal)
        .toList();
  }

  private static OperatorSettings read(List<HasMetadata> objects) {
    return read(objects, Map.of());
  }

  private static OperatorSettings read(List<HasMetadata> objects, Map<Setting, String> besides) {
    return OperatorSettings.read(DeployedSettings.of(objects, besides));
  }

  private static boolean isNamed(HasMetadata one, String kind, String name) {
    return one.getKind().equals(kind) && one.getMetadata().getName().equals(name);
  }

  private static Map<String, Object> values() {
    return map(parsedMap(RenderedChart.file("values.yaml")));
  }

  private static Object parsedMap(String text) {
    return YAML.unmarshal(text, TreeMap.class);
  }

  @SuppressWarnings("unchecked")
  private static Map<String, Object> map(Object value) {
    return (Map<String, Object>) value;
  }

  /** Returns the paths of all values. A map that has an override counts as one value. */
  private static Set<String> leaves(String path, Map<String, Object> values) {
    Set<String> leaves = new TreeSet<>();
    values.forEach(
        (key, value) -> {
          if (value instanceof Map<?, ?> below
              && !below.isEmpty()
              && !OVERRIDES.containsKey(path + key)) {
            leaves.addAll(leaves(path + key + ".", map(value)));
          } else {
            leaves.add(path + key);
          }
        });
    return leaves;
  }
}
