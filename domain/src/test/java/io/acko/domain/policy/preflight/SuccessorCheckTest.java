package io.acko.domain.policy.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.FullText;
import io.acko.domain.PvcFixtures;
import io.acko.domain.TestCluster;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.PodAdmission;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.SuccessorFacts;
import io.acko.domain.observation.SuccessorQuery;
import io.acko.domain.observation.UnwatchedResourceQuery;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.plan.PdbClosing;
import io.acko.domain.plan.PlannedStep;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.ReconcilePlan;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.plan.WriteRetries;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.Journal;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import io.acko.domain.status.RestartReason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Judges the successor of demo-0-0, which runs on the Kubernetes node a and has a PVC. */
class SuccessorCheckTest {
  private static final String POD = "demo-0-0";
  private static final String OTHER_POD = "demo-0-1";
  private static final String VOLUME = "pv-0";
  private static final DisruptionRequest RESTART =
      DisruptionRequest.restart(List.of(POD), RestartReason.CONFIG_CHANGED);

  /** The result of the dry run of the successor. */
  enum DryRun {
    ADMITTED(new PodAdmission.Admitted()),
    UNANSWERED(new PodAdmission.Unknown("timed out")),
    DENIED(refused(FailureReason.WEBHOOK_DENIED, "no owner label")),
    /** The quota has room for the successor once the running pod is gone. */
    QUOTA_FULL(refused(FailureReason.QUOTA_EXCEEDED, quota(3))),
    QUOTA_OVERDRAWN(refused(FailureReason.QUOTA_EXCEEDED, quota(4))),
    /** A webhook can choose any message, also that of a quota. */
    DENIED_LIKE_A_QUOTA(refused(FailureReason.WEBHOOK_DENIED, quota(3)));

    private final PodAdmission admission;

    DryRun(PodAdmission admission) {
      this.admission = admission;
    }

    private static PodAdmission refused(FailureReason reason, String message) {
      return new PodAdmission.Refused(new Failure.Rejected(reason, message));
    }

    private static String quota(int used) {
      return "exceeded quota: team, requested: pods=1, used: pods=%d, limited: pods=3"
          .formatted(used);
    }
  }

  /** The state of the Kubernetes nodes a and b. */
  enum Hosts {
    NOT_READ,
    BOTH_FIT,
    OWN_TAINTED,
    OTHER_TAINTED,
    BOTH_TAINTED,
    /** Only the node a can access the pod's volume. */
    LOCAL_VOLUME
  }

  private final TestCluster cluster = TestCluster.stable(Clusters.persistent(3));

  @BeforeEach
  void placeThePod() {
    ObservedCluster observed = cluster.observed();
    ObservedObject set = observed.object(observed.names().statefulSet(0)).orElseThrow();
    ObservedObject pvc = PvcFixtures.of(set, POD).getFirst();
    JsonObject bound = pvc.body().overlaidBy(Doc.of("{spec: {volumeName: %s}}".formatted(VOLUME)));
    cluster.withObject(PvcFixtures.withBody(pvc, bound)).pod(POD).on("a");
    cluster.pod(OTHER_POD).on("c");
    cluster.pod("demo-0-2").on("d");
  }

  @ParameterizedTest(name = "{0}, {1}")
  @CsvSource({
    "ADMITTED, BOTH_FIT",
    "ADMITTED, OWN_TAINTED",
    "ADMITTED, LOCAL_VOLUME",
    "QUOTA_FULL, BOTH_FIT"
  })
  void aRestartProceedsIfTheSuccessorCanStart(DryRun dryRun, Hosts hosts) {
    assertThat(obstacle(answered(dryRun, hosts), RESTART)).isEmpty();
  }

