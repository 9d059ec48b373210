package io.acko.domain.disruption.checks;

import io.acko.domain.disruption.facts.PodOrigin;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.observation.ObservedPod;
import java.util.Collections;
import java.util.List;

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
  public static final int MAX_FOR_COPIED_FILE = 3;

  private IneffectiveRestarts() {}

  /**
   * Blocks another restart of a pod whose restarts had no effect, unless the pod must restart for a
   * different reason.
   */
  static List<String> check(SafetyContext context) {
    return context
        .targetPods()
        .filter(
            pod ->
                hasReachedLimit(context, pod)
                    && PodOrigin.isOutdatedOnCurrentTemplate(context, pod))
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
}
