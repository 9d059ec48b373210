package io.acko.domain.policy.rollout;

import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.scaleup.ScaleUpCalculator;
import io.acko.domain.state.scaleup.StalePvcCheck;
import io.acko.domain.status.Reason;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds the first stale PVC that blocks a scale-up. A stale PVC was left behind by an earlier pod,
 * so a new pod would start with its outdated records.
 */
final class BlockedScaleUp {
  private BlockedScaleUp() {}

  static Optional<PolicyResult> of(ReconcileContext context) {

    List<Rack> racks = context.spec().racks();
    List<Integer> replicas = ScaleUpCalculator.replicas(context.observed());
    return IntStream.range(0, racks.size())
        .filter(i -> replicas.get(i) < context.spec().rackSizes().get(i))
        .filter(
            i -> !mayBeCurrent(context, context.names().pod(racks.get(i).id(), replicas.get(i))))
        .mapToObj(i -> StalePvcCheck.blocker(context.observed(), racks.get(i), replicas.get(i)))
        .flatMap(Optional::stream)
        .findFirst()
        .map(why -> PolicyResult.waitFor(Reason.STALE_PVC, why));
  }

  /**
   * The report advises deleting a PVC, so it is left out while that PVC may have the last copies.
   */
  private static boolean mayBeCurrent(ReconcileContext context, String pod) {
    return context.pvcs().all().stream()
        .filter(pvc -> pvc.pod().equals(pod))
        .anyMatch(pvc -> context.safety().mayBeCurrent(pvc));
  }
}
