package io.acko.domain.policy.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.OperatorLocation;
import io.acko.domain.observation.OperatorLocation.Network;
import io.acko.domain.observation.PodSelector;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterDefaults;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.Reason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Covers F124 and B125. */
class NetworkIsolationPolicyTest {
  private static final String KUBERNETES = "{networkPolicyConfig: {enabled: true}}";
  private static final String DISABLED = "{networkPolicyConfig: {enabled: false}}";
  private static final String DENY_ALL = "{podSelector: {}, policyTypes: [Ingress]}";
  private static final String SIDECAR =
      "sidecars: [{name: proxy, image: proxy, ports: [{containerPort: 8080}]}]";
  private static final JsonObject NAMESPACE = Doc.of("{podSelector: {}}");
  private static final OperatorLocation ON_HOST =
      new OperatorLocation("operators", Network.HOST, List.of("10.1.0.1"));
  private static final String CILIUM = "{networkPolicyConfig: {enabled: true, type: cilium}}";

  @ParameterizedTest
  @ValueSource(
      strings = {"{}", "{networkPolicyConfig: {}}", "{networkPolicyConfig: {type: cilium}}"})
  @Tag("B125")
  @Tag("F124")
  void onlyANewClusterHasAPolicyByDefault(String desired) {
    assertThat(steps(view(desired))).hasSize(2);
    assertThat(steps(ofVersion(1, view(desired)))).isEmpty();
    assertThat(steps(ofVersion(0, view(desired)))).isEmpty();
  }

  @Test
  void podsOnTheHostNetworkHaveNoPolicyByDefault() {
    assertThat(steps(view("{podSpec: {hostNetwork: true}}"))).isEmpty();
  }

  @Test
  void thePolicyOfAnEarlierClusterIgnoresWhatOnlyNewClustersConsider() {
    ObservedCluster earlier =
        ofVersion(1, view("{networkPolicyConfig: {enabled: true}, podSpec: {" + SIDECAR + "}}"));

    JsonObject policy = body(beside(earlier, DENY_ALL).withOperator(ON_HOST));

    assertThat(policy).isEqualTo(body(earlier.withOperator(OperatorLocation.inPod("operators"))));
    assertThat(policy.map("metadata").map("annotations").texts())
        .containsOnlyKeys("acko.io/operator-namespace", Manifest.DIGEST);
    assertThat(JsonPrinter.print(policy)).doesNotContain("8080");
  }

