package io.acko.domain.manifest;

import io.acko.domain.plan.Manifest;
import java.util.List;

/**
 * The pods that can test one revision. They differ only in their requests and limits, and one of
 * them is enough.
 *
 * @param fullSize the pod with the requests and limits of a database pod
 * @param inOrder all pods, in the order in which they are tried. The full-size pod comes first if
 *     the change concerns resources or placement, and last otherwise
 */
public record PreflightPods(Manifest fullSize, List<Manifest> inOrder) {

  public PreflightPods {
    inOrder = List.copyOf(inOrder);
  }

  /** Returns whether the scheduler and admission must judge the full-size pod. */
  public boolean startsAtFullSize() {
    return inOrder.getFirst().equals(fullSize);
  }

  /** Returns whether one of these pods has lower limits than a database pod. */
  public boolean hasLowerLimits(Manifest pod) {
    return !SchedulingConstraints.read(pod.body().map("spec"))
        .limits()
        .equals(SchedulingConstraints.read(fullSize.body().map("spec")).limits());
  }
}
