package io.acko.domain.disruption.tracking;

import io.acko.domain.disruption.checks.IneffectiveRestarts;
import io.acko.domain.disruption.facts.PodOrigin;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.status.DisruptionState;
import java.util.Collections;
import java.util.TreeMap;

/**
 * Counts the restarts that left a pod outdated, so that {@link IneffectiveRestarts} can end a loop.
 */
final class IneffectiveRestartTracker {
  private IneffectiveRestartTracker() {}

  /**
   * Records each pod that is still outdated after its restart. The entry stays until the pod is up
   * to date, the pod template changes or the user forces a retry.
   */
  static DisruptionState track(DisruptionState state, SafetyContext context) {
    // Maps the UID of each new, outdated pod to the pod's name. A name therefore occurs once for
    // each restart that had no effect.
    TreeMap<String, String> all = new TreeMap<>(state.ineffectiveRestarts());
    boolean isForced = context.observed().resource().retryToken().isPresent();
    all.values().removeIf(name -> isForced || isResolved(context, name));
    state.journal().active().stream()
        .flatMap(current -> current.pods().entrySet().stream())
        .flatMap(
            old ->
                context.pod(old.getKey()).filter(pod -> !pod.uid().equals(old.getValue())).stream())
        .filter(pod -> PodOrigin.isOutdatedOnCurrentTemplate(context, pod))
        .filter(
            pod ->
                Collections.frequency(all.values(), pod.name())
                    < IneffectiveRestarts.MAX_FOR_COPIED_FILE)
        .forEach(pod -> all.put(pod.uid().text(), pod.name()));
    return state.withIneffectiveRestarts(all);
  }

  /**
   * Returns whether the earlier restarts of this pod can be forgotten. That is so in three cases:
   *
   * <ul>
   *   <li>The pod no longer belongs to a rack.
   *   <li>The pod template has changed since the pod was created.
   *   <li>The pod is up to date, and its server has started. Before that start, it is unknown which
   *       configuration file the pod has copied.
   * </ul>
   */
  private static boolean isResolved(SafetyContext context, String name) {
    return context.topology().forPod(name).isEmpty()
        || context
            .pod(name)
            .filter(
                pod ->
                    (context.revisions().isCurrent(name) && pod.isServerStarted())
                        || PodOrigin.isFromEarlierTemplate(context, pod))
            .isPresent();
  }
}
