package io.acko.domain.policy.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.ClusterSpec;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Covers F122. */
class SeedServiceTest {

  @Test
  @Tag("F122")
  void createsNoServiceByDefault() {
    assertThat(names(view("{}"))).containsExactly("demo");
    assertThat(names(view("{seedsFinderServices: {}}"))).containsExactly("demo");
  }

  @Test
  void selectsAllPodsOnDefaultPort() {
    JsonObject body = body(view("{seedsFinderServices: {loadBalancer: {}}}"));

    assertThat(body.text("spec", "type")).contains("LoadBalancer");
    assertThat(body.map("spec").map("selector").texts())
        .isEqualTo(Clusters.resource(Clusters.spec(1)).names().selector());
    JsonObject port = body.map("spec").list("ports").maps().getFirst();
    assertThat(port.text("port")).contains("3000");
    assertThat(port.text("targetPort")).contains("3000");
    assertThat(body.text("spec", "externalTrafficPolicy")).contains("Local");
    assertThat(body.map("spec").get("loadBalancerSourceRanges")).isEmpty();
  }

  @Test
  void appliesAllSettings() {
    JsonObject body =
        body(
            view(
                "{seedsFinderServices: {loadBalancer: {port: 3100, targetPort: 3010,"
                    + " annotations: {a: b}, labels: {team: data, app.kubernetes.io/name: mine},"
                    + " externalTrafficPolicy: Cluster, loadBalancerSourceRanges: [10.0.0.0/8]}}}"));

    JsonObject port = body.map("spec").list("ports").maps().getFirst();
    assertThat(port.text("port")).contains("3100");
    assertThat(port.text("targetPort")).contains("3010");
    assertThat(body.text("metadata", "annotations", "a")).contains("b");
    assertThat(body.text("metadata", "labels", "team")).contains("data");
    assertThat(body.text("metadata", "labels", "app.kubernetes.io/name"))
        .contains("aerospike-cluster");
    assertThat(body.text("spec", "externalTrafficPolicy")).contains("Cluster");
    assertThat(body.map("spec").list("loadBalancerSourceRanges").texts())
        .containsExactly("10.0.0.0/8");
  }

  @Test
  @Tag("B125")
  void writesOnceAndDeletesWhenDisabled() {
    ObservedCluster view = view("{seedsFinderServices: {loadBalancer: {}}}");
    ObservedCluster made = Clusters.after(view, steps(view));
    assertThat(steps(made)).isEmpty();

    List<WriteStep> after =
        steps(made.withResource(Clusters.resource(ClusterSpec.read(Clusters.specDocument(1)))));

    assertThat(after)
        .singleElement()
        .isInstanceOfSatisfying(
            WriteStep.Delete.class, step -> assertThat(step.target().name()).isEqualTo("demo-lb"));
  }

  private static ObservedCluster view(String more) {
    return Clusters.bare(
        Clusters.resource(ClusterSpec.read(Clusters.specDocument(1).overlaidBy(Doc.of(more)))));
  }

  private static List<WriteStep> steps(ObservedCluster view) {
    return new ServicePolicy().evaluate(new ReconcileContext(view, Clusters.NOON))
            instanceof PolicyResult.Apply act
        ? act.steps()
        : List.of();
  }

  private static List<String> names(ObservedCluster view) {
    return steps(view).stream().map(step -> step.target().name()).toList();
  }

  private static JsonObject body(ObservedCluster view) {
    return steps(view).stream()
        .filter(step -> step.target().name().equals("demo-lb"))
        .map(step -> ((WriteStep.Apply) step).manifest().body())
        .findFirst()
        .orElseThrow();
  }
}
