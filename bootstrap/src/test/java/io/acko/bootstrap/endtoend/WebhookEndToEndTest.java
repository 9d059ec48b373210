package io.acko.bootstrap.endtoend;

import static io.acko.bootstrap.endtoend.WebhookFixture.errorOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the webhook as installed by {@code acko webhook --install}. */
@WithControlPlane
class WebhookEndToEndTest {

  private static String scaled(WebhookFixture rig, String name, int size) {
    return errorOf(
        () ->
            rig.clusters()
                .inNamespace(rig.namespace.name())
                .withName(name)
                .subresource("scale")
                .patch(
                    PatchContext.of(PatchType.JSON_MERGE),
                    "{\"spec\":{\"replicas\":" + size + "}}"));
  }

  @Test
  void validatesScaleSubresource(ControlPlane controlPlane) {
    try (WebhookFixture rig = WebhookFixture.running(controlPlane)) {
      rig.clusters().inNamespace(rig.namespace.name()).resource(rig.sample("scaled")).create();
      assertThat(scaled(rig, "scaled", 9)).isNotEmpty();
      rig.eventually()
          .untilAsserted(
              () ->
                  assertThat(scaled(rig, "scaled", 1))
                      .as("size below the replication factor")
                      .contains("denied the request")
                      .contains("replication-factor"));
      assertThat(scaled(rig, "scaled", 4)).isEmpty();
    }
  }

  @Test
  void existingInvalidResourceCanBeEditedAndDeleted(ControlPlane controlPlane) {
    try (WebhookFixture rig = new WebhookFixture(controlPlane, Duration.ZERO)) {
      GenericKubernetesResource broken =
          rig.sample("broken", "replication-factor: 2", "replication-factor: 4");
      broken.getMetadata().setFinalizers(List.of("example.com/held"));
      var resource = rig.clusters().inNamespace(rig.namespace.name()).resource(broken);
      resource.create();
      rig.install();
      rig.startOperator();
      rig.awaitServing();
      assertThat(
              errorOf(
                  () ->
                      resource.patch(
                          PatchContext.of(PatchType.JSON_MERGE),
                          "{\"metadata\":{\"labels\":{\"a\":\"b\"}}}")))
          .isEmpty();
      resource.delete();
      assertThat(resource.get().getMetadata().getDeletionTimestamp()).isNotNull();
      rig.stopOperator();
      assertThat(
              errorOf(
                  () ->
                      resource.patch(
                          PatchContext.of(PatchType.JSON_MERGE),
                          "{\"metadata\":{\"finalizers\":null}}")))
          .as("while the webhook is down")
          .isEmpty();
      rig.eventually().until(() -> resource.get() == null);
    }
  }

  @Test
  void blocksOnlyProtectedDeletionsEvenWhenDown(ControlPlane controlPlane) {
    try (WebhookFixture rig = WebhookFixture.running(controlPlane)) {
      var protectedOne =
          rig.clusters()
              .inNamespace(rig.namespace.name())
              .resource(
                  rig.sample(
                      "kept", "  size: 3", "  size: 3\n  lifecycle: {deletionProtection: true}"));
      protectedOne.create();
      var other = rig.clusters().inNamespace(rig.namespace.name()).resource(rig.sample("other"));
      other.create();

      assertThat(errorOf(protectedOne::delete))
          .contains("denied the request")
          .contains("spec.lifecycle.deletionProtection")
          .contains("set it to false first");
      rig.stopOperator();
      assertThat(errorOf(rig.withoutRetries(rig.sample("kept"))::delete))
          .contains("failed calling webhook");
      assertThat(errorOf(other::delete)).as("an unprotected cluster").isEmpty();

      rig.startOperator();
      rig.awaitServing();
      protectedOne.patch(
          PatchContext.of(PatchType.JSON_MERGE),
          "{\"spec\":{\"lifecycle\":{\"deletionProtection\":false}}}");
      assertThat(errorOf(protectedOne::delete)).isEmpty();
      rig.eventually().until(() -> protectedOne.get() == null);
    }
  }

  @Test
  void failsClosedWhenDown(ControlPlane controlPlane) {
    try (WebhookFixture rig = WebhookFixture.running(controlPlane)) {
      assertThat(rig.mutating().getWebhooks())
          .allMatch(one -> one.getFailurePolicy().equals("Fail"));
      assertThat(rig.validating().getWebhooks())
          .allMatch(one -> one.getFailurePolicy().equals("Fail"));
      rig.stopOperator();
      assertThat(errorOf(rig.withoutRetries(rig.sample("good")).dryRun(true)::create))
          .contains("failed calling webhook");
    }
  }

  @Test
  void installIsIdempotent(ControlPlane controlPlane) {
    try (WebhookFixture rig = WebhookFixture.running(controlPlane)) {
      Map<String, String> keys = rig.keys();
      List<Integer> trusted = rig.caBundleSizes();
      assertThat(trusted).hasSize(8).containsOnly(1);
      rig.install();
      assertThat(rig.keys()).isEqualTo(keys);
      assertThat(rig.caBundleSizes()).isEqualTo(trusted);
      assertThat(errorOf(() -> rig.dryRun(rig.sample("good")))).isEmpty();
    }
  }

  /**
   * The operator's clock starts in the past, so that its certificates stay valid for the API server
   * throughout the rotation.
   */
  @Test
  @Tag("B094")
  void certificateRotationFailsNoRequest(ControlPlane controlPlane) throws Exception {
    try (WebhookFixture rig = new WebhookFixture(controlPlane, Duration.ofDays(-250))) {
      rig.install();
      rig.startOperator();
      rig.awaitServing();
      String before = rig.keys().get("tls.crt");
      rig.clusters().inNamespace(rig.namespace.name()).resource(rig.sample("stored")).create();

      try (RequestStream stream = new RequestStream(rig)) {
        stream.awaitMore(100);
        rig.clock.forward(Duration.ofDays(245));
        rig.eventually().untilAsserted(() -> assertThat(rig.caBundleSizes()).containsOnly(2));
        stream.awaitMore(100);
        rig.eventually()
            .until(
                () -> {
                  // The delay starts when the leader sees the new CA in the caBundle.
                  rig.clock.forward(Duration.ofMinutes(3));
                  return !rig.keys().get("tls.crt").equals(before);
                });
        stream.awaitMore(100);
        rig.clock.forward(Duration.ofDays(2));
        rig.eventually().untilAsserted(() -> assertThat(rig.caBundleSizes()).containsOnly(1));
        stream.awaitMore(100);
        stream.awaitTotal(1_000);
        assertThat(stream.failures()).isEmpty();
      }
    }
  }
}
