package io.acko.domain.policy.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.SchedulingFacts;
import io.acko.domain.observation.SchedulingQuery;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.UnwatchedResourceQuery;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.Reason;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Three pods of 10Gi run on the Kubernetes nodes a, b and c, of 16Gi each. Node d has another
 * taint.
 */
class SchedulingCheckTest {
  private static final String MEMORY = "aerospikeContainer: {resources: {requests: {memory: %s}}}";
  private static final String BASE =
      "podSpec: {multiPodPerHost: true, tolerations: [{key: db, operator: Exists}], "
          + MEMORY.formatted("10Gi")
          + "}";
  private static final List<String> NODES = List.of("a", "b", "c", "d");
  private static final PodProblem NO_ROOM =
      PodProblem.ofPod("Unschedulable", "Insufficient memory");

  private PreflightFixture test = new PreflightFixture("{" + BASE + "}");
  private final Map<String, Reading<SortedSet<String>>> volumes = new TreeMap<>();
  private final Set<String> pending = new TreeSet<>();
  private String preemptionPolicy = "PreemptLowerPriority";
  private int priorityOfNeighbor;
  private List<JsonObject> quotas = List.of();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nodeSelector: {zone: typo} | matches the node selector {zone=typo}
          affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: zone, operator: In, values: [typo]}]}]}}} | node affinity {zone In [typo]}
          tolerations: [{key: bd, operator: Exists}] | taints
          priorityClassName: typo | PriorityClass typo does not exist
          aerospikeContainer: {resources: {requests: {memory: 8000Gi}}} | request of 8192000Mi memory
          aerospikeContainer: {resources: {requests: {memory: 15Gi}}} | request of 15360Mi memory
          sidecars: [{name: x, image: y, resources: {limits: {example.com/gpu: 1}}}] | 1 example.com/gpu
          topologySpreadConstraints: [{maxSkew: 1, topologyKey: typo, whenUnsatisfiable: DoNotSchedule}] | spread constraint on typo
          affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, labelSelector: {matchLabels: {app.kubernetes.io/instance: demo}}}]}} | anti-affinity on zone
          """)
  void namesTheConstraint(String podSpec, String cause) {
    change(podSpec);
    assertThat(waitMessage()).contains(cause);
  }

  @Test
  void checksThePodsThatReturnAfterAManualScaleDownToZero() {
    change("nodeSelector: {zone: typo}").cluster.replicas("demo-0", 0);

    assertThat(test.preflights()).hasSize(1);
    assertThat(waitMessage()).contains("{zone=typo}");
  }

  @Test
  void rollsWithoutRoomForThePreflightPod() {
    change(MEMORY.formatted("14Gi")).withPod(NO_ROOM).withReadySmallPod();
    assertThat(result()).isInstanceOf(PolicyResult.InSync.class);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          requests.memory | 32Gi | 30Gi | false | need 3072Mi more of requests.memory, and ResourceQuota team has 2048Mi left
          memory          | 32Gi | 30Gi | false | need 3072Mi more of memory
          limits.memory   | 44Gi | 42Gi | true  | need 36864Mi more of limits.memory
          requests.memory | 33Gi | 30Gi | false |
          requests.memory | 42Gi | 41Gi | true  |
          pods            | 2    | 3    | false |
          """)
  void needsQuotaOnlyForWhatThePodsGain(
      String entry, String hard, String used, boolean hasPreflightPod, String cause) {
    quotas =
        List.of(
            Doc.of(
                "{metadata: {name: team}, status: {hard: {%s: \"%s\"}, used: {%s: \"%s\"}}}"
                    .formatted(entry, hard, entry, used)),
            Doc.of("{spec: {scopes: [Terminating]}, status: {hard: {memory: 1Gi}}}"));
    change("aerospikeContainer: {resources: {requests: {memory: 11Gi}, limits: {memory: 12Gi}}}");
    if (hasPreflightPod) {
      test.withPod(true);
    }

    if (cause == null) {
      assertThat(result().toString()).doesNotContain("ResourceQuota");
    } else {
      assertThat(waitMessage()).contains(cause);
    }
  }

  @Test
  void countsNoPodThatTheSchedulerWouldPreempt() {
    priorityOfNeighbor = -10;
    change(MEMORY.formatted("15Gi")).withPod(NO_ROOM).withReadySmallPod();
    assertThat(result()).isInstanceOf(PolicyResult.InSync.class);
  }

  @Test
  void countsPodsOfLowerPriorityIfThePodNeverPreempts() {
    priorityOfNeighbor = -10;
    preemptionPolicy = "Never";
    change(MEMORY.formatted("15Gi")).withPod(NO_ROOM);

    assertThat(waitMessage()).contains("has room for");
  }

  @Test
  void movesPodsOnlyToNodesThatTheirVolumesReach() {
    change("nodeSelector: {zone: east}, tolerations: [{operator: Exists}]").withPod(true);
    assertThat(result()).isInstanceOf(PolicyResult.InSync.class);

    JsonObject pvc =
        Doc.of(
            "{metadata: {labels: {%s: \"%s\", %s: \"0\", %s: data}}, spec: {volumeName: pv}}"
                .formatted(
                    ObjectNames.CLUSTER_UID_LABEL,
                    test.observed().resource().uid().text(),
                    ObjectNames.RACK_LABEL,
                    ObjectNames.VOLUME_LABEL));
    test.cluster.withObject(
        new ObservedObject(
            ObjectNames.pvc("data", "demo-0-1"),
            new Uid("pvc"),
            ResourceVersion.ZERO,
            Optional.empty(),
            false,
            pvc));
    volumes.put("pv", new Reading.Known<>(new TreeSet<>(List.of("b"))));
    assertThat(waitMessage())
        .contains("node selector {zone=east} and can access PVC data-demo-0-1");
  }

  @Test
  void believesTheSchedulerIfAPodMustMove() {
    change("nodeSelector: {zone: east}, tolerations: [{operator: Exists}]").withPod(NO_ROOM);
    assertThat(waitMessage()).contains("Insufficient memory");
  }

  @Test
  void findsAMistakeInOneRackAndGivesItItsOwnPreflightPod() {
    test = new PreflightFixture("{" + BASE + ", rackConfig: {racks: [{id: 1}, {id: 2}]}}");
    test.change(
        "{image: \"aerospike:ce-8.1.2.0\", rackConfig: {racks: [{id: 1}, {id: 2, zone: typo}]}}");
    assertThat(waitMessage()).contains("typo", "demo-2-0");
    assertThat(test.preflights()).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void keepsWaitingWhenPodsBreak(int broken) {
    change("nodeSelector: {zone: typo}");
    test.cluster.podNames().stream()
        .limit(broken)
        .forEach(pod -> test.cluster.pod(pod).down("OOMKilled"));

    assertThat(waitMessage()).contains("{zone=typo}", "demo-0-0");
    assertThat(result(_ -> new Reading.Unknown<>("timeout"))).isInstanceOf(PolicyResult.Wait.class);
  }

  @Test
  void aChangeThatSuitsOnlyTheBrokenPodWaits() {
    change(MEMORY.formatted("15Gi")).withPod(NO_ROOM).withReadySmallPod();
    test.cluster.pod("demo-0-2").down("OOMKilled");

    assertThat(
            result(
                facts -> {
                  facts.pods().remove("c");
                  return new Reading.Known<>(facts);
                }))
        .asString()
        .contains("CHANGE_UNSCHEDULABLE", "demo-0-0");
  }

  @Test
  void aCureThatFitsPassesInAnOutageUnlessItIsMixedWithAMistake() {
    test.cluster.podNames().forEach(pod -> test.cluster.pod(pod).down("OOMKilled"));

    change(MEMORY.formatted("14Gi")).withPod(true);
    assertThat(result()).isInstanceOf(PolicyResult.InSync.class);

    change(MEMORY.formatted("14Gi") + ", nodeSelector: {zone: typo}");
    assertThat(waitMessage()).contains("{zone=typo}");
  }

  @Test
  void aBrokenPodOfOneRackLetsNoMistakeInAnotherRackThrough() {
    test = new PreflightFixture("{" + BASE + ", rackConfig: {racks: [{id: 1}, {id: 2}]}}");
    test.change(
        "{podSpec: {%s}, rackConfig: {racks: [{id: 1}, {id: 2, zone: typo}]}}"
            .formatted(MEMORY.formatted("11Gi")));
    test.cluster.pod("demo-1-0").down("OOMKilled");
    assertThat(waitMessage()).contains("typo", "demo-2-0");

    makePending("demo-2-0");
    assertThat(waitMessage()).contains("typo", "demo-2-0");
  }

  @Test
  void aPodThatHasNoNodeAnywayBlocksNoCureOfTheOthers() {
    change(MEMORY.formatted("14Gi")).withPod(NO_ROOM).withReadySmallPod();
    makePending("demo-0-2");

    assertThat(result()).isInstanceOf(PolicyResult.InSync.class);
  }

  @Test
  void aPendingPodKeepsTheOnlyNodeThatCouldRunIt() {
    change(MEMORY.formatted("14Gi")).withPod(NO_ROOM).withReadySmallPod();
    makePending("demo-0-2");

    // The node c has room for 10Gi, but not for 14Gi.
    assertThat(
            result(
                facts -> {
                  facts.pods().put("c", List.of(pod("other", "4Gi", 0)));
                  return new Reading.Known<>(facts);
                }))
        .asString()
        .contains("CHANGE_UNSCHEDULABLE", "demo-0-2");
  }

  @Test
  void pendingPodsGetOnlyASelectorThatANodeMatches() {
    test.cluster.podNames().forEach(this::makePending);

    change("nodeSelector: {zone: typo}");
    assertThat(waitMessage()).contains("{zone=typo}");

    change("nodeSelector: {zone: east}, tolerations: [{operator: Exists}]").withPod(true);
    assertThat(result()).isInstanceOf(PolicyResult.InSync.class);
  }

  @Test
  void aBrokenOrMissingPodFreesNoQuota() {
    String quota = "{metadata: {name: team}, status: {hard: {memory: 32Gi}, used: {memory: %s}}}";
    change(MEMORY.formatted("11Gi"));

    test.cluster.pod("demo-0-2").down("OOMKilled");
    quotas = List.of(Doc.of(quota.formatted("30Gi")));
    assertThat(waitMessage()).contains("ResourceQuota team");

    test.cluster.without("demo-0-2");
    quotas = List.of(Doc.of(quota.formatted("20Gi")));
    assertThat(waitMessage()).contains("ResourceQuota team");
  }

  private void makePending(String pod) {
    pending.add(pod);
    test.cluster.pod(pod).failing(NO_ROOM).server(ServerContainerState.ABSENT);
  }

  @Test
  void waitsIfTheNodesCannotBeRead() {
    change(MEMORY.formatted("11Gi")).withPod(true);
    assertThat(result(_ -> new Reading.Unknown<>("timeout"))).isInstanceOf(PolicyResult.Wait.class);
  }

  @Test
  void readsNothingForAChangeThatKeepsTheConstraints() {
    test.change(PreflightFixture.NEW_IMAGE);
    assertThat(SchedulingCheck.addTo(UnwatchedResourceQuery.NOTHING, test.observed()).isEmpty())
        .isTrue();
  }

  private PreflightFixture change(String podSpec) {
    return test.change("{podSpec: {" + podSpec + "}}");
  }

  private String waitMessage() {
    WaitReason wait = ((PolicyResult.Wait) result()).reason();
    assertThat(wait.reason()).isEqualTo(Reason.CHANGE_UNSCHEDULABLE);
    return wait.message();
  }

  private PolicyResult result() {
    return result(Reading.Known::new);
  }

  private PolicyResult result(Function<SchedulingFacts, Reading<SchedulingFacts>> reading) {
    Map<String, List<JsonObject>> pods = new TreeMap<>();
    JsonObject neighbor = pod("other", "2Gi", priorityOfNeighbor);
    pods.put("d", List.of(neighbor));
    List<String> members = test.cluster.podNames();
    for (int i = 0; i < members.size(); i++) {
      test.cluster.pod(members.get(i)).on(pending.contains(members.get(i)) ? "" : NODES.get(i));
      pods.put(
          NODES.get(i),
          List.of(
              pod(pending.contains(members.get(i)) ? "stranger" : members.get(i), "10Gi", 0),
              neighbor));
    }
    SchedulingQuery query =
        SchedulingCheck.addTo(UnwatchedResourceQuery.NOTHING, test.observed())
            .scheduling()
            .orElseThrow();
    Map<JsonObject, Set<String>> matching = new LinkedHashMap<>();
    query
        .selectors()
        .forEach(
            selector ->
                matching.put(
                    selector, selector.toString().contains("east") ? Set.of("d") : Set.of()));
    SchedulingFacts facts =
        new SchedulingFacts(
            NODES.stream().map(SchedulingCheckTest::node).toList(),
            matching,
            pods,
            Set.of("typo"),
            quotas);
    UnwatchedResources read =
        new UnwatchedResources(
            new TreeMap<>(),
            new Reading.Known<>(new TreeSet<>(NODES)),
            new TreeMap<>(volumes),
            Map.of(),
            new Reading.Unknown<>("not queried"),
            new TreeMap<>(),
            new TreeMap<>(),
            Optional.of(reading.apply(facts)));
    return new PreflightResultPolicy()
        .evaluate(new ReconcileContext(test.observed().withUnwatched(read), test.cluster.now()));
  }

  private JsonObject pod(String name, String memory, int priority) {
    return Doc.of(
        "{metadata: {name: %s, namespace: %s}, spec: {priority: %d, preemptionPolicy: %s, containers: [{resources: {requests: {memory: %s}}}]}}"
            .formatted(
                name,
                test.observed().resource().key().namespace(),
                priority,
                preemptionPolicy,
                memory));
  }

  private static JsonObject node(String name) {
    boolean spare = name.equals("d");
    return Doc.of(
        "{metadata: {name: %s, labels: {zone: %s}}, spec: {taints: [{key: %s, effect: NoSchedule}]}, status: {allocatable: {pods: 110, cpu: 4, memory: 16Gi}}}"
            .formatted(name, spare ? "east" : "west", spare ? "other" : "db"));
  }
}
