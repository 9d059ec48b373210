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
import io.acko.adapters.simulation.oracle.ProblemText;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.PodAdmission;
import io.acko.domain.observation.SuccessorFacts;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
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

    assertThat(
            cluster.status().problem(Reason.PREFLIGHT_HAS_NO_ROOM).orElseThrow().advice().action())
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

    kubernetes.nodes().reversed().stream().limit(3).forEach(node -> kubernetes.cordon(node, false));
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

  /** The restart comes before the scale-down, but has no Kubernetes node until that is done. */
  @Test
  @Tag("full")
  void aScaleDownFreesTheKubernetesNodeForWhichARestartWaits() {
    cluster.edit(spec -> spec.override(onePerNode(spec.size(3)))).awaitReady();
    List<String> hosts = cluster.env().user().pods().stream().map(pod -> pod.pod().node()).toList();
    kubernetes.nodes().forEach(node -> kubernetes.cordon(node, !hosts.contains(node)));
    kubernetes.cordon(hosts.get(1), true);
    String uid = cluster.podUids().get(1);

    cluster.edit(spec -> spec.override(onePerNode(spec.size(2).protoFdMax(20_000)))).awaitReady();

    assertThat(cluster.podUids()).hasSize(2).doesNotContain(uid);
  }

  @Test
  @Tag("full")
  void aRestartWithoutAChangeTestsTheMountedSecretFirst() {
    JsonObject secret =
        JsonObject.of("name", "keys")
            .with("source", JsonObject.of("secret", JsonObject.of("secretName", "keys")))
            .with("aerospike", JsonObject.of("path", "/keys"));
    JsonObject storage = JsonObject.of("volumes", JsonArray.of(secret));
    WhiteBoxCluster mounting = new WhiteBoxCluster(3);
    JsonObject document = mounting.spec().size(2).pvcs(false).build().with("storage", storage);
    mounting.spec().override(document);
    mounting.start();
    List<String> before = mounting.podUids();
    JsonObject restart = JsonObject.ofTexts(Map.of("kind", "PodRestart", "id", "all"));

    mounting.edit(spec -> spec.override(document.with("operations", JsonArray.of(restart))));

    mounting.await(() -> Collections.disjoint(mounting.podUids(), before)).awaitReady();
    assertThat(mounting.timeline()).anyMatch(line -> line.contains("demo-preflight-"));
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

  private static JsonObject onePerNode(SpecBuilder spec) {
    JsonObject podSpec = JsonObject.build().put("multiPodPerHost", false).build();
    return spec.override(JsonObject.EMPTY).build().overlaidBy(JsonObject.of("podSpec", podSpec));
  }

  private void requestRestart() {
    cluster.edit(spec -> spec.operation("PodRestart", "all")).advance(WHILE);
  }

  private void requireWait(String quote) {
    requestRestart();

    assertThat(cluster.podUids()).isEqualTo(original);
    Problem wait = cluster.status().problem(Reason.SUCCESSOR_CANNOT_START).orElseThrow();
    assertThat(wait.message()).contains(quote);
    assertThat(ProblemText.lastResorts(wait)).contains("spec.lifecycle.preflight");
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