  @ParameterizedTest(name = "{0}, {1}: {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          UNANSWERED          | BOTH_FIT     | SUCCESSOR_UNKNOWN      | timed out
          ADMITTED            | NOT_READ     | SUCCESSOR_UNKNOWN      | not read
          QUOTA_FULL          | NOT_READ     | SUCCESSOR_UNKNOWN      | not read
          DENIED              | BOTH_FIT     | SUCCESSOR_CANNOT_START | no owner label
          DENIED              | NOT_READ     | SUCCESSOR_CANNOT_START | no owner label
          DENIED_LIKE_A_QUOTA | BOTH_FIT     | SUCCESSOR_CANNOT_START | exceeded quota
          QUOTA_OVERDRAWN     | BOTH_FIT     | SUCCESSOR_CANNOT_START | exceeded quota
          ADMITTED            | BOTH_TAINTED | SUCCESSOR_CANNOT_START | taints
          QUOTA_FULL          | BOTH_TAINTED | SUCCESSOR_CANNOT_START | taints
          """)
  void aRestartWaitsIfTheSuccessorMightNotStart(
      DryRun dryRun, Hosts hosts, Reason reason, String cause) {
    WaitReason wait = obstacle(answered(dryRun, hosts), RESTART).orElseThrow();

    assertThat(wait.reason()).isEqualTo(reason);
    assertThat(wait.message()).contains("The restart", POD, cause);
    assertThat(wait.recheck()).as("no watch event ends the wait").isPresent();
  }

  @ParameterizedTest(name = "{0}, {1}")
  @CsvSource({
    "DENIED, BOTH_FIT, webhook",
    "QUOTA_OVERDRAWN, BOTH_FIT, ResourceQuota",
    "ADMITTED, BOTH_TAINTED, Kubernetes node"
  })
  void theAdviceNamesTheCureAndThenTheOverride(DryRun dryRun, Hosts hosts, String cure) {
    assertThat(
            FullText.of(
                obstacle(answered(dryRun, hosts), RESTART).orElseThrow().problem().advice()))
        .containsSubsequence(cure, "spec.lifecycle.preflight");
  }

  @Test
  void aBatchWaitsForAPodWithoutADryRun() {
    DisruptionRequest batch =
        DisruptionRequest.restart(List.of(POD, OTHER_POD), RestartReason.CONFIG_CHANGED);

    Problem problem =
        obstacle(answered(DryRun.ADMITTED, Hosts.BOTH_FIT), batch).orElseThrow().problem();

    assertThat(problem.reason()).isEqualTo(Reason.SUCCESSOR_UNKNOWN);
    assertThat(problem.subject()).isEqualTo(OTHER_POD);
  }

  /** Otherwise no restart would be planned, and so the query would never run. */
  @Test
  void nothingWaitsBeforeTheQueryHasRun() {
    assertThat(obstacle(cluster.observed(), RESTART)).isEmpty();
    assertThat(SuccessorCheck.mustMove(cluster.observed(), POD)).isFalse();
  }

  static Stream<DisruptionRequest> otherDisruptions() {
    return Stream.of(
        DisruptionRequest.repair(POD, RestartReason.CONFIG_CHANGED),
        DisruptionRequest.scaleDown("demo-0", 1, POD),
        DisruptionRequest.hibernate(List.of(POD)));
  }

  @ParameterizedTest
  @MethodSource("otherDisruptions")
  void otherDisruptionsOfAServingPodAreNotChecked(DisruptionRequest request) {
    assertThat(query(cluster.observed(), recorded(request, "5EED"))).isEmpty();
    assertThat(obstacle(answered(DryRun.DENIED, Hosts.BOTH_TAINTED), request)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"ENDED, true", "RUNNING, true", "ABSENT, false"})
  void aRepairIsCheckedIfThePodMayRecover(ServerContainerState server, boolean isChecked) {
    DisruptionRequest repair = DisruptionRequest.repair(POD, RestartReason.CONFIG_CHANGED);
    cluster.pod(POD).server(server);

    assertThat(query(cluster.observed(), recorded(repair, "")).isPresent()).isEqualTo(isChecked);
    assertThat(obstacle(answered(DryRun.ADMITTED, Hosts.BOTH_TAINTED), repair).isPresent())
        .isEqualTo(isChecked);
    assertThat(obstacle(answered(DryRun.ADMITTED, Hosts.NOT_READ), repair).isPresent())
        .isEqualTo(isChecked);
    assertThat(obstacle(answered(DryRun.DENIED, Hosts.BOTH_FIT), repair).isPresent())
        .isEqualTo(isChecked);
    assertThat(obstacle(answered(DryRun.QUOTA_FULL, Hosts.LOCAL_VOLUME), repair)).isEmpty();
  }

  @Test
  void aPodWhoseRevisionHasNeverServedIsRepairedUnchecked() {
    cluster.withSpec(TestCluster.changed(cluster.spec()));
    cluster.addPod(POD, 0, TestCluster.KEY).on("a").down("CrashLoopBackOff");

    assertThat(
            obstacle(
                answered(DryRun.DENIED, Hosts.BOTH_TAINTED),
                DisruptionRequest.repair(POD, RestartReason.CONFIG_CHANGED)))
        .isEmpty();
  }

  @Test
  void theUserCanSwitchTheCheckOff() {
    edit("{lifecycle: {preflight: false}}");

    assertThat(query(cluster.observed(), recorded(RESTART, "5EED"))).isEmpty();
    assertThat(obstacle(answered(DryRun.DENIED, Hosts.BOTH_TAINTED), RESTART)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"BOTH_FIT, false", "OTHER_TAINTED, false", "OWN_TAINTED, true", "NOT_READ, false"})
  void aPodMustMoveIfItsOwnNodeIsKnownNotToFit(Hosts hosts, boolean mustMove) {
    assertThat(SuccessorCheck.mustMove(answered(DryRun.ADMITTED, hosts), POD)).isEqualTo(mustMove);
  }

  /** The keys are the cluster keys of the recorded restart; none means that there is no restart. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nothing restarts              |      |      | false | false
          the restart is being recorded |      | 5EED | false | true
          the recorded restart waits    | 5EED | 5EED | false | false
          the restart is recorded again | 5EED | BEEF | false | true
          the pod is being deleted      | 5EED | 5EED | true  | true
          the restart is cancelled      | 5EED |      | false | false
          """)
  void queriesBeforeTheRestartIsRecordedAndBeforeThePodIsDeleted(
      String name, String storedKey, String nextKey, boolean deletes, boolean queries) {
    PersistedOperatorState none = cluster.operatorState();
    PersistedOperatorState next = nextKey == null ? none : recorded(RESTART, nextKey);
    ObservedCluster observed =
        cluster.operatorState(storedKey == null ? none : recorded(RESTART, storedKey)).observed();
    WriteStep deletion =
        new WriteStep.RestartPod(
            POD,
            WritePrecondition.of(observed.pod(POD).orElseThrow()),
            "changed",
            WriteStep.RemovalMethod.DELETE);

    Optional<SuccessorQuery> query =
        deletes ? query(observed, next, deletion) : query(observed, next);

    assertThat(query.isPresent()).isEqualTo(queries);
  }

