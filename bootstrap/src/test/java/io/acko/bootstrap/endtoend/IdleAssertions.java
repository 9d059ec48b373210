package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.controlplane.AuditEntry;
import io.acko.adapters.testkit.controlplane.AuditLog;
import java.time.Duration;
import java.util.List;

/** Advances the operator's clock and checks that an idle cluster causes no writes. */
final class IdleAssertions {
  private static final int MINUTES = 6;

  private static final int MINUTES_PER_STEP = 2;

  private IdleAssertions() {}

  /** Waits for debounced status updates, then asserts that no write follows. */
  static void assertNoWrites(OperatorFixture rig) {
    await("the final status update")
        .atMost(OperatorFixture.TIMEOUT)
        .until(() -> written(rig).isEmpty());
    assertThat(written(rig)).describedAs("six more minutes without a write").isEmpty();
  }

  private static List<AuditEntry> written(OperatorFixture rig) {
    AuditLog.Mark quiet = rig.controlPlane.auditLog().mark();
    advance(rig, MINUTES);
    return rig.writes(quiet);
  }

  /** Advances the clock in steps, with one reconcile of each cluster per step. */
  static void advance(OperatorFixture rig, int minutes) {
    for (int left = minutes; left > 0; left -= MINUTES_PER_STEP) {
      rig.reconcileAfter(Duration.ofMinutes(Math.min(left, MINUTES_PER_STEP)));
    }
  }
}
