package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.client.AcknowledgedWrites.AuditResult;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.PodBehavior;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Adds and removes Aerospike namespaces with a rolling restart. */
@SimulationTest
class NamespaceChangeTest {
  private static final Duration SETTLE_TIME = Duration.ofMinutes(15);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(5, MeshSettings.loaded());
  private final ClientLoad load = cluster.client();
  private final ClientLoad more = cluster.client("more");

  @Test
  @Tag("full")
  void newNamespaceKeepsWritesDuringSecondChange() {
    begin("test");
    want("test", "more");
    more.begin();
    cluster.withTimeout(SETTLE_TIME).await(() -> more.acknowledged() > 0);
    more.fill();

    cluster.edit(spec -> spec.image("aerospike:ce-8.1.2.0").size(3));

    assertHealthy();
    assertThat(more.client().acknowledged()).isGreaterThan(40);
    assertThat(more.client().lost()).isEmpty();
  }

  /** After the second restart, the records no longer fit on the pods that have the namespace. */
  @Test
  @Tag("full")
  void removesFilledNamespaceAfterConsent() {
    cluster.withTimeout(Duration.ofHours(1));
    cluster.spec().size(5).pvcs(true);
    cluster.startOperator();
    want("test", "more");
    cluster.awaitReady();
    BulkFill.to(cluster.env(), 45, Duration.ofSeconds(10));
    load.begin();
    want("test");
    cluster.await(() -> cluster.status().problem(Reason.SPEC_WOULD_LOSE_DATA).isPresent());

    cluster.acceptDataLoss("more");

    cluster.await(() -> !cluster.status().namespaces().containsKey("more"));
    assertHealthy();
  }

  /** The pod that has left the namespace is the only room for its records. */
  @Test
  @Tag("full")
  void revertGivesAFullNamespaceBackToThePodThatLacksIt() {
    cluster.withTimeout(Duration.ofHours(1));
    cluster.spec().size(3).pvcs(true);
    cluster.startOperator();
    want("test", "more");
    cluster.awaitReady();
    load.fill();
    more.add(40);
    BulkFill.to(cluster.env(), 58, Duration.ofSeconds(10));
    want("test");
    cluster.await(() -> cluster.status().problem(Reason.SPEC_WOULD_LOSE_DATA).isPresent());
    List<String> before = cluster.podUids();
    cluster.acceptDataLoss("more");
    cluster.await(() -> !cluster.podUids().equals(before));
    // Another edit ends the consent, so the operator does not truncate the namespace.
    cluster.edit(spec -> spec.refill(true));
    cluster.advance(Duration.ofMinutes(4));
    more.delete(10);
    cluster.advance(Duration.ofMinutes(1));

    cluster.edit(spec -> spec.refill(false).namespaces(List.of("test", "more")));

    assertHealthy();
    assertThat(more.missing()).isZero();
    assertThat(more.returned()).isPositive();
    assertThat(cluster.status().problem(Reason.DELETED_RECORDS_MAY_HAVE_RETURNED)).isPresent();
  }

  @Test
  void blocksEvictionsWhileOnlyOneNodeHasNamespace() {
    begin("test");
    SpecBuilder specBuilder = cluster.spec().namespaces(List.of("test", "more"));
    specBuilder.override(
        specBuilder.build().with("lifecycle", JsonObject.build().put("canary", true).build()));
    cluster.edit(_ -> {});
    cluster.advance(SETTLE_TIME);

    assertThat(
            cluster
                .env()
                .kubernetes()
                .store()
                .list(ObjectKind.POD_DISRUPTION_BUDGET.kind())
                .iterator()
                .next()
                .spec()
                .text("maxUnavailable"))
        .contains("0%");
  }

  @Test
  @Tag("full")
  void removesEmptyNamespaceWithoutOverride() {
    begin("test", "more");
    want("test");
    assertHealthy();
  }

  @Test
  @Tag("full")
  void renamedNamespaceBlocksUntilDataLossIsAllowed() {
    begin("test", "more");
    more.fill();
    List<String> before = cluster.podUids();

    want("test", "moer");
    cluster.advance(SETTLE_TIME);

    assertThat(cluster.podUids()).isEqualTo(before);
    assertThat(cluster.status().phaseReason())
        .contains("namespace more may hold data but was removed from the spec");
    for (StoredObject pod : cluster.env().user().pods()) {
      cluster.deletePod(pod.key().name());
      cluster.advance(SETTLE_TIME);
    }
    assertThat(more.client().audit())
        .as("records after manual pod deletions")
        .allMatch(AuditResult.Kept.class::isInstance);
    cluster.acceptDataLoss("more");
    assertHealthy();
  }

  @Test
  @Tag("full")
  void keepsUnreadyPodThatAloneHasNamespace() {
    begin("test");
    AtomicBoolean answers = new AtomicBoolean();
    cluster
        .env()
        .kubernetes()
        .setPodBehavior(PodBehavior.readyIf(pod -> pod.isPreflightPod() || answers.get()));
    cluster.env().aerospike().mute(pod -> !pod.pod().containersReady() && !answers.get());
    want("test", "more");
    cluster.advance(SETTLE_TIME);
    List<String> before = cluster.podUids();

    cluster.edit(spec -> spec.image("aerospike:ce-8.1.2.0"));
    cluster.advance(SETTLE_TIME);

    assertThat(cluster.podUids()).isEqualTo(before);
    assertThat(cluster.status().phaseReason())
        .contains("namespace more has an unknown replication factor");
    answers.set(true);
    assertHealthy();
  }

  @Test
  @Tag("full")
  void scaleDownFromTwoToOneKeepsAllRecords() {
    begin("test");
    cluster.edit(spec -> spec.size(2));
    assertHealthy();
    load.fill();

    cluster.edit(spec -> spec.size(1));
    cluster.withTimeout(SETTLE_TIME).await(() -> cluster.env().user().pods().size() == 1);
    cluster.advance(SETTLE_TIME);

    assertThat(cluster.env().user().pods()).hasSize(1);
    assertThat(load.missing()).isZero();
  }

  private void begin(String... namespaces) {
    cluster.spec().size(4);
    cluster.startOperator();
    want(namespaces);
    cluster.advance(SETTLE_TIME);
    load.begin();
  }

  private void want(String... namespaces) {
    cluster.edit(spec -> spec.namespaces(List.of(namespaces)));
  }

  private void assertHealthy() {
    cluster.advance(SETTLE_TIME);
    assertThat(cluster.status().phase())
        .as(cluster.status().phaseReason())
        .contains(ClusterPhase.COMPLETED);
    assertThat(load.client().audit()).isNotEmpty().allMatch(AuditResult.Kept.class::isInstance);
    cluster.oracles().requireRuntimeConfig(cluster.env());
  }
}
