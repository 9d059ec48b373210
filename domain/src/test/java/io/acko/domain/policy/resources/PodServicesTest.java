package io.acko.domain.policy.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.manifest.ServiceManifests;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.ClusterDefaults;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Uid;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Covers F122, F123 and B099. */
class PodServicesTest {
  private static final String ON = "{podService: {}}";

  @Test
  @Tag("B099")
  @Tag("F122")
  @Tag("F123")
  void createsServiceBeforePod() {
    ReconcileContext nothingYet =
        new ReconcileContext(Clusters.bare(Clusters.resource(spec(3, ON))), Clusters.NOON);

    assertThat(steps(nothingYet))
        .extracting(step -> step.target().name())
        .containsExactly("demo", "demo-0-0-pod", "demo-0-1-pod", "demo-0-2-pod");
  }

  @Test
  void matchesAckoServiceForTakeover() {
    JsonObject body = body(TestCluster.fresh(spec(3, ON)), "demo-0-1-pod");

    assertThat(body.text("spec", "type")).contains("ClusterIP");
    assertThat(body.map("spec").map("selector").texts())
        .containsExactly(Map.entry("statefulset.kubernetes.io/pod-name", "demo-0-1"));
    assertThat(body.map("metadata").map("labels").texts())
        .containsEntry(ObjectNames.POD_SERVICE_LABEL, "demo-0-1")
        .containsEntry(ObjectNames.INSTANCE_LABEL, "demo");
    assertThat(body.map("spec").list("ports").maps())
        .singleElement()
        .satisfies(port -> assertThat(port.text("port")).contains("3000"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ClusterIP", "NodePort", "LoadBalancer"})
  void exposesOnlyClientPort(String type) {
    TestCluster cluster = TestCluster.fresh(ofType(type));

    JsonObject body = body(cluster, "demo-0-0-pod");

    assertThat(body.text("spec", "type")).contains(type);
    assertThat(body.map("spec").list("ports").maps())
        .extracting(port -> port.text("name").orElse(""))
        .containsExactly("service");
  }

  @ParameterizedTest
  @CsvSource({
    "ClusterIP,2,,",
    "NodePort,2,Local,",
    "LoadBalancer,2,Local,192.0.2.0/24",
    "LoadBalancer,1,,"
  })
  void enforcesTheAddressRangesOfANewCluster(
      String type, int version, String traffic, String range) {
    ClusterResource owner =
        Clusters.resource(ofType(type)).withDefaults(new ClusterDefaults("demo", version));

    JsonObject service =
        ServiceManifests.forPod(
                owner, owner.spec().networking().podService().orElseThrow(), "demo-0-0", 3000)
            .body()
            .map("spec");

    assertThat(service.text("externalTrafficPolicy")).isEqualTo(Optional.ofNullable(traffic));
    assertThat(service.list("loadBalancerSourceRanges").texts())
        .isEqualTo(Stream.ofNullable(range).toList());
  }

  private static ClusterSpec ofType(String type) {
    return spec(
        1,
        "{podService: {serviceType: "
            + type
            + "}, networkPolicyConfig: {allowedClients: [{ipBlock: {cidr: 192.0.2.0/24}}]}}");
  }

  @Test
  @Tag("B103")
  @Tag("F120")
  void usesConfiguredServicePort() {
    TestCluster cluster =
        TestCluster.fresh(
            spec(1, "{podService: {}, aerospikeConfig: {network: {service: {port: 3010}}}}"));

    JsonObject port = body(cluster, "demo-0-0-pod").map("spec").list("ports").maps().getFirst();

    assertThat(port.text("port")).contains("3010");
    assertThat(port.text("targetPort")).contains("3010");
  }

  @Test
  void operatorMetadataOverridesUserMetadata() {
    TestCluster cluster =
        TestCluster.fresh(
            spec(
                1,
                "{podService: {metadata: {annotations: {a: b}, labels: {team: data,"
                    + " acko.io/pod-service: other}}}}"));

    JsonObject metadata = body(cluster, "demo-0-0-pod").map("metadata");

    assertThat(metadata.text("annotations", "a")).contains("b");
    assertThat(metadata.text("labels", "team")).contains("data");
    assertThat(metadata.text("labels", ObjectNames.POD_SERVICE_LABEL)).contains("demo-0-0");
  }

  @Test
  void writesServicesOnce() {
    TestCluster cluster = TestCluster.stable(spec(3, ON));
    cluster.reconcile();

    assertThat(steps(cluster)).isEmpty();
  }

  @Test
  void ignoresAllocatedNodePort() {
    TestCluster cluster = TestCluster.stable(ofType("NodePort"));
    cluster.reconcile();
    ObservedObject made =
        cluster.observed().object(ObjectNames.podService("demo-0-0")).orElseThrow();
    JsonObject port =
        made.body()
            .map("spec")
            .list("ports")
            .maps()
            .getFirst()
            .with("nodePort", JsonValue.of(31234));
    cluster.withObject(
        with(
            made,
            made.body()
                .with(
                    "spec",
                    made.body()
                        .map("spec")
                        .with("ports", JsonArray.of(port))
                        .with("clusterIP", JsonValue.of("10.1.2.3")))));

    assertThat(steps(cluster)).isEmpty();
  }

  @Test
  @Tag("B125")
  void deletesAllWhenDisabled() {
    TestCluster cluster = TestCluster.stable(spec(3, ON));
    cluster.reconcile();
    cluster.withSpec(spec(3, "{}"));

    assertThat(removed(cluster)).containsExactly("demo-0-0-pod", "demo-0-1-pod", "demo-0-2-pod");
  }

  @Test
  void keepsServiceUntilPodIsRemoved() {
    TestCluster cluster = TestCluster.stable(spec(3, ON));
    cluster.reconcile();
    cluster.withSpec(spec(2, ON));
    assertThat(removed(cluster)).as("its set still has the pod").isEmpty();
    cluster.scaledDownTo("demo-0", 2).pod("demo-0-2").terminating();
    assertThat(removed(cluster)).as("the pod is still there").isEmpty();
    cluster.without("demo-0-2");

    assertThat(removed(cluster)).containsExactly("demo-0-2-pod");
  }

  @Test
  void recreatedPodKeepsService() {
    TestCluster cluster = TestCluster.stable(spec(3, ON));
    cluster.reconcile();
    cluster.without("demo-0-2");

    assertThat(steps(cluster)).isEmpty();
  }

  /** Ownership comes from the label and the owner reference, not the name. */
  @Test
  @Tag("F048")
  void keepsForeignService() {
    TestCluster cluster = TestCluster.stable(spec(1, ON));
    cluster.reconcile();
    ObservedObject ours =
        cluster.observed().object(ObjectNames.podService("demo-0-0")).orElseThrow();
    cluster.withSpec(spec(1, "{}"));
    cluster.withObject(
        new ObservedObject(
            new ObjectRef(ObjectKind.SERVICE, "x-demo-0-0-pod"),
            new Uid("another"),
            ours.version(),
            Optional.of(new Uid("another-cluster")),
            false,
            ours.body()));
    cluster.withObject(
        new ObservedObject(
            new ObjectRef(ObjectKind.SERVICE, "demo-0-7-pod"),
            new Uid("unmarked"),
            ours.version(),
            ours.owner(),
            false,
            JsonObject.EMPTY));

    assertThat(removed(cluster)).containsExactly("demo-0-0-pod");
  }

  /** clusterIP is immutable, and a rejected update would open the circuit breaker. */
  @Test
  void recreatesHeadlessService() {
    TestCluster cluster = TestCluster.stable(spec(1, ON));
    cluster.reconcile();
    ObservedObject made =
        cluster.observed().object(ObjectNames.podService("demo-0-0")).orElseThrow();
    cluster.withObject(
        with(
            made,
            made.body()
                .with("spec", made.body().map("spec").with("clusterIP", JsonValue.of("None")))));

    assertThat(removed(cluster)).containsExactly("demo-0-0-pod");
  }

  private static ObservedObject with(ObservedObject object, JsonObject body) {
    return new ObservedObject(
        object.ref(), object.uid(), object.version(), object.owner(), object.terminating(), body);
  }

  private static ClusterSpec spec(int size, String more) {
    return ClusterSpec.read(TestCluster.spec(size).document().overlaidBy(Doc.of(more)));
  }

  private static List<WriteStep> steps(TestCluster cluster) {
    return steps(cluster.context());
  }

  private static List<WriteStep> steps(ReconcileContext context) {
    return switch (new ServicePolicy().evaluate(context)) {
      case PolicyResult.Apply act -> act.steps();
      case PolicyResult.InSync _ -> List.of();
      case PolicyResult.Wait hold -> throw new AssertionError(hold);
      case PolicyResult.Fail reject -> throw new AssertionError(reject);
    };
  }

  private static List<String> removed(TestCluster cluster) {
    return steps(cluster).stream()
        .filter(WriteStep.Delete.class::isInstance)
        .map(step -> step.target().name())
        .toList();
  }

  private static JsonObject body(TestCluster cluster, String name) {
    TestCluster bare = cluster.withoutObject(new ObjectRef(ObjectKind.SERVICE, name));
    return steps(bare).stream()
        .filter(step -> step.target().name().equals(name))
        .map(step -> ((WriteStep.Apply) step).manifest().body())
        .findFirst()
        .orElseThrow();
  }
}
