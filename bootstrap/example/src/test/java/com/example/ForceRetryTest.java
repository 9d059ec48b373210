package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.acko.application.port.kubernetes.ForceRetryRequester;
import io.acko.application.usecase.ForceRetry;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ClusterKey;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ForceRetryTest {
  @Test
  void asksThePortToAnnotateTheCluster() {
    var requests = new HashMap<ClusterKey, String>();
    ForceRetryRequester requester =
        (key, annotation) -> {
          requests.put(key, annotation.value());
          return new StepOutcome.Unchanged();
        };
    var shop = new ClusterKey("default", "shop");

    assertTrue(new ForceRetry(requester).force(shop, Instant.EPOCH).succeeded());

    assertEquals(Map.of(shop, "1970-01-01T00:00:00Z"), requests);
  }
}