  @Test
  void clientsReachTheDeclaredPortsOfSidecars() {
    assertThat(sources(body(view("{podSpec: {" + SIDECAR + "}}")), "8080")).contains(NAMESPACE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {podSelector: {}, policyTypes: [Ingress]}                                   | false
          {podSelector: {matchLabels: {app.kubernetes.io/instance: demo}}}            | false
          {podSelector: {}, policyTypes: [Egress]}                                    | true
          {podSelector: {matchLabels: {app: shop}}, policyTypes: [Ingress]}           | true
          """)
  void doesNotWidenAnotherPolicyThatRestrictsThePods(String other, boolean admitsClients) {
    JsonObject policy = body(beside(view("{monitoring: {enabled: true}}"), other));

    assertThat(sources(policy, "3000").contains(NAMESPACE)).isEqualTo(admitsClients);
    assertThat(JsonPrinter.print(policy).contains("9145")).isEqualTo(admitsClients);
    assertThat(JsonPrinter.print(JsonArray.of(sources(policy, "3000"))))
        .contains("aerospike-backup", "acko-system", "app.kubernetes.io/instance");
  }

  @Test
  void listedClientsAreAdmittedBesideAnotherPolicy() {
    ObservedCluster view = view("{networkPolicyConfig: {allowedClients: [{podSelector: {}}]}}");

    assertThat(sources(body(beside(view, DENY_ALL)), "3000")).contains(NAMESPACE);
  }

  @Test
  void aFailedListOfPoliciesChangesNoPolicyAndOpensNoNewOne() {
    UnwatchedResources failed =
        UnwatchedResources.NOT_QUERIED.withSelectors(
            ObjectKind.NETWORK_POLICY, new Reading.Unknown<>("timeout"));

    assertThat(steps(made(view("{}")).withUnwatched(failed))).isEmpty();
    assertThat(steps(made(beside(view("{}"), DENY_ALL)).withUnwatched(failed))).isEmpty();
    assertThat(sources(body(view("{}").withUnwatched(failed)), "3000")).doesNotContain(NAMESPACE);
  }

  @Test
  void admitsTheRangesOfTheLoadBalancerAndNoOthers() {
    ObservedCluster view =
        view(
            "{networkPolicyConfig: {enabled: true},"
                + " seedsFinderServices: {loadBalancer: {loadBalancerSourceRanges: [192.0.2.0/24]}}}");

    assertThat(sources(body(view), "3000"))
        .contains(NAMESPACE, range("192.0.2.0/24"))
        .doesNotContain(range("0.0.0.0/0"));
    assertThat(sources(body(ofVersion(1, view)), "3000")).contains(range("0.0.0.0/0"));
  }

  @ParameterizedTest
  @CsvSource({"HOST,true", "OUTSIDE,false"})
  void admitsTheAddressOfAnOperatorOffThePodNetwork(Network network, boolean admitsItsNamespace) {
    ObservedCluster view =
        view("{}").withOperator(new OperatorLocation("operators", network, List.of("10.1.0.1")));

    assertThat(sources(body(view), "3000")).contains(range("10.1.0.1/32"));
    assertThat(sources(body(view), "3008")).contains(range("10.1.0.1/32"));
    assertThat(JsonPrinter.print(body(view).map("spec")).contains("operators"))
        .isEqualTo(admitsItsNamespace);
    ObservedCluster ofCli =
        ObservedCluster.of(view.resource(), made(view).objects(), List.of(), Map.of());
    assertThat(steps(ofCli)).as("the CLI plans the same policy").isEmpty();
  }

  @Test
  void ciliumAdmitsTheNodesForAnOperatorOnTheHostNetwork() {
    assertThat(body(view(CILIUM).withOperator(ON_HOST)).objects("spec", "ingress"))
        .filteredOn(rule -> rule.list("fromEntities").texts().contains("remote-node"))
        .flatMap(rule -> ports(rule.list("toPorts").maps().getFirst()))
        .containsExactlyInAnyOrder("3000", "3008", "13009");
  }

  @Test
  void aPausedClusterAdmitsAnOperatorThatHasMoved() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.reconcile();
    ObservedCluster moved =
        cluster.withUnappliedSpec(spec("{paused: true}")).observed().withOperator(ON_HOST);
    ReconcilePlanner planner = new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT);

    List<WriteStep> steps = planner.plan(moved, cluster.now()).plan().steps();

    assertThat(steps)
        .filteredOn(step -> step.target().kind() == ObjectKind.NETWORK_POLICY)
        .singleElement()
        .isInstanceOfSatisfying(
            WriteStep.Apply.class,
            apply ->
                assertThat(sources(apply.manifest().body(), "3000"))
                    .contains(range("10.1.0.1/32")));
    ObservedCluster admitted = Clusters.after(moved, steps).withOperator(ON_HOST);
    assertThat(NetworkIsolationPolicy.admitOperator(new ReconcileContext(admitted, cluster.now())))
        .isEqualTo(new PolicyResult.InSync());
  }

  @Test
  void restrictsHeartbeatAndFabricToMembers() {
    JsonObject spec = body(view(KUBERNETES)).map("spec");

    assertThat(spec.map("podSelector").map("matchLabels").texts())
        .containsEntry("app.kubernetes.io/instance", "demo");
    assertThat(spec.list("policyTypes").texts()).containsExactly("Ingress");
    JsonObject members = spec.list("ingress").maps().getFirst();
    assertThat(ports(members)).containsExactly("3001", "3002");
    assertThat(members.list("from").maps())
        .singleElement()
        .satisfies(
            from ->
                assertThat(from.map("podSelector").map("matchLabels").texts())
                    .isEqualTo(spec.map("podSelector").map("matchLabels").texts()));
    JsonObject openRule = spec.list("ingress").maps().getLast();
    assertThat(openRule.list("from").maps()).contains(Doc.of("{podSelector: {}}")).hasSize(4);
    assertThat(ports(openRule)).as("clients and the operator").containsExactly("3000");
  }

  /** A restarted pod joins only if it reaches the other pods on their old fabric port. */
  @ParameterizedTest
  @ValueSource(strings = {KUBERNETES, CILIUM})
  void keepsTheFabricPortOfPodsWithAnEarlierConfiguration(String policy) {
    ClusterSpec usual = spec(policy);
    ClusterSpec moved =
        ClusterSpec.read(
            usual
                .document()
                .overlaidBy(Doc.of("{aerospikeConfig: {network: {fabric: {port: 4001}}}}")));
    ObservedCluster running = made(TestCluster.stable(moved).observed());

    ObservedCluster edited = running.withResource(Clusters.resource(usual));
    assertThat(JsonPrinter.print(body(edited))).contains("3001", "4001");

    ObservedCluster restarted =
        ObservedCluster.of(
            edited.resource(),
            made(edited).objects(),
            TestCluster.stable(usual).observed().pods(),
            Map.of());
    assertThat(JsonPrinter.print(body(restarted))).doesNotContain("4001");
  }

  @Test
  void aNewPolicyAlsoHasTheFabricPortOfTheAppliedSpec() {
    TestCluster cluster =
        TestCluster.stable(spec("{aerospikeConfig: {network: {fabric: {port: 4001}}}}"));
    cluster.status(cluster.status().withAppliedSpec(cluster.spec().document()));

    JsonObject policy = body(cluster.withUnappliedSpec(spec(KUBERNETES)).observed());

    assertThat(JsonPrinter.print(policy)).contains("3001", "4001");
  }

  @Test
  void admitsOnlyTheOperatorAndTheClusterToTheAdminPort() {
    JsonObject spec =
        body(view(KUBERNETES).withOperator(OperatorLocation.inPod("operators"))).map("spec");

    assertThat(
            spec.objects("ingress")
                .filter(rule -> ports(rule).contains("3008"))
                .map(rule -> rule.list("from").maps()))
        .containsExactly(
            List.of(
                JsonObject.of("podSelector", spec.map("podSelector")),
                Doc.of(
                    "{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: operators}}}")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        KUBERNETES + "| podSelector | {policyTypes: [Ingress]}",
        CILIUM + "| endpointSelector | {ingress: [{}]}"
      })
  void admitsNoConnectionToThePreflightPods(String desired, String selector, String rules) {
    ObservedCluster view = view(desired);
    JsonObject spec = ((WriteStep.Apply) steps(view).getLast()).manifest().body().map("spec");

    Map<String, String> selected = spec.map(selector).map("matchLabels").texts();
    assertThat(view.names().preflightLabels()).containsAllEntriesOf(selected);
    assertThat(selected).containsOnlyKeys("acko.io/preflight-of");
    assertThat(spec.without(selector)).isEqualTo(Doc.of(rules));
  }

  @Test
  void buildsEquivalentCiliumPolicy() {
    JsonObject spec = body(view(CILIUM)).map("spec");

    assertThat(spec.map("endpointSelector").map("matchLabels").texts())
        .containsEntry("app.kubernetes.io/instance", "demo");
    JsonObject members = spec.list("ingress").maps().getFirst();
    assertThat(members.list("fromEndpoints").maps()).hasSize(1);
    assertThat(ports(members.list("toPorts").maps().getFirst())).containsExactly("3001", "3002");
    JsonObject openRule = spec.list("ingress").maps().getLast();
    assertThat(JsonPrinter.print(openRule))
        .contains("namespace.labels.kubernetes.io/metadata.name");
    assertThat(ports(openRule.list("toPorts").maps().getFirst())).containsExactly("3000");
  }

  @Test
  void listedClientsReplaceTheNamespaceButNotTheOperatorOrTheJobs() {
    ObservedCluster cluster =
        view("{networkPolicyConfig: {enabled: true, allowedClients: [{ipBlock: {cidr: 10.0.0.0/8}}]}, podService: {serviceType: NodePort}}")
            .withOperator(OperatorLocation.inPod("operators"));

    assertThat(JsonPrinter.print(body(cluster).map("spec").list("ingress").maps().getLast()))
        .contains("10.0.0.0/8", "operators", "aerospike-backup")
        .doesNotContain("0.0.0.0/0", "{}");
  }

  @Test
  @Tag("B103")
  @Tag("F120")
  void opensPortsOfAllRacks() {
    JsonObject spec =
        body(view(
                "{networkPolicyConfig: {enabled: true}, monitoring: {enabled: true, port:"
                    + " 9200}, aerospikeConfig: {network: {service: {port: 3010}, fabric:"
                    + " {port: 3011}, heartbeat: {port: 3012}}}, rackConfig: {racks: [{id: 1},"
                    + " {id: 2, aerospikeConfig: {network: {fabric: {port: 3021}}}}]}}"))
            .map("spec");

    assertThat(ports(spec.list("ingress").maps().getFirst()))
        .containsExactly("3011", "3012", "3021");
    assertThat(spec.objects("ingress").skip(1).flatMap(rule -> ports(rule).stream()))
        .containsOnly("3008", "13009", "3010", "9200");
  }

  @ParameterizedTest
  @ValueSource(strings = {KUBERNETES, CILIUM})
  void writesOnceAndDeletesWhenDisabled(String desired) {
    ObservedCluster made = made(view(desired));
    assertThat(steps(made)).isEmpty();

    assertThat(steps(wanting(made, DISABLED)))
        .hasOnlyElementsOfType(WriteStep.Delete.class)
        .extracting(step -> step.target().name())
        .containsExactly("demo-netpol", "demo-netpol-preflight");
  }

  /** ACKO leaves the old policy behind. */
  @Test
  void deletesOtherKindAfterDesiredOneExists() {
    ObservedCluster switched = wanting(made(view(KUBERNETES)), CILIUM);
    assertThat(steps(switched))
        .hasSize(2)
        .hasOnlyElementsOfType(WriteStep.Apply.class)
        .allMatch(step -> step.target().kind() == ObjectKind.CILIUM_NETWORK_POLICY);

    assertThat(steps(made(switched)))
        .hasSize(2)
        .hasOnlyElementsOfType(WriteStep.Delete.class)
        .allMatch(step -> step.target().kind() == ObjectKind.NETWORK_POLICY);
  }

  @Test
  void keepsOldPolicyIfCrdIsMissing() {
    ObservedCluster view =
        wanting(made(view(KUBERNETES)), CILIUM)
            .withUnserved(Set.of(ObjectKind.CILIUM_NETWORK_POLICY));

    assertThat(steps(view)).isEmpty();
  }

  @Test
  void newClusterWaitsForTheCrd() {
    ObservedCluster view = view(CILIUM).withUnserved(Set.of(ObjectKind.CILIUM_NETWORK_POLICY));

    assertThat(new NetworkIsolationPolicy().evaluate(new ReconcileContext(view, Clusters.NOON)))
        .isInstanceOfSatisfying(
            PolicyResult.Wait.class,
            wait -> assertThat(wait.reason().reason()).isEqualTo(Reason.NETWORK_POLICY_MISSING));
  }

  @Test
  void runningClusterDoesNotWaitForTheCrd() {
    TestCluster cluster =
        TestCluster.stable(3).withSpec(spec(CILIUM)).unserved(ObjectKind.CILIUM_NETWORK_POLICY);

    assertThat(
            new NetworkIsolationPolicy()
                .evaluate(new ReconcileContext(cluster.observed(), cluster.now())))
        .isEqualTo(new PolicyResult.InSync());
  }

  @Test
  void keepsForeignPolicy() {
    ObservedCluster made = made(view(KUBERNETES));
    TreeMap<ObjectRef, ObservedObject> objects = new TreeMap<>(made.objects());
    objects.replaceAll(
        (ref, object) ->
            new ObservedObject(
                ref,
                object.uid(),
                object.version(),
                Optional.of(new Uid("another-cluster")),
                false,
                object.body()));
    ObservedCluster others =
        ObservedCluster.of(made.resource(), objects, made.pods(), made.kubernetes().seenUpTo())
            .withNodes(made.aerospike().nodes());

    assertThat(steps(wanting(others, DISABLED))).isEmpty();
  }

  private static ObservedCluster view(String more) {
    return Clusters.bare(Clusters.resource(spec(more)));
  }

  private static ObservedCluster ofVersion(int version, ObservedCluster view) {
    return view.withResource(view.resource().withDefaults(new ClusterDefaults("demo", version)));
  }

  /** Adds the user's NetworkPolicy with this spec. */
  private static ObservedCluster beside(ObservedCluster view, String spec) {
    JsonObject other = Doc.of("{metadata: {name: other}, spec: " + spec + "}");
    return view.withUnwatched(
        UnwatchedResources.NOT_QUERIED.withSelectors(
            ObjectKind.NETWORK_POLICY,
            new Reading.Known<>(
                PodSelector.read(ObjectKind.NETWORK_POLICY, other).stream().toList())));
  }

  private static List<JsonObject> sources(JsonObject policy, String port) {
    return policy
        .objects("spec", "ingress")
        .filter(rule -> ports(rule).contains(port))
        .flatMap(rule -> rule.objects("from"))
        .toList();
  }

  private static JsonObject range(String cidr) {
    return JsonObject.of("ipBlock", JsonObject.of("cidr", cidr));
  }

  private static ObservedCluster wanting(ObservedCluster view, String more) {
    return view.withResource(Clusters.resource(spec(more)));
  }

  private static ClusterSpec spec(String more) {
    return ClusterSpec.read(Clusters.specDocument(3).overlaidBy(Doc.of(more)));
  }

  private static ObservedCluster made(ObservedCluster view) {
    return Clusters.after(view, steps(view));
  }

  private static List<WriteStep> steps(ObservedCluster view) {
    return new NetworkIsolationPolicy().evaluate(new ReconcileContext(view, Clusters.NOON))
            instanceof PolicyResult.Apply act
        ? act.steps()
        : List.of();
  }

  private static JsonObject body(ObservedCluster view) {
    return ((WriteStep.Apply) steps(view).getFirst()).manifest().body();
  }

  private static List<String> ports(JsonObject rule) {
    return rule.list("ports").maps().stream().map(port -> port.text("port").orElse("")).toList();
  }
}
