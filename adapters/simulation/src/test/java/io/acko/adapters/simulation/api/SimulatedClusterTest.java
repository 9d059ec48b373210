package io.acko.adapters.simulation.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.wiring.BuiltIn;
import io.acko.application.port.kubernetes.EventRecorder;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Uses the API as a test outside this project would. */
@SimulationTest
class SimulatedClusterTest {
  static final String SHOP = "/io/acko/adapters/simulation/api/shop.yaml";
  private static final String IMAGE = "aerospike:ce-8.1.2.6";
  private static final String XDR = "spec: {aerospikeConfig: {xdr: {}}}";
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final SimulatedCluster cluster = SimulatedCluster.fromResource(SHOP);

  @Test
  void upgradeOfAHalfFullClusterLosesNoRecord() {
    cluster.start().fill(0.5).startTraffic();

    cluster.setImage(IMAGE).awaitReady();

    assertThat(cluster.pods()).hasSize(3).allMatch(pod -> pod.ready() && pod.image().equals(IMAGE));
    assertThat(cluster.records().written()).isGreaterThan(100);
    assertThat(cluster.records().lost()).isZero();
  }

  @Test
  void invalidSpecOpensTheBreakerUntilItIsCorrected() {
    cluster.start();
    assertThatThrownBy(() -> cluster.patch(XDR))
        .hasMessageContainingAll("spec.aerospikeConfig.xdr", "withoutWebhook()");

    cluster.withoutWebhook().patch(XDR).advance(MINUTE);

    assertThat(cluster.breaker().reason()).isEqualTo("PermanentError");
    assertThat(cluster.isTrue(ConditionType.STALLED)).isTrue();
    assertThat(cluster.events("PermanentError")).extracting(Event::type).containsExactly("Warning");
    assertThat(cluster.set("spec.aerospikeConfig.xdr", null).awaitReady().breaker().open())
        .isFalse();
  }

  @Test
  void forcedRetryClosesTheBreakerAfterAnOutage() {
    cluster.start().failApiWrites(500, "StatefulSet").setSize(4);
    cluster.await(() -> cluster.breaker().open());
    assertThat(cluster.breaker().failures()).isEqualTo(10);

    cluster.restoreApi().forceRetry().advance(Duration.ofSeconds(5));

    assertThat(cluster.breaker().open()).isFalse();
    assertThat(cluster.awaitReady().pods()).hasSize(4);
  }

  @Test
  @Tag("full")
  void waitsForTheRecoveryFromEachFault() {
    cluster.withMigrationTime(MINUTE).start().writeRecords(200).startTraffic();
    for (Consumer<String> fault :
        List.<Consumer<String>>of(
            cluster::crashPod,
            cluster::deletePod,
            cluster::drainNode,
            cluster::failNode,
            pod -> cluster.isolatePod(pod, MINUTE))) {
      Duration before = cluster.elapsed();
      fault.accept("shop-0-1");
      cluster.crashOperator().awaitReady().restoreNode("shop-0-1");
      assertThat(cluster.elapsed().minus(before)).isGreaterThan(Duration.ofSeconds(10));
      cluster.advance(MINUTE);
    }
  }

  @Test
  void lostRecordsFailTheTestUnlessItAcceptsThem() {
    cluster.start().writeRecords(100).advance(MINUTE).crashPod("shop-0-0").crashPod("shop-0-1");

    assertThat(cluster.records().lost()).isBetween(1L, 99L);
    assertThatThrownBy(cluster::verify)
        .hasMessageContaining("of 100 acknowledged records in namespace carts are lost");
    cluster.acceptDataLoss("carts");
  }

  @Test
  @Tag("full")
  void countsTheRecordsOfARemovedNamespaceAsLost() {
    String carts =
        "{name: carts, replication-factor: 2, storage-engine: {type: memory, data-size: 1G}}";
    String namespaces = "spec: {aerospikeConfig: {namespaces: [%s]}}";
    cluster.start().patch(namespaces.formatted(carts + ", " + carts.replace("carts", "old")));
    cluster.awaitReady().fill(0.1).writeRecords(50);

    cluster.withoutWebhook().patch(namespaces.formatted(carts)).advance(MINUTE);
    cluster.acceptDataLoss("old").awaitReady();

    assertThat(cluster.records().lost()).isEqualTo(50);
  }

  @Test
  void invalidManifestIsRejectedWithItsLineAlsoWithoutTheWebhook() {
    String yaml =
        "apiVersion: acko.io/v1alpha1\nkind: AerospikeCluster\nmetadata: {name: a}\nspec: {sise: 3}";

    assertThatThrownBy(SimulatedCluster.fromYaml(yaml).withoutWebhook()::start)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("manifest:4: spec.sise");
  }

  @Test
  void timeoutNamesItsCauseAndCarriesTheTimelineAndTheSeed() {
    cluster.withSeed(42).start().withTimeout(MINUTE).stopOperator().setSize(4);

    assertThatThrownBy(cluster::awaitReady)
        .hasMessageContaining("the operator is not running")
        .hasStackTraceContaining("seed 42")
        .hasStackTraceContaining("sets spec.size to 4");
  }

  @Test
  void ownAssertionCarriesTheTimeline() {
    assertThatThrownBy(() -> cluster.run(it -> assertThat(it.start().pods()).isEmpty()))
        .hasStackTraceContaining("pod shop-0-2 is ready");
  }

  @Test
  void seedDeterminesTheRun() {
    assertThat(cluster.withSeed(2).start().timeline())
        .isEqualTo(SimulatedCluster.fromResource(SHOP).withSeed(2).start().timeline())
        .isNotEqualTo(SimulatedCluster.fromResource(SHOP).start().timeline());
  }

  @Test
  void moduleReplacesAnAdapter() {
    List<String> reasons = new ArrayList<>();
    cluster.with(
        binder ->
            binder.bind(EventRecorder.class).toInstance((_, event) -> reasons.add(event.reason())));

    cluster.start().crashOperator().withoutWebhook().patch(XDR).advance(MINUTE);

    assertThat(reasons).contains("PermanentError");
    assertThat(cluster.events()).isEmpty();
  }

  @Test
  void moduleDecoratesAnAdapter() {
    List<String> reasons = new ArrayList<>();
    cluster.with(
        new AbstractModule() {
          @Provides
          EventRecorder events(@BuiltIn EventRecorder simulated) {
            return (about, event) -> {
              reasons.add(event.reason());
              simulated.record(about, event);
            };
          }
        });

    cluster.start().withoutWebhook().patch(XDR).advance(MINUTE);

    assertThat(reasons).contains("PermanentError");
    assertThat(cluster.events("PermanentError")).hasSize(1);
  }

  @Test
  void oraclesWatchTheNamespacesOfTheManifest() {
    SimulatedCluster other =
        SimulatedCluster.fromResource(SHOP).start().writeRecords(100).advance(MINUTE);
    ObjectStore store = other.env().kubernetes().store();

    other
        .env()
        .user()
        .pods()
        .forEach(pod -> store.delete(StoreWriter.OPERATOR, pod.key(), WriteCondition.ANY));

    assertThatThrownBy(() -> other.advance(MINUTE)).hasMessageContaining("LastReplicaOracle");
  }
}
