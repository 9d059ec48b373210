package io.acko.domain.policy.resources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.Statuses;
import io.acko.domain.TestCluster;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.observation.KubernetesNodeHealth;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.status.DynamicConfigRollout;
import io.acko.domain.status.HibernationState;
import io.acko.domain.status.Milestones;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What is restored while the spec cannot be applied. The old spec is the applied one, and the new
 * spec differs from it in the server's configuration.
 */
class RepairPolicyTest {
  private static final ClusterSpec OLD = Clusters.spec(3);
  private static final ClusterSpec NEW = TestCluster.changed(OLD);
  private static final ClusterSpec ONE_RACK =
      with(OLD, "{size: 2, rackConfig: {racks: [{id: 1}]}}");
  private static final ClusterSpec TWO_RACKS =
      with(OLD, "{size: 4, rackConfig: {racks: [{id: 1}, {id: 2}]}}");
  private static final ObjectNames NAMES = new ObjectNames(Clusters.KEY);
  private static final String POD = "demo-0-1";
  private static final Duration LONGEST_START = Duration.ofMinutes(5);

  static Stream<Arguments> statefulSets() {
    return Stream.of(
        restores("nothing is missing", () -> running(OLD)),
        restores("deleted", () -> deleted(running(OLD), 0), "demo-0: 3 pods, old spec"),
        restores("scaled down", () -> scaledDown(running(OLD)), "demo-0: scale to 3"),
        restores("a rollout has failed", () -> failed(rollingOut(NEW))),
        restores(
            "the servers have rejected a value",
            () -> rejected(failed(rollingOut(NEW))),
            "demo-0: 3 pods, old spec"),
        restores("a server runs with the rejected value", () -> rejected(rollingOut(NEW))),
        restores(
            "scaled down after a rejected value",
            () -> scaledDown(rejected(failed(rollingOut(NEW)))),
            "demo-0: 3 pods, old spec"),
        restores(
            "deleted, and the current spec is not accepted",
            () -> deleted(running(OLD), 0).withUnappliedSpec(NEW),
            "demo-0: 3 pods, old spec"),
        restores(
            "deleted during a rollout",
            () -> deleted(rollingOut(NEW), 0),
            "demo-0: 3 pods, new spec"),
        restores(
            "scaled down during a rollout",
            () -> scaledDown(rollingOut(NEW)),
            "demo-0: scale to 3"),
        restores(
            "deleted during a failed rollout",
            () -> deleted(failed(rollingOut(NEW)), 0),
            "demo-0: 3 pods, old spec"),
        restores(
            "scaled down during a failed rollout",
            () -> scaledDown(failed(rollingOut(NEW))),
            "demo-0: 3 pods, old spec"),
        restores(
            "deleted before a scale-up",
            () -> deleted(accept(running(OLD), with(OLD, "{size: 5}")), 0),
            "demo-0: 3 pods, old spec"),
        restores(
            "one of two racks is deleted",
            () -> deleted(running(TWO_RACKS), 2),
            "demo-2: 2 pods, old spec"),
        restores(
            "a rack is deleted before its scale-down",
            () -> deleted(removingRack(), 2),
            "demo-2: 2 pods, old spec"),
        restores(
            "a rack that only the failed spec has is scaled down",
            () -> addedRackScaledDown(),
            "demo-2: scale to 2"),
        restores(
            "the other rack has the 8 nodes that CE allows",
            () -> deleted(running(TWO_RACKS), 2).replicas("demo-1", 8)),
        restores(
            "the PDB would allow an eviction for each restored pod",
            () -> withFixedPdb(scaledDown(running(OLD)))));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("statefulSets")
  void restoresThePodsThatRanBefore(
      String name, Supplier<TestCluster> cluster, List<String> expected) {
    assertThat(describe(RepairPolicy.statefulSets(accepted(cluster.get())))).isEqualTo(expected);
  }

  static Stream<Arguments> dependencies() {
    String configMap = NAMES.configMap(0).name();
    ClusterSpec isolated = with(OLD, "{networkPolicyConfig: {enabled: true}}");
    return Stream.of(
        restores("nothing is missing", () -> running(OLD)),
        restores(
            "the ConfigMap is deleted",
            () -> running(OLD).withoutObject(NAMES.configMap(0)),
            configMap + ": old spec"),
        restores(
            "the Service is deleted",
            () -> running(OLD).withoutObject(NAMES.headlessService()),
            "Service"),
        restores(
            "the network policy is deleted",
            () -> without(running(isolated), ObjectKind.NETWORK_POLICY),
            "NetworkPolicy"),
        restores(
            "the network policy is new in the spec",
            () -> accept(running(OLD), isolated).withoutObject(NAMES.headlessService()),
            "Service"),
        restores("the ConfigMap is only outdated", () -> accept(running(OLD), NEW)),
        restores(
            "the ConfigMap is deleted during a rollout",
            () -> rollingOut(NEW).withoutObject(NAMES.configMap(0)),
            configMap + ": new spec"),
        restores(
            "the ConfigMap is deleted during a failed rollout",
            () -> failed(rollingOut(NEW)).withoutObject(NAMES.configMap(0)),
            configMap + ": old spec"),
        restores("a rollout has failed, and no pod is missing", () -> failed(rollingOut(NEW))),
        restores("pods are missing during a rollout", () -> deleted(rollingOut(NEW), 0)),
        restores(
            "pods are missing during a failed rollout",
            () -> deleted(failed(rollingOut(NEW)), 0),
            configMap + ": old spec"),
        restores(
            "pods of a rack that only the failed spec has are missing",
            () -> addedRackScaledDown()),
        restores(
            "pods of one rack are missing during a failed rollout",
            () -> deleted(failed(rollingOut(TWO_RACKS, TestCluster.changed(TWO_RACKS))), 2),
            NAMES.configMap(2).name() + ": old spec"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("dependencies")
  void restoresWhatThePodsNeed(String name, Supplier<TestCluster> cluster, List<String> expected) {
    assertThat(describe(RepairPolicy.dependencies(accepted(cluster.get())))).isEqualTo(expected);
  }

  /** A node with the old factor could not join the running nodes, which have the new one. */
  @Test
  void aRevertedConfigMapKeepsItsReplicationFactor() {
    TestCluster cluster = scaledDown(failed(rollingOut(TestCluster.withReplicationFactor(NEW, 3))));

    List<WriteStep> steps = steps(RepairPolicy.dependencies(accepted(cluster)));

    assertThat(steps)
        .extracting(RepairPolicyTest::describe)
        .containsExactly(NAMES.configMap(0).name() + ": old spec");
    JsonObject data = ((WriteStep.Apply) steps.getFirst()).manifest().body().map("data");
    assertThat(ReplicationFactors.inFile(data).byNamespace()).containsEntry("test", 3);
  }

  static Stream<Arguments> unrepairable() {
    HibernationState stopped =
        new HibernationState(new TreeMap<>(Map.of("demo-0", 3)), new TreeMap<>(), Clusters.NOON);
    return Stream.of(
        situation("no spec was accepted", () -> TestCluster.stable(OLD)),
        situation("the cluster has never formed", () -> accept(TestCluster.fresh(OLD), OLD)),
        situation(
            "hibernation has started",
            () -> accept(running(OLD), with(OLD, "{lifecycle: {hibernated: true}}"))),
        situation(
            "the cluster resumes from hibernation",
            () -> {
              TestCluster cluster = running(OLD);
              return cluster.operatorState(
                  cluster.operatorState().withHibernation(Optional.of(stopped)));
            }));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("unrepairable")
  void restoresNothingAndDelaysNothingIf(String name, Supplier<TestCluster> situation) {
    TestCluster cluster = deleted(situation.get(), 0).withoutObject(NAMES.configMap(0));

    assertThat(RepairPolicy.statefulSets(accepted(cluster))).isEqualTo(new PolicyResult.InSync());
    assertThat(RepairPolicy.dependencies(accepted(cluster))).isEqualTo(new PolicyResult.InSync());
    assertThat(waits(cluster.withUnappliedSpec(TestCluster.changed(cluster.spec())))).isFalse();
  }

  static Stream<Arguments> specs() {
    ClusterSpec untested = with(NEW, "{lifecycle: {preflight: false}}");
    return Stream.of(
        proceeds("a new spec, nothing is missing", () -> running(OLD).withUnappliedSpec(NEW)),
        waits("a new spec, deleted", () -> deleted(running(OLD), 0).withUnappliedSpec(NEW)),
        proceeds("a new spec, scaled down", () -> scaledDown(running(OLD)).withUnappliedSpec(NEW)),
        proceeds(
            "a new spec, deleted, no room to restore a pod",
            () ->
                deleted(running(TWO_RACKS), 2)
                    .replicas("demo-1", 8)
                    .withUnappliedSpec(TestCluster.changed(TWO_RACKS))),
        waits(
            "a new spec, the repair fails",
            () -> repairFails(deleted(running(OLD), 0)).withUnappliedSpec(NEW)),
        waits(
            "a new spec without preflight, deleted",
            () -> deleted(running(OLD), 0).withUnappliedSpec(untested)),
        proceeds(
            "a new spec without preflight, the repair fails",
            () -> repairFails(deleted(running(OLD), 0)).withUnappliedSpec(untested)),
        proceeds("an accepted spec, deleted", () -> deleted(rollingOut(NEW), 0)),
        waits("an accepted spec without the deleted rack", () -> deleted(removingRack(), 2)),
        proceeds("a failed spec, nothing is missing", () -> failed(rollingOut(NEW))),
        waits("a failed spec, deleted", () -> deleted(failed(rollingOut(NEW)), 0)),
        waits("a failed spec, scaled down", () -> scaledDown(failed(rollingOut(NEW)))),
        proceeds("a failed spec, its new rack is scaled down", () -> addedRackScaledDown()),
        proceeds(
            "a failed spec, a pod starts with that spec",
            () -> failed(rollingOut(NEW)).without(POD)));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("specs")
  void anUntestedOrFailedSpecWaitsForTheRepair(
      String name, Supplier<TestCluster> cluster, boolean expected) {
    assertThat(waits(cluster.get())).isEqualTo(expected);
  }

  static Stream<Arguments> restoredPods() {
    ClusterSpec ordered = with(OLD, "{podSpec: {podManagementPolicy: OrderedReady}}");
    Duration tooLong = LONGEST_START.plusSeconds(1);
    return Stream.of(
        proceeds("all have started", () -> restored(OLD)),
        waits("one is not created yet", () -> restored(OLD).without(POD)),
        waits("one is new", () -> restored(OLD, pod -> starting(pod)).later(LONGEST_START)),
        proceeds(
            "one has not started for too long",
            () -> restored(OLD, pod -> starting(pod)).later(tooLong)),
        proceeds(
            "one has a running server",
            () -> restored(OLD, pod -> pod.server(ServerContainerState.RUNNING))),
        proceeds("one has failed", () -> restored(OLD, pod -> pod.down("Evicted"))),
        waits("one is terminating", () -> restored(OLD, TestCluster.Pod::terminating)),
        proceeds(
            "one is terminating on a lost node",
            () -> restored(OLD, pod -> pod.terminating().server(ServerContainerState.UNKNOWN))),
        proceeds(
            "one was unready when its node was lost, and is terminating",
            () -> onLostNode(ServerContainerState.RUNNING)),
        proceeds(
            "one had not started when its node was lost, and is terminating",
            () -> onLostNode(ServerContainerState.ABSENT)),
        waits(
            "one is missing, and an earlier one is stuck",
            () -> unready(restored(OLD), "demo-0-0").without(POD).later(tooLong)),
        waits(
            "in order: an earlier one is not ready yet",
            () -> unready(restored(ordered), "demo-0-0").without(POD).later(LONGEST_START)),
        proceeds(
            "in order: an earlier one is stuck",
            () -> unready(restored(ordered), "demo-0-0").without(POD).later(tooLong)),
        waits(
            "in order: a later one is stuck",
            () -> unready(restored(ordered), "demo-0-2").without(POD).later(tooLong)),
        proceeds(
            "one is missing, and another of its rack has failed",
            () -> restored(OLD, pod -> pod.down("Evicted")).without("demo-0-2")),
        waits(
            "one is missing, and a pod of another rack has failed",
            () -> {
              TestCluster cluster = restored(TWO_RACKS).without("demo-2-0");
              cluster.pod("demo-1-0").down("Evicted");
              return cluster;
            }));
  }

  /** The failed spec does not wait for a pod that cannot start, because it may fix that pod. */
  @ParameterizedTest(name = "{0}")
  @MethodSource("restoredPods")
  void aFailedSpecWaitsWhileRestoredPodsCanStillStart(
      String name, Supplier<TestCluster> cluster, boolean expected) {
    assertThat(waits(cluster.get())).isEqualTo(expected);
  }

  private static TestCluster onLostNode(ServerContainerState lastReported) {
    return restored(OLD, pod -> pod.on("c").terminating().server(lastReported))
        .withNodeState(KubernetesNodeHealth.State.UNREACHABLE, "c");
  }

  private static Arguments restores(String name, Supplier<TestCluster> cluster, String... steps) {
    return arguments(name, cluster, List.of(steps));
  }

  private static Arguments situation(String name, Supplier<TestCluster> cluster) {
    return arguments(name, cluster);
  }

  private static Arguments waits(String name, Supplier<TestCluster> cluster) {
    return arguments(name, cluster, true);
  }

  private static Arguments proceeds(String name, Supplier<TestCluster> cluster) {
    return arguments(name, cluster, false);
  }

  /** Returns a cluster whose spec is rolled out completely. */
  private static TestCluster running(ClusterSpec spec) {
    TestCluster cluster = TestCluster.stable(spec);
    return cluster.status(Statuses.applied(cluster.status(), spec.document()));
  }

  /** Accepts a spec without writing any object. */
  private static TestCluster accept(TestCluster cluster, ClusterSpec spec) {
    cluster.withUnappliedSpec(spec);
    return cluster.status(
        cluster.status().toBuilder().acceptedSpec(Optional.of(spec.document())).build());
  }

  private static TestCluster rollingOut(ClusterSpec accepted) {
    return rollingOut(OLD, accepted);
  }

  /** Returns a cluster whose objects have the accepted spec already. */
  private static TestCluster rollingOut(ClusterSpec applied, ClusterSpec accepted) {
    TestCluster cluster = accept(TestCluster.stable(accepted), accepted);
    return cluster.status(Statuses.applied(cluster.status(), applied.document()));
  }

  private static TestCluster removingRack() {
    return accept(running(TWO_RACKS), ONE_RACK);
  }

  /** The applied spec lacks rack 2, so that rack cannot return to the applied spec. */
  private static TestCluster addedRackScaledDown() {
    return failed(rollingOut(ONE_RACK, TestCluster.changed(TWO_RACKS)))
        .replicas("demo-2", 1)
        .without("demo-2-1");
  }

  /** Records that the accepted spec does not work. */
  private static TestCluster failed(TestCluster cluster) {
    Optional<Instant> never = Optional.empty();
    Milestones fails =
        new Milestones(
            never,
            never,
            never,
            never,
            Optional.empty(),
            /* hasMonitoringObjects= */ false,
            /* acceptedSpecFails= */ true);
    return cluster.status(cluster.status().toBuilder().milestones(fails).build());
  }

  /**
   * Returns a cluster whose StatefulSets have the applied spec again, after a change has failed.
   */
  private static TestCluster restored(ClusterSpec applied) {
    return failed(accept(running(applied), TestCluster.changed(applied)));
  }

  private static TestCluster restored(ClusterSpec applied, Consumer<TestCluster.Pod> change) {
    TestCluster cluster = restored(applied);
    change.accept(cluster.pod(POD));
    return cluster;
  }

  private static void starting(TestCluster.Pod pod) {
    pod.server(ServerContainerState.ABSENT).createdAt(Clusters.NOON);
  }

  private static TestCluster unready(TestCluster cluster, String pod) {
    cluster.pod(pod).withUnreadySidecar();
    return cluster;
  }

  private static TestCluster deleted(TestCluster cluster, int rack) {
    ObjectRef set = NAMES.statefulSet(rack);
    cluster.podNames().stream().filter(pod -> pod.startsWith(set.name())).forEach(cluster::without);
    return cluster.withoutObject(set);
  }

  private static TestCluster scaledDown(TestCluster cluster) {
    return cluster.replicas("demo-0", 2).without("demo-0-2");
  }

  private static TestCluster without(TestCluster cluster, ObjectKind kind) {
    return cluster.withoutObject(cluster.observed().objects(kind).findFirst().orElseThrow().ref());
  }

  private static TestCluster withFixedPdb(TestCluster cluster) {
    ObservedObject pdb = cluster.observed().object(NAMES.disruptionBudget()).orElseThrow();
    JsonObject body = pdb.body().with("spec", Doc.of("{minAvailable: 2}"));
    return cluster.withObject(
        new ObservedObject(
            pdb.ref(), pdb.uid(), pdb.version(), pdb.owner(), pdb.terminating(), body));
  }

  private static TestCluster repairFails(TestCluster cluster) {
    Problem problem = new Problem(Reason.PROTECTION_DEGRADED, "the StatefulSet is rejected");
    return cluster.status(cluster.status().toBuilder().problems(List.of(problem)).build());
  }

  private static ClusterSpec with(ClusterSpec spec, String fields) {
    return ClusterSpec.read(spec.document().overlaidBy(Doc.of(fields)));
  }

  private static TestCluster rejected(TestCluster cluster) {
    DynamicConfigRollout rollout =
        new DynamicConfigRollout(
            "hash",
            DynamicConfigRollout.Stage.RESTORED,
            0,
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(Map.of(POD, "error")),
            cluster.now());
    return cluster.operatorState(cluster.operatorState().withDynamicConfig(Optional.of(rollout)));
  }

  private static ReconcileContext accepted(TestCluster cluster) {
    return cluster.context().withLastValidSpec();
  }

  private static boolean waits(TestCluster cluster) {
    PolicyResult result = RepairPolicy.awaitRepair(cluster.context());
    if (result instanceof PolicyResult.Wait wait) {
      assertThat(wait.reason().reason()).isEqualTo(Reason.RESTORING_PODS);
      return true;
    }
    assertThat(result).isEqualTo(new PolicyResult.InSync());
    return false;
  }

  private static List<WriteStep> steps(PolicyResult result) {
    if (result instanceof PolicyResult.Apply apply) {
      return apply.steps();
    }
    assertThat(result).isEqualTo(new PolicyResult.InSync());
    return List.of();
  }

  private static List<String> describe(PolicyResult result) {
    return steps(result).stream().map(RepairPolicyTest::describe).toList();
  }

  private static String describe(WriteStep step) {
    String name = step.target().name();
    if (step instanceof WriteStep.Scale scale) {
      return name + ": scale to " + scale.replicas();
    }
    // A ConfigMap has the changed setting, and a StatefulSet has the hash of the configuration.
    String newHash = ServerConfig.of(NEW, Rack.IMPLICIT).hash(NAMES);
    String body = body(step);
    String spec =
        body.contains("proto-fd-max 20000") || body.contains(newHash) ? "new spec" : "old spec";
    return switch (step.target().kind()) {
      case STATEFUL_SET ->
          "%s: %d pods, %s"
              .formatted(
                  name,
                  ((WriteStep.Apply) step)
                      .manifest()
                      .body()
                      .map("spec")
                      .integer("replicas")
                      .orElseThrow(),
                  spec);
      case CONFIG_MAP -> name + ": " + spec;
      default -> step.target().kind().kind();
    };
  }

  private static String body(WriteStep step) {
    return JsonPrinter.print(((WriteStep.Apply) step).manifest().body());
  }
}
