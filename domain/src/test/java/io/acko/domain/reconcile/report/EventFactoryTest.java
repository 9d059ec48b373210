package io.acko.domain.reconcile.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.resources.ConfigMapPolicy;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class EventFactoryTest {
  private static final Instant WRITTEN = Instant.parse("2026-01-01T00:00:00Z");

  /** If the operator crashes between the event and the status write, it emits the event again. */
  @ParameterizedTest
  @EnumSource(names = {"DISRUPTION_OVERDUE", "RESTART_FAILED", "ROLLBACK_FAILED", "MEMBER_LEFT"})
  void dedupKeyIsStableUntilTheStatusIsWritten(Reason reason) {
    ClusterResource before = resource(WRITTEN);

    ClusterEvent first = event(before, reason, WRITTEN.plusSeconds(10));
    ClusterEvent again = event(before, reason, WRITTEN.plusSeconds(14));
    ClusterEvent later = event(resource(WRITTEN.plusSeconds(60)), reason, WRITTEN.plusSeconds(70));

    assertThat(again.dedupKey()).isEqualTo(first.dedupKey());
    assertThat(later.dedupKey()).isNotEqualTo(first.dedupKey());
  }

  @Test
  void changeOfTheServerConfigurationEmitsConfigMapUpdated() {
    JsonObject change = Doc.of("{aerospikeConfig: {service: {proto-fd-max: 20000}}}");

    assertThat(configMapEvents(change)).containsExactly("ConfigMapUpdated");
  }

  @ParameterizedTest
  @ValueSource(strings = {"{size: 4}", "{aerospikeConfig: {service: {min-cluster-size: 2}}}"})
  void changeOfTheSeedsOrTheMinimumSizeEmitsNoConfigMapUpdated(String change) {
    assertThat(configMapEvents(Doc.of(change))).isEmpty();
  }

  /** Returns the event reasons of the ConfigMap write that a change of the spec causes. */
  private static List<String> configMapEvents(JsonObject change) {
    TestCluster cluster = TestCluster.stable(3);
    cluster.withUnappliedSpec(ClusterSpec.read(cluster.spec().document().overlaidBy(change)));
    List<WriteStep> steps =
        ((PolicyResult.Apply) new ConfigMapPolicy().evaluate(cluster.context())).steps();
    assertThat(steps).hasSize(1);
    return EventFactory.of(steps.getFirst(), new ResourceVersion("7"), cluster.observed()).stream()
        .map(ClusterEvent::reason)
        .toList();
  }

  private static ClusterEvent event(ClusterResource before, Reason reason, Instant at) {
    List<ClusterEvent> events = EventFactory.of(before, statusWith(reason, at));
    assertThat(events).hasSize(1);
    return events.getFirst();
  }

  private static ClusterResource resource(Instant written) {
    ClusterResource resource = Clusters.resource(Clusters.spec(3));
    return resource.withStatus(resource.status().withLastReconcileTime(Optional.of(written)));
  }

  private static ClusterStatus statusWith(Reason reason, Instant at) {
    return ClusterStatus.builder()
        .problems(List.of(new Problem(reason, "message")))
        .build()
        .withLastReconcileTime(Optional.of(at));
  }
}
