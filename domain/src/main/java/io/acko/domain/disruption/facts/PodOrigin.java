package io.acko.domain.disruption.facts;

import io.acko.domain.observation.ObservedPod;
import io.acko.domain.state.topology.DesiredRevision;
import io.acko.domain.state.topology.RackStatefulSet;
import java.util.Optional;

/**
 * Determines whether a pod was created from the current pod template of its StatefulSet. The
 * methods return false until the StatefulSet controller has observed that template.
 */
public final class PodOrigin {
  private PodOrigin() {}

  /**
   * Returns whether the pod is outdated although it was created from the current template. A pod
   * whose configuration was changed at runtime does not count, because a restart does undo that
   * change.
   */
  public static boolean isOutdatedOnCurrentTemplate(SafetyContext context, ObservedPod pod) {
    return !context.revisions().isCurrent(pod.name())
        && pod.containers().appliedSettings().isEmpty()
        && revision(context, pod.name()).filter(one -> one.isTemplateOf(pod)).isPresent();
  }

  /** Returns whether the pod template has changed since the pod was created. */
  public static boolean isFromEarlierTemplate(SafetyContext context, ObservedPod pod) {
    return revision(context, pod.name()).filter(one -> !one.isTemplateOf(pod)).isPresent();
  }

  private static Optional<DesiredRevision> revision(SafetyContext context, String pod) {
    return context
        .topology()
        .forPod(pod)
        .filter(RackStatefulSet::isObserved)
        .map(set -> DesiredRevision.of(set.object()));
  }
}
