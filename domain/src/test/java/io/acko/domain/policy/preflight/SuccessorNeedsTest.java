package io.acko.domain.policy.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.FullText;
import io.acko.domain.PvcFixtures;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.KubernetesNodeAddresses;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.PodAdmission;
import io.acko.domain.observation.SchedulingFacts;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.SuccessorFacts;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import io.acko.domain.status.RestartReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Judges what the successor of demo-0-1 needs besides its admission. The pods demo-0-0 to demo-0-2
 * run on the Kubernetes nodes a, b and c, each of which has 16Gi.
 */
class SuccessorNeedsTest {
  private static final String POD = "demo-0-1";
  private static final String ONE_PER_NODE = "{podSpec: {multiPodPerHost: false}}";
  private static final String MEMORY =
      "{podSpec: {multiPodPerHost: true, aerospikeContainer: {resources: {requests: {memory: %s}}}}}";
  private static final String EXTERNAL =
      "{podSpec: {multiPodPerHost: false}, podService: {serviceType: %s}, aerospikeNetworkPolicy: {accessType: hostExternal},"
          + " networkPolicyConfig: {allowedClients: [{ipBlock: {cidr: 0.0.0.0/0}}]}}";

  private final List<String> nodes = new ArrayList<>(List.of("a", "b", "c"));
  private final List<String> privateNodes = new ArrayList<>();
  private final TreeMap<String, JsonObject> foreignPods = new TreeMap<>();
  private final TreeMap<String, Reading<SortedSet<String>>> volumeNodes = new TreeMap<>();
  private boolean readsAddresses = true;

  @ParameterizedTest(name = "{0} Pending, {1} spare")
  @CsvSource({
    "0, 0,",
    "1, 0, add 1 Kubernetes node for demo-0-3",
    "2, 0, 'add 2 Kubernetes nodes for demo-0-3, demo-0-4'",
    "2, 1, Kubernetes nodes",
    "2, 2,"
  })
  void pendingSurplusPodsMustLeaveANode(int pending, int spare, String action) {
    TestCluster cluster = withPending(cluster(ONE_PER_NODE), pending);
    nodes.addAll(List.of("d", "e").subList(0, spare));

    if (action == null) {
      assertThat(obstacle(cluster)).isEmpty();
    } else {
      assertThat(FullText.of(obstacle(cluster).orElseThrow().advice())).contains(action);
    }
    assertThat(SuccessorCheck.holdsUpRestart(answered(cluster), cluster.now()))
        .isEqualTo(action != null);
    assertThat(SuccessorCheck.mustMove(answered(cluster), POD)).isEqualTo(pending > 0);
  }

  @ParameterizedTest
  @CsvSource({"10Gi, true", "8Gi, false"})
  void aPendingPodCompetesOnlyIfBothPodsDoNotFit(String request, boolean waits) {
    TestCluster cluster = withPending(cluster(MEMORY.formatted(request)), 1);

    assertThat(obstacle(cluster).isPresent()).isEqualTo(waits);
  }

  @ParameterizedTest(name = "its volume is on {0}")
  @CsvSource({"b, true", "gone, false"})
  void aDesiredPodCompetesIfItCanAccessItsVolumeThere(String volumeNode, boolean waits) {
    TestCluster cluster =
        cluster(
            ClusterSpec.read(Clusters.persistent(3).document().overlaidBy(Doc.of(ONE_PER_NODE))));
    cluster.pod("demo-0-2").on("").server(ServerContainerState.ABSENT);
    nodes.remove("c");
    ObservedObject set = RackTopology.of(cluster.observed()).statefulSets().getFirst().object();
    ObservedObject pvc = PvcFixtures.of(set, "demo-0-2").getFirst();
    cluster.withObject(
        PvcFixtures.withBody(pvc, pvc.body().overlaidBy(Doc.of("{spec: {volumeName: pv}}"))));
    volumeNodes.put("pv", new Reading.Known<>(new TreeSet<>(List.of(volumeNode))));

    assertThat(obstacle(cluster).isPresent()).isEqualTo(waits);
  }

