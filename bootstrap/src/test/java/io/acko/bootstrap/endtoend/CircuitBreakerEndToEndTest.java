package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.controlplane.AuditEntry;
import io.acko.adapters.testkit.controlplane.AuditLog;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfigurationBuilder;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the circuit breaker with an adjustable clock. */
@WithControlPlane
class CircuitBreakerEndToEndTest {
  private static final String NAME = "memory-3";

  @Test
  @Tag("F001")
  @Tag("F002")
  void opensOnPermanentErrorAndClosesAfterFix(ControlPlane controlPlane)
      throws IOException, InterruptedException {
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      String good = Files.readString(Path.of("samples/memory-3.yaml"));
      rig.applyText(good.replace("    service:\n", "    xdr: {}\n    service:\n"));
      rig.awaitPhase(NAME, "BackoffActive");
      assertThat(rig.condition(NAME, "CircuitBreakerOpen")).isEqualTo("True/PermanentError");
      assertThat(rig.condition(NAME, "Stalled")).isEqualTo("True/PermanentError");
      assertThat(rig.events("PermanentError")).hasSize(1);
      assertThat(rig.events("PermanentError").getFirst().getMessage())
          .contains("spec.aerospikeConfig.xdr")
          .contains("acko.io/force-reconcile=true");
      staysQuiet(rig, controlPlane);
      triesOnceEachTimeItIsForced(rig, controlPlane);

      rig.applyText(good);
      rig.awaitPhase(NAME, "Completed");
      assertThat(rig.condition(NAME, "CircuitBreakerOpen")).isEqualTo("False/Closed");
      assertThat(rig.condition(NAME, "Stalled")).isEmpty();
    }
  }

  @Test
  void reportsDryRunRejectionBeforeCreatingObjects(ControlPlane controlPlane) throws IOException {
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      String good = Files.readString(Path.of("samples/memory-3.yaml"));
      AuditLog.Mark begin = controlPlane.auditLog().mark();
      rig.applyText(
          good.replace("  podSpec:\n", "  podSpec:\n    tolerations: [{operator: Nearly}]\n"));
      rig.awaitPhase(NAME, "BackoffActive");

      assertThat(rig.condition(NAME, "CircuitBreakerOpen")).isEqualTo("True/PermanentError");
      assertThat(rig.events("PermanentError").getFirst().getMessage())
          .contains("StatefulSet")
          .contains("spec.template.spec.tolerations[0].operator");
      assertThat(rig.writes(begin))
          .extracting(AuditEntry::resource)
          .containsOnly("aerospikeclusters", "events");

      rig.applyText(good);
      rig.awaitPhase(NAME, "Completed");
    }
  }

  private static void staysQuiet(OperatorFixture rig, ControlPlane controlPlane)
      throws InterruptedException {
    AuditLog.Mark quiet = controlPlane.auditLog().mark();
    IdleAssertions.advance(rig, 10);
    assertThat(rig.writes(quiet)).isEmpty();
    assertThat(rig.events("PermanentError")).hasSize(1);
  }

  private static void triesOnceEachTimeItIsForced(OperatorFixture rig, ControlPlane controlPlane)
      throws InterruptedException {
    for (int time = 1; time <= 2; time++) {
      int before = Integer.parseInt(rig.status(NAME, "circuitBreaker", "openCount"));
      AuditLog.Mark asked = controlPlane.auditLog().mark();
      rig.clusters()
          .inNamespace(rig.namespace.name())
          .withName(NAME)
          .edit(
              cluster -> {
                cluster.getMetadata().getAnnotations().put("acko.io/force-reconcile", "true");
                return cluster;
              });
      rig.awaitStatus(
          NAME,
          "removal of the annotation",
          r ->
              !r.cluster(NAME)
                  .getMetadata()
                  .getAnnotations()
                  .containsKey("acko.io/force-reconcile"));
      rig.reconcileAfter(Duration.ofMinutes(2));
      assertThat(rig.status(NAME, "circuitBreaker", "openCount"))
          .isEqualTo(String.valueOf(before + 1));
      assertThat(rig.writes(asked))
          .describedAs("close and reopen events, status update and annotation removal")
          .extracting(entry -> entry.resource() + "/" + entry.subresource())
          .containsExactlyInAnyOrder(
              "events/", "events/", "aerospikeclusters/status", "aerospikeclusters/");
    }
  }

  @Test
  @Tag("B075")
  @Tag("B076")
  @Tag("B082")
  @Tag("F005")
  void opensAfterTenFailuresSurvivesRestartAndRetries(ControlPlane controlPlane)
      throws IOException, InterruptedException {
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      ValidatingWebhookConfiguration broken = failingStatefulSetWebhook(rig);
      rig.client.resource(broken).create();
      try {
        awaitStatefulSetDryRun(rig, error -> error.contains("failed calling webhook"));
        AuditLog.Mark begin = controlPlane.auditLog().mark();
        rig.applyText(Files.readString(Path.of("samples/memory-3.yaml")));
        failsTenTimes(rig);
        assertThat(attempts(rig, begin)).hasSize(10).allMatch(entry -> entry.responseCode() == 500);

        Object open = rig.cluster(NAME).get("status", "circuitBreaker");
        rig.stopOperator();
        AuditLog.Mark restarted = controlPlane.auditLog().mark();
        rig.startOperator();
        rig.awaitLeader();
        rig.reconcileAfter(Duration.ofMinutes(2));
        assertThat(rig.writes(restarted)).isEmpty();
        assertThat(rig.cluster(NAME).<Object>get("status", "circuitBreaker")).isEqualTo(open);

        rig.clock.forward(Duration.ofMinutes(3));
        rig.awaitStatus(
            NAME,
            "one trial failed",
            r -> r.status(NAME, "circuitBreaker", "failedTrials").equals("1"));
        rig.reconcileAfter(Duration.ofMinutes(2));
        assertThat(attempts(rig, restarted)).hasSize(1);
        assertThat(rig.events("CircuitBreakerActive")).hasSize(1);
      } finally {
        rig.client.resource(broken).delete();
      }
      awaitStatefulSetDryRun(rig, String::isEmpty);
      rig.clock.forward(Duration.ofMinutes(3));
      rig.awaitPhase(NAME, "Completed");
      assertThat(rig.status(NAME, "failedReconcileCount")).isIn("", "0");
    }
  }

  /** The API server notices a new or deleted webhook configuration only after a moment. */
  private static void awaitStatefulSetDryRun(OperatorFixture rig, Predicate<String> error) {
    String probe =
        """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: probe}
        spec:
          serviceName: probe
          selector: {matchLabels: {app: probe}}
          template:
            metadata: {labels: {app: probe}}
            spec: {containers: [{name: probe, image: probe}]}
        """;
    var config =
        new ConfigBuilder(rig.client.getConfiguration()).withRequestRetryBackoffLimit(0).build();
    try (var client = new KubernetesClientBuilder().withConfig(config).build()) {
      var dryRun = client.resource(probe).inNamespace(rig.namespace.name()).dryRun(true);
      await("the changed webhook configuration")
          .atMost(OperatorFixture.TIMEOUT)
          .until(() -> WebhookFixture.errorOf(dryRun::create), error);
    }
  }

  private static void failsTenTimes(OperatorFixture rig) {
    for (int last = 0; last < 9; ) {
      Failed failed = awaitFailureAfter(rig, last);
      last = failed.count();
      if (last < 10) {
        long nominal = Math.min(300_000, 1_000L << (last - 1));
        assertThat(Duration.between(failed.at(), failed.next()).toMillis())
            .describedAs("wait after failure " + last)
            .isBetween(nominal * 9 / 10, nominal * 11 / 10 + 1_000);
        rig.clock.forward(Duration.between(rig.clock.now(), failed.next()));
      }
    }
    rig.awaitPhase(NAME, "BackoffActive");
    assertThat(rig.condition(NAME, "CircuitBreakerOpen")).isEqualTo("True/ConsecutiveFailures");
  }

  /**
   * The failure state from a single read of the status.
   *
   * @param at truncated to seconds
   */
  private record Failed(int count, Instant at, Instant next) {
    static Failed of(GenericKubernetesResource cluster) {
      return new Failed(
          cluster.get("status", "failedReconcileCount") instanceof Integer count ? count : 0,
          instant(cluster.get("status", "lastReconcileTime")),
          instant(cluster.get("status", "circuitBreaker", "nextRetryTime")));
    }

    private static Instant instant(@Nullable Object text) {
      return text == null ? Instant.EPOCH : Instant.parse(text.toString());
    }
  }

  private static Failed awaitFailureAfter(OperatorFixture rig, int count) {
    AtomicReference<Failed> seen = new AtomicReference<>();
    rig.awaitStatus(
        NAME,
        "a failure after " + count,
        r -> {
          seen.set(Failed.of(r.cluster(NAME)));
          return seen.get().count() > count;
        });
    return seen.get();
  }

  private static List<AuditEntry> attempts(OperatorFixture rig, AuditLog.Mark since) {
    return rig.writes(since).stream()
        .filter(entry -> entry.resource().equals("statefulsets"))
        .toList();
  }

  /** Returns a webhook without a backend, so that every StatefulSet write fails with HTTP 500. */
  private static ValidatingWebhookConfiguration failingStatefulSetWebhook(OperatorFixture rig) {
    return new ValidatingWebhookConfigurationBuilder()
        .withNewMetadata()
        .withName(rig.namespace.name())
        .endMetadata()
        .addNewWebhook()
        .withName("unreachable.acko.io")
        .withFailurePolicy("Fail")
        .withSideEffects("None")
        .withTimeoutSeconds(2)
        .addToAdmissionReviewVersions("v1")
        .withNewClientConfig()
        .withUrl("https://127.0.0.1:1/missing")
        .endClientConfig()
        .withNewNamespaceSelector()
        .addToMatchLabels("kubernetes.io/metadata.name", rig.namespace.name())
        .endNamespaceSelector()
        .addNewRule()
        .withApiGroups("apps")
        .withApiVersions("v1")
        .withOperations("CREATE", "UPDATE")
        .withResources("statefulsets")
        .withScope("Namespaced")
        .endRule()
        .endWebhook()
        .build();
  }
}
