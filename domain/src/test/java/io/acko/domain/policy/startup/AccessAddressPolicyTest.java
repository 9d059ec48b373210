package io.acko.domain.policy.startup;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.PvcFixtures;
import io.acko.domain.Statuses;
import io.acko.domain.TestCluster;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.KubernetesNodeAddresses;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.topology.AccessAddressResolver;
import io.acko.domain.status.Category;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Covers F121, B099 and B100. */
class AccessAddressPolicyTest {
  private static final String POD = "demo-0-1";
  private static final String OUTSIDE = "203.0.113.7";
  private static final String EXTERNAL = "{aerospikeNetworkPolicy: {accessType: hostExternal}}";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "pod          | ClusterIP    | MY_POD_IP         | -",
        "pod          | NodePort     | MY_POD_IP         | -",
        "hostInternal | ClusterIP    | MY_NODE_IP        | -",
        "hostInternal | NodePort     | MY_NODE_IP        | MY_ACCESS_PORT",
        "hostExternal | ClusterIP    | MY_ACCESS_ADDRESS | -",
        "hostExternal | NodePort     | MY_ACCESS_ADDRESS | MY_ACCESS_PORT",
        "hostExternal | LoadBalancer | MY_ACCESS_ADDRESS | -",
        "configuredIP | ClusterIP    | MY_ACCESS_ADDRESS | -",
        "configuredIP | NodePort     | MY_ACCESS_ADDRESS | MY_ACCESS_PORT",
      })
  void configContainsPlaceholders(String type, String via, String address, String port) {
    String file = file(spec(request(type, via)));

    assertThat(file).contains("\taccess-address " + address + "\n");
    assertThat(file).contains("\talternate-access-address MY_POD_IP\n");
    if (port.equals("-")) {
      assertThat(file).doesNotContain("access-port");
    } else {
      assertThat(file)
          .contains("\taccess-port " + port + "\n")
          .doesNotContain("alternate-access-port");
    }
  }

  @Test
  @Tag("B099")
  @Tag("B100")
  @Tag("F121")
  void keepsExplicitAccessAddress() {
    ClusterSpec spec =
        spec(
            "{aerospikeNetworkPolicy: {accessType: configuredIP}, aerospikeConfig: {network:"
                + " {service: {access-address: 192.0.2.1}}}}");

    assertThat(file(spec)).contains("\taccess-address 192.0.2.1\n");
    assertThat(ServerConfig.of(spec, spec.racks().getFirst()).injectedAddresses(spec)).isEmpty();
  }

  /** A takeover must not restart pods. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{}",
        "{aerospikeNetworkPolicy: {}}",
        "{aerospikeNetworkPolicy: {accessType: hostInternal}}",
        "{podService: {serviceType: NodePort}, networkPolicyConfig: {allowedClients: [{ipBlock: {cidr: 0.0.0.0/0}}]}}"
      })
  void podTemplateIsUnchangedWithoutExternalAddresses(String desired) {
    JsonObject template = template(spec(desired));

    assertThat(template.list("volumes").maps())
        .noneMatch(one -> one.text("name").equals(Optional.of(ObjectNames.ADVERTISED_VOLUME)));
  }

  @Test
  void addsDownwardApiVolumeForAddresses() {
    JsonObject template = template(spec(EXTERNAL));

    assertThat(template.list("volumes").maps())
        .anyMatch(one -> one.text("name").equals(Optional.of(ObjectNames.ADVERTISED_VOLUME)));
    assertThat(template.list("initContainers").maps().get(1).list("volumeMounts").maps())
        .anyMatch(one -> one.text("mountPath").equals(Optional.of("/advertised")));
    assertThat(template.list("containers").maps().getFirst().list("volumeMounts").maps())
        .noneMatch(one -> one.text("mountPath").equals(Optional.of("/advertised")));
  }

  @Test
  @Tag("B100")
  void annotatesPodWithExternalIp() {
    TestCluster cluster = waiting(EXTERNAL).hosted(POD, host(Optional.of(OUTSIDE), Map.of()));

    assertThat(reported(cluster)).containsExactly(POD + " MY_ACCESS_ADDRESS=" + OUTSIDE);
  }

  @Test
  void earlierWaitDoesNotBlockAnnotation() {
    TestCluster cluster = waiting(EXTERNAL).hosted(POD, host(Optional.of(OUTSIDE), Map.of()));
    cluster.status(Statuses.applied(cluster.status(), cluster.spec().document()));
    JsonObject renamed =
        Clusters.config().list("namespaces").maps().getFirst().with("name", JsonValue.of("other"));
    JsonObject config = Clusters.config().with("namespaces", JsonArray.of(renamed));
    cluster.withUnappliedSpec(
        ClusterSpec.read(cluster.spec().document().with("aerospikeConfig", config)));

    ReconcileDecision decision = cluster.reconcile();

    assertThat(((ReconcileMode.Active) decision.mode()).waits().getFirst().reason().text())
        .isEqualTo("SpecWouldLoseData");
    assertThat(decision.plan().steps())
        .first()
        .isInstanceOfSatisfying(
            WriteStep.Annotate.class, step -> assertThat(step.value()).contains(OUTSIDE));
  }

  @Test
  void fallsBackToNodeAnnotation() {
    TestCluster cluster =
        waiting(EXTERNAL)
            .hosted(POD, host(Optional.empty(), Map.of("acko.io/access-address", "db.example")));

    assertThat(reported(cluster)).containsExactly(POD + " MY_ACCESS_ADDRESS=db.example");
  }

  /** It must not fall back to the internal address. */
  @Test
  @Tag("B100")
  void reportsNodeWithoutExternalIp() {
    TestCluster cluster = waiting(EXTERNAL).hosted(POD, host(Optional.empty(), Map.of()));

    assertThat(reported(cluster)).isEmpty();

    assertThat(known(cluster).reason().text()).isEqualTo("AddressUnknown");
    assertThat(known(cluster).message()).contains(POD, "Kubernetes node n1 has no ExternalIP");
  }

  /** Kubernetes nodes are not watched, and there is no Aerospike node to poll yet. */
  @Test
  @Tag("B100")
  void requeuesWhileEveryPodWaitsForItsAddress() {
    TestCluster cluster = waiting(EXTERNAL);
    for (String pod : cluster.podNames()) {
      cluster.pod(pod).server(ServerContainerState.ABSENT).withAddresses("");
      cluster.hosted(pod, host(Optional.empty(), Map.of()));
    }

    cluster.reconcile();
    cluster.later(Duration.ofHours(1)).reconcile();

    assertThat(cluster.lastResult().requeue().at())
        .hasValueSatisfying(at -> assertThat(at).isBeforeOrEqualTo(cluster.now().plusSeconds(60)));
  }

  @Test
  void waitsForUnreadableNode() {
    TestCluster cluster = waiting(EXTERNAL).hosted(POD, new Reading.Unknown<>("forbidden"));

    assertThat(reported(cluster)).isEmpty();
    assertThat(known(cluster).message()).contains("forbidden");
  }

  @Test
  void setsBothAccessTypesTogether() {
    String desired =
        "{aerospikeNetworkPolicy: {accessType: configuredIP, alternateAccessType: hostExternal}}";
    TestCluster half = waiting(desired).hosted(POD, host(Optional.of(OUTSIDE), Map.of()));
    assertThat(reported(half)).isEmpty();

    TestCluster whole =
        waiting(desired)
            .hosted(POD, host(Optional.of(OUTSIDE), Map.of("acko.io/access-address", "10.9.9.9")));
    assertThat(reported(whole))
        .containsExactly(
            POD + " MY_ACCESS_ADDRESS=10.9.9.9 MY_ALTERNATE_ACCESS_ADDRESS=" + OUTSIDE);
  }

  @Test
  void usesNodePortOfPodService() {
    TestCluster cluster = waiting(request("hostInternal", "NodePort"));
    assertThat(reported(cluster)).as("no node port is allocated").isEmpty();

    cluster.withObject(service("{spec: {ports: [{name: service, port: 3000, nodePort: 31234}]}}"));

    assertThat(reported(cluster)).containsExactly(POD + " MY_ACCESS_PORT=31234");
  }

  @ParameterizedTest
  @CsvSource({"ip, 198.51.100.4", "hostname, lb.example"})
  void waitsForLoadBalancerAddress(String form, String address) {
    TestCluster cluster = waiting(request("hostExternal", "LoadBalancer"));
    assertThat(reported(cluster)).isEmpty();

    cluster.withObject(
        service("{status: {loadBalancer: {ingress: [{" + form + ": " + address + "}]}}}"));

    assertThat(reported(cluster)).containsExactly(POD + " MY_ACCESS_ADDRESS=" + address);
  }

  /** The value passes through a shell into aerospike.conf. */
  @ParameterizedTest
  @ValueSource(strings = {"", "a b", "1.2.3.4\n}", "$(id)", "x;y", "*"})
  @Tag("B168")
  void invalidAddressIsUnknown(String address) {
    TestCluster cluster = waiting(EXTERNAL).hosted(POD, host(Optional.of(address), Map.of()));

    assertThat(reported(cluster)).isEmpty();
  }

  @Test
  void reportsChangedAddressWithoutUpdatingPod() {
    TestCluster cluster = TestCluster.stable(spec(request("hostInternal", "NodePort")));
    cluster.podNames().forEach(name -> cluster.pod(name).withAddresses("MY_ACCESS_PORT=31000"));
    cluster.withObject(service("{spec: {ports: [{name: service, port: 3000, nodePort: 31234}]}}"));

    assertThat(reported(cluster)).isEmpty();
    Problem problem = known(cluster);
    assertThat(problem.reason().text()).isEqualTo("AddressChanged");
    assertThat(problem.message()).contains("31000", "31234");
  }

  @Test
  void removesConditionWhenNoLongerNeeded() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.reconcile();
    assertThat(cluster.status().condition(ConditionType.DEGRADED)).isEmpty();
  }

  @Test
  void statusReportsNodePort() {
    TestCluster cluster = TestCluster.stable(spec(request("hostInternal", "NodePort")));
    cluster.podNames().forEach(name -> cluster.pod(name).withAddresses("MY_ACCESS_PORT=31234"));
    cluster.withObject(service("{spec: {ports: [{name: service, port: 3000, nodePort: 31234}]}}"));
    cluster.reconcile();

    assertThat(cluster.status().pods().get(POD).servicePort()).isEqualTo(31234);
    assertThat(cluster.status().pods().get(POD).podPort()).isEqualTo(3000);
  }

  @ParameterizedTest
  @ValueSource(strings = {"{}", "{network: {}}", "{network: {fabric: {port: 3001}}}"})
  void fileAndPodAgreeWithDefaultNetworkSection(String config) {
    JsonObject desired = Clusters.config().without("network").overlaidBy(Doc.of(config));
    ClusterSpec spec = ClusterSpec.read(spec(EXTERNAL).document().with("aerospikeConfig", desired));

    assertThat(file(spec)).contains("\taccess-address MY_ACCESS_ADDRESS\n");
    assertThat(template(spec).toString()).contains(ObjectNames.ADVERTISED_VOLUME);
  }

  @Test
  void recordsAddressesByPodAndByKubernetesNode() {
    TestCluster cluster = waiting(request("hostExternal", "NodePort"));
    cluster.withObject(service("{spec: {ports: [{name: service, port: 3000, nodePort: 31234}]}}"));
    List<KubernetesNodeAddresses> nodes =
        Stream.of(
                "{metadata: {name: private}}",
                "{metadata: {name: dual}, status: {nodeInfo: {bootID: b1}, addresses: ["
                    + "{type: ExternalIP, address: '2001:db8::1'},"
                    + " {type: ExternalIP, address: 203.0.113.7}]}}")
            .map(node -> KubernetesNodeAddresses.read(Doc.of(node)))
            .toList();
    cluster.withUnwatched(
        new UnwatchedResources(
            new TreeMap<>(),
            new Reading.Unknown<>(""),
            new TreeMap<>(),
            Map.of(),
            new Reading.Known<>(nodes),
            new TreeMap<>(),
            new TreeMap<>()));

    JsonObject files = new AccessAddressResolver(cluster.observed()).startupFiles(0, List.of(POD));

    assertThat(files.text(StartupFiles.POD_ADDRESSES)).contains(POD + " MY_ACCESS_PORT=31234\n");
    assertThat(files.text(StartupFiles.NODE_ADDRESSES))
        .contains("# ACCESS:HOST_EXTERNAL\ndual b1 MY_ACCESS_ADDRESS=203.0.113.7\n");
  }

  @ParameterizedTest
  @CsvSource({"HOST_EXTERNAL,true", "HOST_CONFIGURED,false"})
  void keepsRecordedAddressesOfSameKindIfNodesAreUnreadable(String origin, boolean kept) {
    TestCluster cluster = waiting(EXTERNAL);
    ObservedObject map =
        cluster.observed().object(new ObjectNames(Clusters.KEY).configMap(0)).orElseThrow();
    JsonObject data =
        JsonObject.of(StartupFiles.NODE_ADDRESSES, "# ACCESS:" + origin + "\nn1 - A=" + OUTSIDE);
    cluster.withObject(PvcFixtures.withBody(map, map.body().with("data", data)));

    JsonObject files = new AccessAddressResolver(cluster.observed()).startupFiles(0, List.of(POD));

    assertThat(files.toString().contains(OUTSIDE)).isEqualTo(kept);
  }

  private static TestCluster waiting(String desired) {
    TestCluster cluster = TestCluster.stable(spec(desired));
    cluster.withoutObject(ObjectNames.podService(POD));
    cluster.pod(POD).server(ServerContainerState.ABSENT).withAddresses("");
    return cluster;
  }

  private static Reading<KubernetesNodeAddresses> host(
      Optional<String> external, Map<String, String> annotations) {
    return new Reading.Known<>(
        new KubernetesNodeAddresses(
            "n1", Optional.empty(), external, new TreeMap<>(annotations), "", false, false));
  }

  private static ObservedObject service(String body) {
    return new ObservedObject(
        new ObjectRef(ObjectKind.SERVICE, POD + "-pod"),
        new Uid("uid-service"),
        new ResourceVersion("7"),
        Optional.of(Clusters.UID),
        false,
        Doc.of(body));
  }

  private static List<String> reported(TestCluster cluster) {
    List<WriteStep> steps =
        new AccessAddressPolicy().evaluate(cluster.context()) instanceof PolicyResult.Apply act
            ? act.steps()
            : List.of();
    return steps.stream()
        .map(WriteStep.Annotate.class::cast)
        .map(step -> step.target().name() + " " + step.value())
        .toList();
  }

  private static Problem known(TestCluster cluster) {
    cluster.reconcile();
    return cluster.status().problem(Category.OTHER).orElseThrow();
  }

  private static String request(String type, String via) {
    return "{aerospikeNetworkPolicy: {accessType: "
        + type
        + "}, podService: {serviceType: "
        + via
        + "}, networkPolicyConfig: {allowedClients: [{ipBlock: {cidr: 0.0.0.0/0}}]}}";
  }

  private static ClusterSpec spec(String more) {
    return ClusterSpec.read(TestCluster.spec(3).document().overlaidBy(Doc.of(more)));
  }

  private static String file(ClusterSpec spec) {
    return ServerConfig.of(spec, spec.racks().getFirst())
        .render(new ObjectNames(Clusters.KEY), spec, List.of());
  }

  private static JsonObject template(ClusterSpec spec) {
    return TestCluster.fresh(spec).observed().objects().values().stream()
        .filter(object -> object.ref().kind() == ObjectKind.STATEFUL_SET)
        .map(object -> object.body().map("spec").map("template").map("spec"))
        .findFirst()
        .orElseThrow();
  }
}