  @Test
  void aPodOfAnotherRackCompetesToo() {
    TestCluster cluster =
        TestCluster.stable(
            spec("{podSpec: {multiPodPerHost: false}, rackConfig: {racks: [{id: 1}, {id: 2}]}}"));
    cluster.pod("demo-1-0").on("a");
    cluster.pod("demo-1-1").on("b");
    cluster.pod("demo-2-0").server(ServerContainerState.ABSENT);
    nodes.remove("c");

    assertThat(obstacle(cluster, "demo-1-1").orElseThrow().message()).contains("demo-2-0");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {containers: [{ports: [{hostPort: 3000}]}]}                        | host ports
          {hostNetwork: true, containers: [{ports: [{containerPort: 3002}]}]} | host ports
          {containers: [{ports: [{containerPort: 3000}]}]}                   |
          {containers: [{ports: [{hostPort: 3000, protocol: UDP}]}]}         |
          {affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {}}]}}} | other pods
          """)
  void anotherPodCanKeepTheSuccessorFromItsNode(String otherPod, String cause) {
    TestCluster cluster = cluster("{podSpec: {hostNetwork: true, multiPodPerHost: false}}");
    nodes.forEach(node -> foreignPods.put(node, Doc.of(otherPod)));

    if (cause == null) {
      assertThat(obstacle(cluster)).isEmpty();
    } else {
      assertThat(obstacle(cluster).orElseThrow().message()).contains(cause);
    }
  }

  @ParameterizedTest(name = "{0}, {1} is not Ready")
  @CsvSource({
    "OrderedReady, demo-0-0, true",
    "OrderedReady, demo-0-1, false",
    "OrderedReady, demo-0-2, false",
    "Parallel, demo-0-0, false"
  })
  void anOrderedStatefulSetWaitsForEarlierPods(String policy, String unready, boolean waits) {
    TestCluster cluster = cluster("{podSpec: {podManagementPolicy: %s}}".formatted(policy));
    cluster.pod(unready).withUnreadySidecar();

    assertThat(obstacle(cluster).filter(one -> one.message().contains(unready)).isPresent())
        .isEqualTo(waits);
  }

  @ParameterizedTest(name = "the Service is {0} seconds old")
  @CsvSource({"59, SUCCESSOR_UNKNOWN", "60, SUCCESSOR_CANNOT_START"})
  void aRestartWaitsForTheAddressOfTheLoadBalancer(int age, Reason reason) {
    TestCluster cluster = withService(cluster(EXTERNAL.formatted("LoadBalancer")), "{}");

    Problem problem = obstacle(cluster.later(Duration.ofSeconds(age))).orElseThrow();

    assertThat(problem.reason()).isEqualTo(reason);
    assertThat(problem.message()).contains("no load balancer address");
    withService(cluster, "{status: {loadBalancer: {ingress: [{ip: 203.0.113.7}]}}}");
    assertThat(obstacle(cluster)).isEmpty();
  }

  /** The successor can run on b and d. The other pods keep it away from a and c. */
  @ParameterizedTest(name = "{0} has no external address")
  @CsvSource({"a, false", "b, true", "d, true"})
  void everyNodeThatSuitsTheSuccessorNeedsAnAddress(String node, boolean waits) {
    TestCluster cluster = cluster(EXTERNAL.formatted("NodePort"));
    withService(cluster, "{spec: {ports: [{name: service, nodePort: 30000}]}}");
    nodes.add("d");
    privateNodes.add(node);

    assertThat(obstacle(cluster).map(one -> one.message().contains(node + " has no ExternalIP")))
        .isEqualTo(waits ? Optional.of(true) : Optional.empty());
  }

  @Test
  void aFailedReadOfTheNodeAddressesRaisesNoAlarm() {
    TestCluster cluster = cluster(EXTERNAL.formatted("NodePort"));
    withService(cluster, "{spec: {ports: [{name: service, nodePort: 30000}]}}");
    readsAddresses = false;

    assertThat(obstacle(cluster.later(Duration.ofHours(1))).map(Problem::reason))
        .contains(Reason.SUCCESSOR_UNKNOWN);
  }

  private static ClusterSpec spec(String fields) {
    return ClusterSpec.read(TestCluster.spec(3).document().overlaidBy(Doc.of(fields)));
  }

  private static TestCluster cluster(String fields) {
    return cluster(spec(fields));
  }

  private static TestCluster cluster(ClusterSpec spec) {
    TestCluster cluster = TestCluster.stable(spec);
    cluster.pod("demo-0-0").on("a");
    cluster.pod("demo-0-1").on("b");
    cluster.pod("demo-0-2").on("c");
    return cluster;
  }

  private static TestCluster withPending(TestCluster cluster, int count) {
    cluster.replicas("demo-0", 3 + count);
    for (int i = 3; i < 3 + count; i++) {
      cluster.addPod("demo-0-" + i, 0, "0").server(ServerContainerState.ABSENT).unreachable();
    }
    return cluster;
  }

  private static TestCluster withService(TestCluster cluster, String body) {
    JsonObject metadata = JsonObject.of("creationTimestamp", cluster.now().toString());
    return cluster.withObject(
        new ObservedObject(
            ObjectNames.podService(POD),
            new Uid("uid-service"),
            new ResourceVersion("7"),
            Optional.of(Clusters.UID),
            /* terminating= */ false,
            Doc.of(body).with("metadata", metadata)));
  }

  private Optional<Problem> obstacle(TestCluster cluster) {
    return obstacle(cluster, POD);
  }

  private Optional<Problem> obstacle(TestCluster cluster, String pod) {
    DisruptionRequest restart =
        DisruptionRequest.restart(List.of(pod), RestartReason.CONFIG_CHANGED);
    return SuccessorCheck.obstacle(answered(cluster, pod), restart, "The restart", cluster.now())
        .map(WaitReason::problem);
  }

  private ObservedCluster answered(TestCluster cluster) {
    return answered(cluster, POD);
  }

  private ObservedCluster answered(TestCluster cluster, String pod) {
    ObservedCluster observed = cluster.observed();
    List<JsonObject> objects = nodes.stream().map(this::node).toList();
    Map<String, List<JsonObject>> pods = new TreeMap<>();
    nodes.forEach(node -> pods.put(node, podsOn(observed, node)));
    UnwatchedResources read =
        new UnwatchedResources(
            new TreeMap<>(),
            new Reading.Known<>(new TreeSet<>(nodes)),
            volumeNodes,
            Map.of(),
            readsAddresses
                ? new Reading.Known<>(objects.stream().map(KubernetesNodeAddresses::read).toList())
                : new Reading.Unknown<>("the request timed out"),
            new TreeMap<>(),
            new TreeMap<>(),
            Optional.of(
                new Reading.Known<>(
                    new SchedulingFacts(objects, Map.of(), pods, Set.of(), List.of()))));
    SortedMap<String, PodAdmission> admitted =
        new TreeMap<>(Map.of(pod, new PodAdmission.Admitted()));
    return observed.withUnwatched(read).withSuccessors(new SuccessorFacts(admitted, read));
  }

  private List<JsonObject> podsOn(ObservedCluster observed, String node) {
    RackTopology topology = RackTopology.of(observed);
    Stream<JsonObject> own =
        observed.pods().stream()
            .filter(pod -> pod.isOnAnyNodeOf(Set.of(node)))
            .map(ObservedPod::name)
            .map(name -> pod(name, SuccessorCheck.podSpec(topology.forPod(name).orElseThrow())));
    Stream<JsonObject> foreign =
        Stream.ofNullable(foreignPods.get(node)).map(spec -> pod("other-" + node, spec));
    return Stream.concat(own, foreign).toList();
  }

  private static JsonObject pod(String name, JsonObject spec) {
    return Doc.of("{metadata: {name: %s, namespace: data}}".formatted(name)).with("spec", spec);
  }

  private JsonObject node(String name) {
    String addresses = privateNodes.contains(name) ? "" : "{type: ExternalIP, address: 192.0.2.1}";
    return Doc.of(
        "{metadata: {name: %s, labels: {kubernetes.io/hostname: %s}}, status: {allocatable: {pods: 110, cpu: 64, memory: 16Gi}, addresses: [%s]}}"
            .formatted(name, name, addresses));
  }
}