  @Test
  void theQueryHasTheSuccessorAndWhatDecidesItsPlacement() {
    SuccessorQuery query = query(cluster.observed(), recorded(RESTART, "5EED")).orElseThrow();

    assertThat(query.successors()).containsOnlyKeys(POD);
    assertThat(query.successors().get(POD).map("metadata").texts())
        .containsEntry("name", POD)
        .containsEntry("namespace", "data");
    assertThat(query.placement().volumes()).containsExactly(VOLUME);
    assertThat(query.placement().scheduling().orElseThrow().currentNodes())
        .containsExactly("a", "c", "d");
  }

  @Test
  void aMissingPodCouldTakeTheQuotaThatTheRunningPodFrees() {
    cluster.replicas("demo-0", 4);

    assertThat(
            obstacle(answered(DryRun.QUOTA_FULL, Hosts.BOTH_FIT), RESTART).orElseThrow().message())
        .contains("exceeded quota");
  }

  @Test
  void theQueryAlsoHasTheVolumesOfPendingPods() {
    cluster.pod(POD).on("");
    DisruptionRequest other =
        DisruptionRequest.restart(List.of(OTHER_POD), RestartReason.CONFIG_CHANGED);

    SuccessorQuery query = query(cluster.observed(), recorded(other, "5EED")).orElseThrow();

    assertThat(query.placement().volumes()).containsExactly(VOLUME);
  }

