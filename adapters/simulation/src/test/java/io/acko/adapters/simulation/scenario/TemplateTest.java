package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.operator.SimulatedOperator;
import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.TemplateResolver;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.TemplateSnapshot;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scenarios with cluster templates. */
class TemplateTest {
  private static final ClusterKey CLUSTER = new ClusterKey("data", "demo");
  private static final ObjectKey SMALL = new ObjectKey(Kinds.TEMPLATE, "", "small");
  private static final JsonObject VALUES = Doc.of("{size: 3, image: \"aerospike:ce-8.1.1.1\"}");

  private final SimulationEngine engine = new SimulationEngine(new Seed(7));
  private final SimulatedKubernetes kubernetes = new SimulatedKubernetes(engine);
  private long writes;

  @BeforeEach
  void begin() {
    SimulatedAerospike aerospike = new SimulatedAerospike(engine, kubernetes.store());
    kubernetes.setStartupCheck(aerospike::startupFailure);
    kubernetes.store().listen(change -> writes += change.by() == StoreWriter.OPERATOR ? 1 : 0);
    new SimulatedOperator(engine, kubernetes, aerospike).start();
  }

  private void create(ObjectKey key, JsonObject spec) {
    var _ = kubernetes.store().create(StoreWriter.USER, key, key.with(spec));
  }

  private void createCluster() {
    create(
        ObjectKey.of(CLUSTER),
        Clusters.specDocument(3)
            .without("size")
            .without("image")
            .with("templateRef", Doc.of("{name: small}")));
  }

  private void edit(ObjectKey key, java.util.function.UnaryOperator<JsonObject> change) {
    var _ = kubernetes.store().edit(StoreWriter.USER, key, WriteCondition.ANY, change);
  }

  private ClusterStatus status() {
    return kubernetes
        .store()
        .get(ObjectKey.of(CLUSTER))
        .map(StoredObject::clusterStatus)
        .orElse(ClusterStatus.NONE);
  }

  private void await(String what, Predicate<ClusterStatus> holds) {
    assertThat(engine.runUntil(() -> holds.test(status()), Duration.ofMinutes(20)))
        .as(what + ": " + status().phaseReason())
        .isTrue();
  }

  private static boolean isComplete(ClusterStatus status, int size) {
    return status.phase().equals(Optional.of(ClusterPhase.COMPLETED)) && status.size() == size;
  }

  private List<String> pods() {
    return kubernetes.store().list(Kinds.POD).stream().map(pod -> pod.uid().text()).toList();
  }

  @Test
  @Tag("F091")
  void waitsForMissingTemplate() {
    createCluster();
    await("the wait", status -> status.phaseReason().contains("small"));
    assertThat(kubernetes.store().list(Kinds.STATEFUL_SET)).isEmpty();

    create(SMALL, VALUES);
    await("the cluster", status -> isComplete(status, 3));
    assertThat(status().templateSnapshot().orElseThrow().synced()).isTrue();
    List<String> pods = pods();
    engine.run(Duration.ofMinutes(10));
    assertThat(pods()).as("F091: no restart of a brand-new cluster").isEqualTo(pods);
  }

  @Test
  void appliesTemplateChangeOnlyOnResync() {
    create(SMALL, VALUES);
    createCluster();
    await("the cluster", status -> isComplete(status, 3));

    edit(SMALL, template -> template.with("spec", VALUES.with("size", JsonValue.of(4))));
    await("drift reported", status -> !status.templateSnapshot().orElseThrow().synced());
    engine.run(Duration.ofMinutes(5));
    assertThat(status().size()).isEqualTo(3);
    long quiet = writes;
    engine.run(Duration.ofMinutes(30));
    assertThat(writes).as("writes while idle").isEqualTo(quiet);

    edit(
        ObjectKey.of(CLUSTER),
        cluster ->
            cluster.with(
                "metadata",
                cluster
                    .map("metadata")
                    .with(
                        "annotations",
                        JsonObject.build().put(TemplateResolver.RESYNC, "true").build())));
    await("four pods", status -> isComplete(status, 4));
    assertThat(status().templateSnapshot().orElseThrow().synced()).isTrue();
    assertThat(
            kubernetes
                .store()
                .get(ObjectKey.of(CLUSTER))
                .orElseThrow()
                .metadata()
                .map("annotations")
                .get(TemplateResolver.RESYNC))
        .as("the resync annotation is removed")
        .isEmpty();
  }

  @ParameterizedTest(name = "recreated: {0}")
  @ValueSource(booleans = {false, true})
  void statusLossAppliesNoTemplateChange(boolean recreated) {
    create(SMALL, VALUES);
    createCluster();
    await("the cluster", status -> isComplete(status, 3));
    edit(SMALL, template -> template.with("spec", VALUES.with("size", JsonValue.of(4))));
    await("drift reported", status -> !status.templateSnapshot().orElseThrow().synced());
    List<String> pods = pods();
    Optional<TemplateSnapshot> snapshot = status().templateSnapshot();
    SimulatedUser user = new SimulatedUser(engine, kubernetes.store(), CLUSTER, new SpecBuilder());

    if (recreated) {
      user.deleteClusterOrphaningObjects();
      createCluster();
    } else {
      user.wipeStatus();
    }
    engine.run(Duration.ofMinutes(10));

    assertThat(isComplete(status(), 3)).as(status().phaseReason()).isTrue();
    assertThat(status().templateSnapshot()).isEqualTo(snapshot);
    assertThat(pods()).isEqualTo(pods);
  }

  @Test
  @Tag("F097")
  void deletedTemplateDoesNotAffectCluster() {
    create(SMALL, VALUES);
    createCluster();
    await("the cluster", status -> isComplete(status, 3));
    List<String> pods = pods();

    var _ = kubernetes.store().delete(StoreWriter.USER, SMALL, WriteCondition.ANY);
    await("drift reported", status -> !status.templateSnapshot().orElseThrow().synced());
    engine.run(Duration.ofMinutes(30));
    assertThat(pods()).isEqualTo(pods);
    assertThat(isComplete(status(), 3)).isTrue();
  }
}
