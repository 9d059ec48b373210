package io.acko.domain.reconcile.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Statuses;
import io.acko.domain.spec.OperationKind;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.OperationState;
import io.acko.domain.status.OperationState.Stage;
import io.acko.domain.status.PersistedOperatorState;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class OperationEventsTest {
  @ParameterizedTest
  @EnumSource(names = {"COMPLETED", "ERROR"})
  void endEventIsDeduplicatedByTheLastPendingPod(Stage end) {
    assertThat(once(end, "last", 0))
        .isEqualTo(once(end, "last", 30))
        .isNotEqualTo(once(end, "of-another-run", 0));
  }

  private static String once(Stage end, String pendingUid, int writtenAt) {
    ClusterStatus before =
        status(Stage.IN_PROGRESS, Map.of("demo-0-0", new Uid(pendingUid)))
            .withLastReconcileTime(Optional.of(Clusters.NOON.plusSeconds(writtenAt)));
    return OperationEvents.of(Clusters.resource(Clusters.spec(3), 1, before), status(end, Map.of()))
        .getFirst()
        .dedupKey();
  }

  private static ClusterStatus status(Stage stage, Map<String, Uid> due) {
    OperationState operation =
        new OperationState(
            "one",
            OperationKind.POD_RESTART,
            stage,
            new TreeMap<>(due),
            new TreeSet<>(),
            new TreeSet<>(),
            "");
    return Statuses.withOperatorState(
        ClusterStatus.NONE, PersistedOperatorState.EMPTY.withOperation(Optional.of(operation)));
  }
}