  @Test
  void anAnsweredQueryIsNotRepeated() {
    assertThat(query(answered(DryRun.ADMITTED, Hosts.BOTH_FIT), recorded(RESTART, "5EED")))
        .isEmpty();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          its node is blocked     | {k8sNodeBlockList: [a]}               | false | 3 | true
          another node is blocked | {k8sNodeBlockList: [b]}               | false | 3 | false
          the cluster is paused   | {k8sNodeBlockList: [a], paused: true} | false | 3 | false
          the cluster is deleted  | {k8sNodeBlockList: [a]}               | true  | 3 | false
          the pod is scaled down  | {k8sNodeBlockList: [a]}               | false | 0 | false
          """)
  void readsThePlacementOfAPodThatMustLeaveItsNode(
      String name, String fields, boolean deleting, int replicas, boolean reads) {
    edit(fields).replicas("demo-0", replicas);
    if (deleting) {
      cluster.deleting();
    }
    UnwatchedResourceQuery earlier =
        UnwatchedResourceQuery.NOTHING.withSelectorsOf(ObjectKind.SERVICE);

    UnwatchedResourceQuery query = SuccessorCheck.addTo(earlier, cluster.observed());

    assertThat(query.scheduling().isPresent()).isEqualTo(reads);
    assertThat(query.selectorsOf()).containsExactly(ObjectKind.SERVICE);
  }

  /** The last column is part of the obstacle, and is empty if the pod can move. */
  @ParameterizedTest(name = "{0}, preflight {1}, server {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          BOTH_FIT      | true  | READY   |
          NOT_READ      | true  | READY   | unknown
          NOT_READ      | false | ENDED   | unknown
          OTHER_TAINTED | true  | READY   | taints
          OTHER_TAINTED | true  | UNKNOWN | taints
          OTHER_TAINTED | true  | ENDED   |
          OTHER_TAINTED | false | READY   |
          LOCAL_VOLUME  | true  | READY   | delete the PVC
          LOCAL_VOLUME  | false | ENDED   | delete the PVC
          """)
  void aPodLeavesABlockedNodeOnlyIfItCanRunElsewhere(
      Hosts hosts, boolean preflight, ServerContainerState server, String expected) {
    edit("{k8sNodeBlockList: [a], lifecycle: {preflight: %s}}".formatted(preflight));
    cluster.pod(POD).server(server);
    ObservedCluster observed = cluster.observed().withUnwatched(read(hosts));

    Optional<String> obstacle =
        SuccessorCheck.moveObstacle(observed, observed.pod(POD).orElseThrow()).map(FullText::of);

    if (expected == null) {
      assertThat(obstacle).isEmpty();
    } else {
      assertThat(obstacle.orElseThrow()).contains(expected);
    }
  }

  private TestCluster edit(String fields) {
    return cluster.withUnappliedSpec(
        ClusterSpec.read(cluster.spec().document().overlaidBy(Doc.of(fields))));
  }

  private UnwatchedResources read(Hosts hosts) {
    if (hosts == Hosts.NOT_READ) {
      return UnwatchedResources.NOT_QUERIED;
    }
    Set<String> both = Set.of("a", "b");
    Set<String> tainted =
        switch (hosts) {
          case OWN_TAINTED -> Set.of("a");
          case OTHER_TAINTED -> Set.of("b");
          case BOTH_TAINTED -> both;
          default -> Set.of();
        };
    Set<String> reach = hosts == Hosts.LOCAL_VOLUME ? Set.of("a") : both;
    return cluster
        .copy()
        .withKubernetesNodes(both, tainted, Map.of(VOLUME, reach))
        .observed()
        .unwatched();
  }

  private ObservedCluster answered(DryRun dryRun, Hosts hosts) {
    return cluster
        .observed()
        .withSuccessors(
            new SuccessorFacts(new TreeMap<>(Map.of(POD, dryRun.admission)), read(hosts)));
  }

  private PersistedOperatorState recorded(DisruptionRequest request, String clusterKey) {
    Disruption entry =
        new Disruption(
            request.type(),
            new TreeMap<>(Map.of(POD, new Uid("uid-" + POD))),
            /* wasReady= */ true,
            clusterKey,
            cluster.now());
    return cluster.operatorState().withJournal(_ -> new Journal(List.of(entry)));
  }

  private Optional<WaitReason> obstacle(ObservedCluster observed, DisruptionRequest request) {
    return SuccessorCheck.obstacle(observed, request, "The restart", cluster.now());
  }

  private Optional<SuccessorQuery> query(
      ObservedCluster observed, PersistedOperatorState next, WriteStep... steps) {
    List<PlannedStep> planned =
        Stream.of(steps)
            .map(step -> new PlannedStep(step, PlannedStep.Role.REQUIRED, List.of()))
            .toList();
    return SuccessorCheck.query(
        new ReconcileDecision(
            observed,
            new ReconcileMode.Active(List.of()),
            /* specAccepted= */ true,
            new ReconcilePlan(planned, List.of(), List.of()),
            WriteRetries.NONE,
            CircuitBreaker.NEW,
            /* events= */ List.of(),
            next,
            next,
            /* warnings= */ List.of(),
            cluster.now(),
            new PdbClosing.Unknown()));
  }
}
