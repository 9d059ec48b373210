package io.acko.domain.policy.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.Statuses;
import io.acko.domain.TestCluster;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObjectLookup;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.UnwatchedResourceQuery;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.topology.PodSpecHash;
import io.acko.domain.status.Condition;
import io.acko.domain.status.Condition.Status;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MonitoringPolicyTest {
  private static final ObjectNames NAMES = new ObjectNames(Clusters.KEY);
  private static final String ALL =
      "{monitoring: {enabled: true, serviceMonitor: {enabled: true, labels: {team: db}},"
          + " prometheusRule: {enabled: true}}}";

  /** The metrics that server 8.1 and this operator export. */
  private static final Set<String> METRICS =
      Set.of(
          "up",
          "aerospike_node_up",
          "aerospike_namespace_stop_writes",
          "aerospike_namespace_data_used_pct",
          "aerospike_node_stats_cluster_size",
          "aerospike_namespace_storage_engine_stop_writes_used_pct",
          "acko_cluster_problem",
          "acko_circuit_breaker_active");

  private static TestCluster world(String desired, ObjectLookup found) {
    ClusterSpec spec = spec(desired);
    TestCluster cluster = TestCluster.stable(spec);
    TreeMap<ObjectRef, ObjectLookup> objects = new TreeMap<>();
    UnwatchedResourceQuery.of(cluster.observed()).objects().forEach(ref -> objects.put(ref, found));
    return cluster.withUnwatched(
        new UnwatchedResources(
            objects,
            new Reading.Unknown<>("not asked"),
            new TreeMap<>(),
            Map.of(),
            new Reading.Unknown<>("not queried"),
            new TreeMap<>(),
            new TreeMap<>()));
  }

  private static ClusterSpec spec(String desired) {
    return ClusterSpec.read(Clusters.specDocument(3).overlaidBy(Doc.of(desired)));
  }

  private static List<String> steps(TestCluster cluster) {
    return new MonitoringPolicy().evaluate(cluster.context()) instanceof PolicyResult.Apply act
        ? act.steps().stream()
            .map(
                step ->
                    (step instanceof WriteStep.Delete ? "remove " : "apply ")
                        + step.target().name())
            .toList()
        : List.of();
  }

  private static JsonObject rules(String desired) {
    PolicyResult result =
        new MonitoringPolicy().evaluate(world(desired, new ObjectLookup.Absent()).context());
    return ((PolicyResult.Apply) result)
        .steps().stream()
            .map(step -> ((WriteStep.Apply) step).manifest())
            .filter(manifest -> manifest.ref().equals(NAMES.prometheusRule()))
            .findFirst()
            .orElseThrow()
            .body();
  }

  @Test
  void createsNothingWithoutMonitoring() {
    assertThat(steps(TestCluster.stable(3))).isEmpty();
    assertThat(UnwatchedResourceQuery.of(TestCluster.stable(3).observed()).objects()).isEmpty();
    assertThat(steps(world(ALL.replaceFirst("true", "false"), new ObjectLookup.Absent())))
        .isEmpty();
  }

  @Test
  void createsAllObjectsOnceCrdsExist() {
    TestCluster cluster = world(ALL, new ObjectLookup.Absent());
    cluster.withoutObject(NAMES.metricsService());
    assertThat(steps(cluster))
        .containsExactly("apply demo-metrics", "apply demo-monitor", "apply demo-alerts");
  }

  @Test
  void skipsMissingCrdsAndFailedLookups() {
    for (ObjectLookup lookup :
        List.of(new ObjectLookup.KindUnknown(), new ObjectLookup.Failed("forbidden"))) {
      TestCluster cluster = world(ALL, lookup);
      assertThat(steps(cluster)).isEmpty();
      assertThat(cluster.reconcile().plan().steps()).isEmpty();
    }
  }

  @Test
  void reportsMissingCrd() {
    TestCluster cluster = world(ALL, new ObjectLookup.KindUnknown());
    cluster.reconcile();
    Condition reported = cluster.status().condition(ConditionType.DEGRADED).orElseThrow();
    assertThat(reported.status()).isEqualTo(Status.TRUE);
    assertThat(reported.reason()).isEqualTo("CRDNotInstalled");
    assertThat(reported.message()).contains("ServiceMonitor", "CRDs");
    assertThat(cluster.status().condition(ConditionType.READY).orElseThrow().status())
        .as("monitoring does not affect readiness")
        .isEqualTo(Status.TRUE);
  }

  @Test
  void doesNotRewriteUnchangedObjects() {
    TestCluster cluster = world(ALL, new ObjectLookup.Absent());
    cluster.reconcile();
    TestCluster then = seeing(cluster, object -> object);
    assertThat(steps(then)).isEmpty();
    then.reconcile();
    assertThat(then.status().condition(ConditionType.DEGRADED)).isEmpty();
  }

  /** Makes the lookups return what the last reconcile wrote. */
  private static TestCluster seeing(
      TestCluster cluster, Function<ObservedObject, ObservedObject> otherwise) {
    TreeMap<ObjectRef, ObjectLookup> objects = new TreeMap<>();
    for (ObjectRef ref : List.of(NAMES.serviceMonitor(), NAMES.prometheusRule())) {
      cluster
          .observed()
          .object(ref)
          .ifPresent(there -> objects.put(ref, new ObjectLookup.Found(otherwise.apply(there))));
    }
    return cluster.withUnwatched(
        new UnwatchedResources(
            objects,
            new Reading.Unknown<>("not asked"),
            new TreeMap<>(),
            Map.of(),
            new Reading.Unknown<>("not queried"),
            new TreeMap<>(),
            new TreeMap<>()));
  }

  @Test
  void reportsAndKeepsForeignObject() {
    TestCluster cluster = world(ALL, new ObjectLookup.Absent());
    cluster.reconcile();
    seeing(
        cluster,
        object ->
            new ObservedObject(
                object.ref(),
                new Uid("other"),
                new ResourceVersion("7"),
                Optional.of(new Uid("other")),
                false,
                object.body()));
    assertThat(steps(cluster)).isEmpty();
    cluster.later(Duration.ofSeconds(15)).reconcile();
    assertThat(cluster.status().condition(ConditionType.DEGRADED).orElseThrow().message())
        .contains("not owned by this cluster");
  }

  @Test
  void deletesDisabledObjects() {
    TestCluster cluster = world(ALL, new ObjectLookup.Absent());
    cluster.reconcile();
    seeing(cluster, object -> object);
    cluster.withUnappliedSpec(Clusters.spec(3));
    assertThat(steps(cluster))
        .containsExactly("remove demo-metrics", "remove demo-monitor", "remove demo-alerts");
  }

  /** Once the section is removed, the spec no longer says what to look up. */
  @Test
  void looksUpAppliedObjectsUntilDeleted() {
    TestCluster cluster = TestCluster.stable(Clusters.spec(3));
    cluster.status(Statuses.applied(cluster.status(), spec(ALL).document()));
    assertThat(UnwatchedResourceQuery.of(cluster.observed()).objects())
        .containsExactly(NAMES.serviceMonitor(), NAMES.prometheusRule());
  }

  @Test
  void customRulesReplaceDefaultAlerts() {
    String own = "{name: mine, rules: [{alert: Down, expr: up == 0}]}";
    JsonObject body =
        rules(
            "{monitoring: {enabled: true, prometheusRule: {enabled: true, customRules: ["
                + own
                + "]}}}");
    assertThat(body.map("spec").list("groups").maps()).containsExactly(Doc.of(own));
  }

  /** ACKO's alerts use removed statistics or always fire. */
  @Test
  @Tag("F141")
  @Tag("F142")
  @Tag("F143")
  @Tag("F149")
  void alertsUseOnlyExistingMetrics() {
    List<JsonObject> alerts =
        rules(ALL).map("spec").list("groups").maps().getFirst().list("rules").maps();
    assertThat(alerts)
        .extracting(alert -> alert.text("alert").orElse(""))
        .containsExactly(
            "AerospikeNodeDown",
            "AerospikeNamespaceStopWrites",
            "AerospikeHighDiskUsage",
            "AerospikeHighMemoryUsage",
            "AerospikeClusterSizeMismatch",
            "AerospikeOperatorCircuitBreakerActive");
    Pattern metric = Pattern.compile("([a-z_]+)\\{");
    for (JsonObject alert : alerts) {
      TreeSet<String> named = new TreeSet<>();
      metric
          .matcher(alert.text("expr").orElse(""))
          .results()
          .forEach(match -> named.add(match.group(1)));
      assertThat(named).isNotEmpty().isSubsetOf(METRICS);
      assertThat(alert.text("annotations", "description").orElse("")).doesNotContain("%%");
    }
  }

  @Test
  void onlyExporterSettingsChangePodSpecHash() {
    String before = digest("{monitoring: {enabled: true}}");
    assertThat(digest(ALL)).isEqualTo(before);
    assertThat(digest("{monitoring: {enabled: false, port: 9200}}"))
        .isEqualTo(PodSpecHash.digest(Clusters.spec(3), Rack.IMPLICIT));
    for (String change :
        List.of(
            "port: 9200",
            "exporterImage: 'e:2'",
            "metricLabels: {a: b}",
            "env: [{name: A, value: b}]",
            "resources: {limits: {cpu: 1}}")) {
      assertThat(digest("{monitoring: {enabled: true, " + change + "}}")).isNotEqualTo(before);
    }
    assertThat(before).isNotEqualTo(PodSpecHash.digest(Clusters.spec(3), Rack.IMPLICIT));
  }

  private static String digest(String desired) {
    return PodSpecHash.digest(spec(desired), Rack.IMPLICIT);
  }
}
