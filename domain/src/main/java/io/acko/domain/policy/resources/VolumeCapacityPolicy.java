package io.acko.domain.policy.resources;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;

/**
 * Delays a configuration with more or larger data files until the PVCs have grown. The files are
 * sparse, so a server would start even if its volume is too small for them. It would then abort
 * when the volume is full (server 8.1.2).
 */
public final class VolumeCapacityPolicy implements ReconcilePolicy {
  private static final String REMOVED = " (or keep the old files until its rack is gone)";

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    ObservedCluster observed = context.observed();
    List<String> small =
        context.pvcs().all().stream()
            .filter(pvc -> pvc.isTooSmall(observed) && pvc.getsLargerFiles(observed))
            .filter(pvc -> !pvc.growsAtNextMount(observed, context.now()))
            .map(
                pvc ->
                    pvc.describeSize(observed)
                        + (context.spec().rack(pvc.rack()).isEmpty() ? REMOVED : ""))
            .toList();
    return small.isEmpty()
        ? new PolicyResult.InSync()
        : PolicyResult.waitFor(
            Reason.WAITING_FOR_VOLUME_EXPANSION,
            "The larger data files wait for their volumes: " + String.join("; ", small),
            Duration.ofMinutes(1));
  }
}
