package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.engine.decision.ChoiceScript;
import io.acko.adapters.simulation.kubernetes.EvictionApi;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.NodeCapacity;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.Restriction;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.adapters.simulation.operator.InjectedBug;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.observation.PodAdmission;
import io.acko.domain.observation.SuccessorFacts;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No running pod is restarted unless its successor can start. */
@SimulationTest
class SuccessorTest {
  private static final Duration WHILE = Duration.ofMinutes(3);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(3);
  private final SimulatedKubernetes kubernetes = cluster.env().kubernetes();
  private List<String> original = List.of();

  @BeforeEach
  void createCluster() {
    cluster.spec().size(2);
    cluster.start().writeRecords(20);
    original = cluster.podUids();
  }

  @ParameterizedTest
  @CsvSource({
    "QUOTA_REQUIRES_LIMITS, must specify limits.memory",
    "QUOTA_EXCEEDED, exceeded quota",
    "WEBHOOK_DOWN, failed calling webhook"
  })
  @Tag("full")
  void waitsWhileTheApiServerWouldRefuseTheSuccessor(Restriction.Type type, String quote) {
    Restriction restriction = new Restriction(type, Kinds.POD, /* quota= */ 1);
    kubernetes.store().impose(restriction);

    requireWait(quote);

    kubernetes.store().lift(restriction);
    requireRestart();
  }

  @Test
  void doesNotAdviseSkippingThePreflightUnderALoweredQuota() {
    kubernetes.store().impose(new Restriction(Restriction.Type.QUOTA_EXCEEDED, Kinds.POD, 1));

    cluster.edit(spec -> spec.image("aerospike:ce-8.1.2.0")).advance(WHILE);

    assertThat(cluster.status().problem(Reason.PREFLIGHT_HAS_NO_ROOM).orElseThrow().action())
        .startsWith("raise the ResourceQuota, which is below");
  }

  @Test
  void goesOnUnderAQuotaThatIsExactlyUsedUp() {
    kubernetes.store().impose(new Restriction(Restriction.Type.QUOTA_EXCEEDED, Kinds.POD, 2));

    requestRestart();

    requireRestart();
    assertThat(cluster.timeline()).noneMatch(line -> line.contains("would refuse"));
  }

  @Test
  void waitsWhileEveryKubernetesNodeIsCordoned() {
    kubernetes.nodes().forEach(node -> kubernetes.cordon(node, true));

    requireWait("no Kubernetes node is ready and not cordoned");

    kubernetes.cordon(kubernetes.nodes().getLast(), false);
    requireRestart();
  }

  @Test
  void waitsWhileEveryKubernetesNodeHasANewTaint() {
    kubernetes.nodes().forEach(node -> kubernetes.setCapacity(node, NodeCapacity.tainted("gpu")));

    requireWait("taints");
  }

  @Test
  void aRestartThatWaitsDoesNotBlockADrain() {
    kubernetes.nodes().forEach(node -> kubernetes.cordon(node, true));
    requireWait("cordoned");
    ObjectKey pod = new ObjectKey(Kinds.POD, SimulationEnvironment.CLUSTER.namespace(), "demo-0-1");

    assertThat(
            new EvictionApi(kubernetes.store()).evict(StoreWriter.DRAIN, pod, WriteCondition.ANY))
        .isNotInstanceOf(WriteResponse.Rejected.class);
  }

  /** A pod keeps running on a node whose allocatable resources have shrunk, but cannot return. */
  @Test
  void waitsWhileEveryKubernetesNodeIsOvercommitted() {
    kubernetes.nodes().forEach(node -> kubernetes.setCapacity(node, NodeCapacity.FULL));

    requireWait("has room for another pod");
  }

  @Test
  @Tag("full")
  void podsThatMustMoveDoNotRestartInOneBatch() {
    cluster.edit(spec -> spec.size(4).replicationFactor(3).batches(true)).awaitReady();
    List<String> before = cluster.podUids();
    kubernetes.setNodes(
        Stream.concat(kubernetes.nodes().stream(), Stream.of("spare-1", "spare-2")).toList());
    kubernetes.nodes().forEach(node -> kubernetes.cordon(node, !node.startsWith("spare")));
    kubernetes.setCapacity("spare-1", NodeCapacity.ONE_POD);
    kubernetes.setCapacity("spare-2", NodeCapacity.ONE_POD);

    cluster.edit(spec -> spec.protoFdMax(20_000)).advance(Duration.ofMinutes(15));

    assertThat(cluster.pods()).hasSize(4).allMatch(pod -> pod.ready());
    assertThat(cluster.podUids()).filteredOn(before::contains).hasSize(2);
  }

  @Test
  void theUserCanOverrideTheCheck() {
    kubernetes.nodes().forEach(node -> kubernetes.cordon(node, true));
    requireWait("cordoned");

    cluster.edit(spec -> spec.preflight(false)).advance(WHILE);

    assertThat(cluster.podUids())
        .containsOnlyOnce(original.getFirst())
        .doesNotContain(original.getLast());
  }

  @Test
  void oracleDetectsARefusalThatIsIgnored() {
    Scenario scenario =
        Scenario.of(Scenario.Profile.POLICIES, 1)
            .withChoices(
                ChoiceScript.NONE
                    .setting("policy", "restriction", "QUOTA_REQUIRES_LIMITS")
                    .setting("policy", "change", "RESTART")
                    .setting("policy", "no preflight", "false")
                    .setting("policy", "begins during the change", "false")
                    .setting("policy", "lasts", "PT2M"));

    assertThat(Simulation.run(scenario.with(new EveryPodAdmitted())).violations())
        .anyMatch(violation -> violation.oracle().equals("SuccessorOracle"));
  }

  private void requestRestart() {
    cluster.edit(spec -> spec.operation("PodRestart", "all")).advance(WHILE);
  }

  private void requireWait(String quote) {
    requestRestart();

    assertThat(cluster.podUids()).isEqualTo(original);
    Problem wait = cluster.status().problem(Reason.SUCCESSOR_CANNOT_START).orElseThrow();
    assertThat(wait.message()).contains(quote);
    assertThat(wait.action()).contains("spec.lifecycle.preflight");
    assertThat(cluster.events("RollingRestartDeferred")).hasSize(1);
    long writes = cluster.apiWrites();
    assertThat(cluster.advance(WHILE).apiWrites()).isEqualTo(writes);
  }

  private void requireRestart() {
    cluster.await(() -> Collections.disjoint(cluster.podUids(), original)).awaitReady();
    assertThat(cluster.records().lost()).isZero();
  }

  /** Hides every refusal of a dry run from the operator. */
  private static final class EveryPodAdmitted implements InjectedBug {
    @Override
    public IoResponse onResponse(IoRequest call, IoResponse response) {
      if (!(response instanceof IoResponse.SuccessorsChecked(SuccessorFacts facts))) {
        return response;
      }
      SortedMap<String, PodAdmission> admissions = new TreeMap<>(facts.admissions());
      admissions.replaceAll((_, _) -> new PodAdmission.Admitted());
      return new IoResponse.SuccessorsChecked(new SuccessorFacts(admissions, facts.placement()));
    }
  }
}
