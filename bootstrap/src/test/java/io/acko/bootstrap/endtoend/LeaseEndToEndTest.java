package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.controlplane.AuditEntry;
import io.acko.adapters.testkit.controlplane.AuditLog;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.adapters.testkit.kubelet.PodHooks;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Tests releasing and losing the leader election Lease. */
@WithControlPlane
class LeaseEndToEndTest {
  /** A leader stops writing this long after its last renewal. Other replicas wait longer. */
  private static final Duration RENEW_DEADLINE = Duration.ofSeconds(10);

  @Test
  void releasesLeaseOnShutdown(ControlPlane controlPlane) throws InterruptedException {
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      rig.stopOperator();
      try (OperatorProcess leader = OperatorProcess.start(rig)) {
        rig.awaitLeader();

        leader.terminate();
        leader.awaitExit();

        assertThat(lease(rig).getSpec().getHolderIdentity()).isNullOrEmpty();
      }
      rig.startOperator(); // it takes what there is away at the end
    }
  }

  /** Runs during a rolling restart, so that writes are always pending. */
  @Test
  void stopsWritingAndExitsAfterLosingLease(ControlPlane controlPlane) throws InterruptedException {
    try (OperatorFixture rig = OperatorFixture.withRealisticTiming(controlPlane, PodHooks.none())) {
      rig.stopOperator();
      try (OperatorProcess leader = OperatorProcess.start(rig)) {
        rig.awaitLeader();
        AuditLog.Mark begin = controlPlane.auditLog().mark();
        rig.applyText(ClusterUnderLoad.yaml());
        await().atMost(OperatorFixture.TIMEOUT).until(() -> !rig.writes(begin).isEmpty());

        rig.client
            .leases()
            .inNamespace(rig.namespace.name())
            .withName(lease(rig).getMetadata().getName())
            // No resourceVersion, because the leader may be renewing concurrently.
            .patch(
                PatchContext.of(PatchType.JSON_MERGE),
                "{\"spec\":{\"holderIdentity\":\"another\"}}");
        Instant deadline = Instant.now().plus(RENEW_DEADLINE);

        assertThat(leader.awaitExit()).isEqualTo(1);
        assertThat(rig.writes(begin)).extracting(AuditEntry::at).allMatch(deadline::isAfter);
        assertThat(lease(rig).getSpec().getHolderIdentity()).isEqualTo("another");
      }
      rig.client.leases().inNamespace(rig.namespace.name()).delete();
      rig.startOperator(); // it takes the cluster away at the end
    }
  }

  private static Lease lease(OperatorFixture rig) {
    return rig.client.leases().inNamespace(rig.namespace.name()).list().getItems().getFirst();
  }
}
