package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.TemplateResolver;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.TemplateSnapshot;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scenarios with cluster templates. */
@SimulationTest
class TemplateTest {
  private static final ClusterKey CLUSTER = SimulationEnvironment.CLUSTER;
  private static final ObjectKey SMALL = new ObjectKey(Kinds.TEMPLATE, "", "small");
  private static final JsonObject VALUES = Doc.of("{size: 3, image: \"aerospike:ce-8.1.1.1\"}");

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(7);
  private final SimulatedKubernetes kubernetes = cluster.env().kubernetes();
  private long writes;

  @BeforeEach
  void begin() {
    // Adds the durability oracles, which must see the first spec.
    var _ = cluster.client();
    kubernetes.store().listen(change -> writes += change.by() == StoreWriter.OPERATOR ? 1 : 0);
    cluster.withTimeout(Duration.ofMinutes(20)).startOperator();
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

  private boolean isComplete(int size) {
    return cluster.phase() == ClusterPhase.COMPLETED && cluster.status().size() == size;
  }

  @Test
  @Tag("F091")
  void waitsForMissingTemplate() {
    createCluster();
    cluster.await(() -> cluster.status().phaseReason().contains("small"));
    assertThat(kubernetes.store().list(Kinds.STATEFUL_SET)).isEmpty();

    create(SMALL, VALUES);
    cluster.await(() -> isComplete(3));
    assertThat(cluster.status().templateSnapshot().orElseThrow().synced()).isTrue();
    List<String> pods = cluster.podUids();
    cluster.advance(Duration.ofMinutes(10));
    assertThat(cluster.podUids()).as("F091: no restart of a brand-new cluster").isEqualTo(pods);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{aerospikeConfig: {service: {feature-key-file: /etc/features.conf}}}",
        "{resources: {requests: {memory: 900Ti}}}"
      })
  void clusterThatNeverRanFollowsCorrectedTemplate(String mistake) {
    create(SMALL, VALUES.overlaidBy(Doc.of(mistake)));
    createCluster();
    cluster.advance(Duration.ofMinutes(3));
    assertThat(isComplete(3)).isFalse();

    edit(SMALL, template -> template.with("spec", VALUES));
    cluster.advance(Duration.ofMinutes(5));

    assertThat(isComplete(3)).as(cluster.status().phaseReason()).isTrue();
  }

  @Test
  void appliesTemplateChangeOnlyOnResync() {
    create(SMALL, VALUES);
    createCluster();
    cluster.await(() -> isComplete(3));

    edit(SMALL, template -> template.with("spec", VALUES.with("size", JsonValue.of(4))));
    cluster.await(() -> !cluster.status().templateSnapshot().orElseThrow().synced());
    cluster.advance(Duration.ofMinutes(5));
    assertThat(cluster.status().size()).isEqualTo(3);
    long quiet = writes;
    cluster.advance(Duration.ofMinutes(30));
    assertThat(writes).as("writes while idle").isEqualTo(quiet);

    new ResourceFixtures(cluster.env()).annotate(TemplateResolver.RESYNC, "true");
    cluster.await(() -> isComplete(4));
    assertThat(cluster.status().templateSnapshot().orElseThrow().synced()).isTrue();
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
    cluster.await(() -> isComplete(3));
    edit(SMALL, template -> template.with("spec", VALUES.with("size", JsonValue.of(4))));
    cluster.await(() -> !cluster.status().templateSnapshot().orElseThrow().synced());
    List<String> pods = cluster.podUids();
    Optional<TemplateSnapshot> snapshot = cluster.status().templateSnapshot();

    if (recreated) {
      cluster.env().user().deleteClusterOrphaningObjects();
      createCluster();
    } else {
      cluster.env().user().wipeStatus();
    }
    cluster.advance(Duration.ofMinutes(10));

    assertThat(isComplete(3)).as(cluster.status().phaseReason()).isTrue();
    assertThat(cluster.status().templateSnapshot()).isEqualTo(snapshot);
    assertThat(cluster.podUids()).isEqualTo(pods);
  }

  @Test
  @Tag("F097")
  void deletedTemplateDoesNotAffectCluster() {
    create(SMALL, VALUES);
    createCluster();
    cluster.await(() -> isComplete(3));
    List<String> pods = cluster.podUids();

    var _ = kubernetes.store().delete(StoreWriter.USER, SMALL, WriteCondition.ANY);
    cluster.await(() -> !cluster.status().templateSnapshot().orElseThrow().synced());
    cluster.advance(Duration.ofMinutes(30));
    assertThat(cluster.podUids()).isEqualTo(pods);
    assertThat(isComplete(3)).isTrue();
  }
}
