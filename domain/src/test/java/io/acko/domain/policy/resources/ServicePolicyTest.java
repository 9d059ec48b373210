package io.acko.domain.policy.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.json.JsonObject;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.ClusterSpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ServicePolicyTest {

  @Test
  void headlessServicePublishesUnreadyPods() {
    JsonObject body = service(Clusters.specDocument(3));
    assertThat(body.text("spec", "clusterIP")).contains("None");
    assertThat(body.text("spec", "publishNotReadyAddresses")).contains("true");
    assertThat(
            body.map("spec").list("ports").maps().stream()
                .map(port -> port.text("port").orElse("")))
        .containsExactly("3000", "3001", "3002");
  }

  @Test
  void headlessServiceResolvesToIpv4OnDualStack() {
    assertThat(service(Clusters.specDocument(3)).map("spec").list("ipFamilies").texts())
        .containsExactly("IPv4");
  }

  @Test
  @Tag("F120")
  void usesConfiguredPorts() {
    JsonObject config =
        Doc.of(
            "{network: {service: {port: 4000}, fabric: {port: 4001}, heartbeat: {port: 4002}},"
                + " namespaces: [{name: test}]}");
    JsonObject body = service(Clusters.specDocument(3).with("aerospikeConfig", config));
    assertThat(
            body.map("spec").list("ports").maps().stream()
                .map(port -> port.text("port").orElse("") + port.text("targetPort").orElse("")))
        .containsExactly("40004000", "40014001", "40024002");
  }

  @Test
  void operatorLabelsOverrideUserLabels() {
    JsonObject labels =
        JsonObject.build().put("app.kubernetes.io/name", "mine").put("team", "data").build();
    JsonObject metadata = JsonObject.build().put("labels", labels).build();
    JsonObject body =
        service(
            Clusters.specDocument(3)
                .with("headlessService", JsonObject.build().put("metadata", metadata).build()));
    JsonObject actual = body.map("metadata").map("labels");
    assertThat(actual.text("app.kubernetes.io/name")).contains("aerospike-cluster");
    assertThat(actual.text("team")).contains("data");
  }

  private static JsonObject service(JsonObject document) {
    PolicyResult result =
        new ServicePolicy()
            .evaluate(
                new ReconcileContext(
                    Clusters.bare(Clusters.resource(ClusterSpec.read(document))), Clusters.NOON));
    return ((WriteStep.Apply) ((PolicyResult.Apply) result).steps().getFirst()).manifest().body();
  }
}
