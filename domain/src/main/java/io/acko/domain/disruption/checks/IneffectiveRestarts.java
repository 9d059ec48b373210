package io.acko.domain.disruption.checks;

import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.state.topology.DesiredRevision;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.status.DisruptionState;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Prevents an endless loop of restarts (ADR 0067).
 *
 * <p>The operator restarts a pod that is outdated. The new pod can be outdated too, for example if
 * a mutating webhook changes its annotations. Another restart would have the same result, so the
 * operator does not restart that pod again for the same pod template.
 */
public final class IneffectiveRestarts {

  /**
   * The number of restarts allowed for a pod that runs the wrong configuration file. A pod copies
   * that file from the ConfigMap when it starts. If the ConfigMap was being updated at that moment,
   * the pod may have copied another version, so a retry can help (ADR 0021).
   */
  private static final int MAX_FOR_COPIED_FILE = 3;

  private IneffectiveRestarts() {}

  /**
   * Records each pod that is still outdated after its restart. The entry stays until the pod is up
   * to date, the pod template changes or the user forces a retry.
   */
  public static DisruptionState track(DisruptionState state, SafetyContext context) {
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
        .filter(pod -> isOutdatedOnCurrentTemplate(context, pod))
        .filter(pod -> Collections.frequency(all.values(), pod.name()) < MAX_FOR_COPIED_FILE)
        .forEach(pod -> all.put(pod.uid().text(), pod.name()));
    return state.withIneffectiveRestarts(all);
  }

  /**
   * Blocks another restart of a pod whose restarts had no effect, unless the pod must restart for a
   * different reason.
   */
  static List<String> check(SafetyContext context) {
    return context
        .targetPods()
        .filter(pod -> hasReachedLimit(context, pod) && isOutdatedOnCurrentTemplate(context, pod))
        .filter(pod -> !PodChecks.needsRestartAnyway(context, pod))
        .map(
            pod ->
                pod.name()
                    + " was restarted for revision "
                    + pod.revision().name().orElse("")
                    + " and is still outdated. Stop mutating admission from changing its acko.io"
                    + " annotations or its ConfigMap volume, then run acko force-reconcile")
        .toList();
  }

  private static boolean hasReachedLimit(SafetyContext context, ObservedPod pod) {
    boolean copiedOtherFile = !pod.runningHash().equals(pod.revision().configHash());
    return Collections.frequency(
            context.operatorState().disruption().ineffectiveRestarts().values(), pod.name())
        >= (copiedOtherFile ? MAX_FOR_COPIED_FILE : 1);
  }

  /**
   * Returns whether the pod is outdated although it was created from the current template. A pod
   * whose configuration was changed at runtime does not count, because a restart does undo that
   * change.
   */
  private static boolean isOutdatedOnCurrentTemplate(SafetyContext context, ObservedPod pod) {
    return !context.revisions().isCurrent(pod.name())
        && pod.containers().appliedSettings().isEmpty()
        && revision(context, pod.name()).filter(one -> one.isTemplateOf(pod)).isPresent();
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
                        || revision(context, name)
                            .filter(one -> !one.isTemplateOf(pod))
                            .isPresent())
            .isPresent();
  }

  private static Optional<DesiredRevision> revision(SafetyContext context, String pod) {
    return context
        .topology()
        .forPod(pod)
        .filter(RackStatefulSet::isObserved)
        .map(set -> DesiredRevision.of(set.object()));
  }
}
