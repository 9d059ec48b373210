package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.application.port.runtime.TimeSource;
import io.acko.application.reconcile.ReconcileMemory;
import io.acko.application.usecase.ReconcileCluster;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterKey;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ReconcileClusterTest {
  @Test
  void triesAgainLaterIfTheClusterCannotBeRead() {
    var planner = new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT);
    ClusterObserver observer = _ -> new ReadResult.Unknown<>("no connection");
    TimeSource time = () -> Instant.EPOCH;
    // This reconcile ends before it calls one of the ports that are null.
    var reconcile =
        new ReconcileCluster(
            planner, observer, null, null, null, null, null, null, null, () -> true, time);

    var result = reconcile.run(new ClusterKey("default", "shop"), ReconcileMemory.EMPTY);

    assertEquals("no connection", result.report().earlyEndReason());
    assertTrue(result.requeue().at().isPresent());
  }
}
