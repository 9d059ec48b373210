package io.acko.domain.manifest;

import io.acko.domain.plan.Manifest;
import java.util.List;

/**
 * The variants of the preflight pod for one change. A preflight pod is a short-lived pod that tests
 * a change before any database pod is restarted. The variants differ only in their requests and
 * limits, and only one of them has to run.
 *
 * @param fullSize the pod with the requests and limits of a database pod
 * @param inOrder all pods, in the order in which they are tried. The full-size pod comes first if
 *     the change concerns resources or placement, and last otherwise
 */
public record PreflightPods(Manifest fullSize, List<Manifest> inOrder) {

  public PreflightPods {
    inOrder = List.copyOf(inOrder);
  }

  /**
   * Returns whether the full-size pod is tried first, so that the scheduler and admission check the
   * real resources.
   */
  public boolean startsAtFullSize() {
    return inOrder.getFirst().equals(fullSize);
  }

  /** Returns whether the given variant has lower limits than a database pod. */
  public boolean hasLowerLimits(Manifest pod) {
    return !SchedulingConstraints.read(pod.body().map("spec"))
        .limits()
        .equals(SchedulingConstraints.read(fullSize.body().map("spec")).limits());
  }
}
