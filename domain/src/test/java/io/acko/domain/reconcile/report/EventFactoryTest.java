package io.acko.domain.reconcile.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.Condition.Status;
import io.acko.domain.status.ConditionType;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventFactoryTest {
  private static final Instant WRITTEN = Instant.parse("2026-01-01T00:00:00Z");

  /** If the operator crashes between the event and the status write, it emits the event again. */
  @ParameterizedTest
  @CsvSource({
    "DisruptionOverdue, DeadlineExceeded",
    "DisruptionBlocked, RestartFailed",
    "DynamicConfigDegraded, RollbackFailed"
  })
  void dedupKeyIsStableUntilTheStatusIsWritten(String name, String reason) {
    ConditionType type = ConditionType.of(name).orElseThrow();
    ClusterResource before = resource(WRITTEN);

    ClusterEvent first = event(before, type, reason, WRITTEN.plusSeconds(10));
    ClusterEvent again = event(before, type, reason, WRITTEN.plusSeconds(14));
    ClusterEvent later =
        event(resource(WRITTEN.plusSeconds(60)), type, reason, WRITTEN.plusSeconds(70));

    assertThat(again.dedupKey()).isEqualTo(first.dedupKey());
    assertThat(later.dedupKey()).isNotEqualTo(first.dedupKey());
  }

  private static ClusterEvent event(
      ClusterResource before, ConditionType type, String reason, Instant at) {
    List<ClusterEvent> events = EventFactory.of(before, statusWith(type, reason, at));
    assertThat(events).hasSize(1);
    return events.getFirst();
  }

  private static ClusterResource resource(Instant written) {
    ClusterResource resource = Clusters.resource(Clusters.spec(3));
    return resource.withStatus(resource.status().withLastReconcileTime(Optional.of(written)));
  }

  private static ClusterStatus statusWith(ConditionType type, String reason, Instant since) {
    TreeMap<ConditionType, Condition> conditions = new TreeMap<>();
    conditions.put(type, new Condition(type, Status.TRUE, reason, "message", 1, since));
    return ClusterStatus.builder().conditions(conditions).build();
  }
}
