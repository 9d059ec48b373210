package io.acko.domain;

import io.acko.domain.breaker.Breaker;
import io.acko.domain.document.MapValue;
import io.acko.domain.ledger.Ledger;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Phase;
import io.acko.domain.template.TemplateSnapshot;
import java.util.Optional;

/** Statuses that differ from another in a field or two. */
public final class Statuses {
  private Statuses() {}

  public static ClusterStatus remembering(ClusterStatus status, Ledger ledger) {
    return status.toBuilder().ledger(ledger).build();
  }

  public static ClusterStatus observing(ClusterStatus status, long generation) {
    return status.toBuilder().observedGeneration(generation).build();
  }

  public static ClusterStatus applied(ClusterStatus status, MapValue spec) {
    return status.toBuilder().appliedSpec(Optional.of(spec)).build();
  }

  public static ClusterStatus keeping(ClusterStatus status, TemplateSnapshot copy) {
    return status.toBuilder().templateSnapshot(Optional.of(copy)).build();
  }

  public static ClusterStatus showing(
      ClusterStatus status, Optional<Phase> phase, Breaker breaker) {
    return status.toBuilder().phase(phase).breaker(breaker).build();
  }
}
