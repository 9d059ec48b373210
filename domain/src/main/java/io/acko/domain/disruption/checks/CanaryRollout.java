package io.acko.domain.disruption.checks;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.topology.DesiredRevision;
import io.acko.domain.state.topology.PodSpecHash;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import java.util.List;
import java.util.Optional;

/**
 * Pauses a rolling restart after its first pod until the user approves the rollout.
 *
 * <p>The approval annotation holds a hash of the desired revision, so it is valid for one rollout
 * only and needs no stored state. Reverting to the previously applied spec needs no approval.
 */
public final class CanaryRollout {
  /** The annotation that approves a rollout. Its value must be the {@linkplain #target target}. */
  static final String APPROVAL_ANNOTATION = PersistedKey.APPROVE_CANARY.key();

  private CanaryRollout() {}

  /**
   * Returns the hash of the desired revision of all racks. It does not depend on the operator
   * version.
   */
  private static String target(RackTopology topology) {
    StringBuilder revisions = new StringBuilder();
    for (RackStatefulSet set : topology.statefulSets()) {
      DesiredRevision desired = DesiredRevision.of(set.object());
      revisions.append(set.id()).append(' ').append(desired.image()).append(' ');
      revisions.append(desired.configHash()).append(' ').append(desired.podSpecHash()).append('\n');
    }
    return JsonDigest.of(revisions.toString());
  }

  static List<String> checkApproved(SafetyContext context) {
    ClusterResource resource = context.observed().resource();
    String target = target(context.topology());
    return isRollout(context) && !isApproved(context) && resource.lifecycle().hasCanary()
        ? first(context).map(pod -> approvalMessage(pod, resource.key(), target)).stream().toList()
        : List.of();
  }

  /**
   * Predicts whether the rollout will wait for an approval before it restarts this pod. It assumes
   * that another pod, the canary, already runs the new spec by then.
   */
  public static boolean willPause(SafetyContext context, String pod) {
    ClusterResource resource = context.observed().resource();
    if (!resource.lifecycle().hasCanary()) {
      return false;
    }
    RackStatefulSet set = context.topology().forPod(pod).orElseThrow();
    Rack rack = resource.rack(set.id());
    String configHash = ServerConfig.of(resource.spec(), rack).hash(resource.names());
    String podSpecHash = PodSpecHash.digest(resource.spec(), rack);
    boolean isApplied =
        resource
            .appliedSpec()
            .filter(before -> hasHashes(resource.names(), before, set, configHash, podSpecHash))
            .isPresent();
    return !isApplied && !(set.hasTemplateOf(resource) && isApproved(context));
  }

  /** Returns whether the disruption stops a pod that does not run the desired revision yet. */
  static boolean isRollout(SafetyContext context) {
    return context.targets().stream().anyMatch(pod -> !context.revisions().isCurrent(pod));
  }

  private static boolean isApproved(SafetyContext context) {
    return target(context.topology())
        .equals(context.observed().resource().annotations().get(APPROVAL_ANNOTATION));
  }

  private static String approvalMessage(String pod, ClusterKey cluster, String target) {
    return pod
        + " runs the new revision, and spec.lifecycle.canary pauses the rollout. A pod "
        + "that is drained meanwhile also returns with the new revision. To "
        + "continue, run: kubectl annotate --overwrite -n "
        + cluster.namespace()
        + " asc "
        + cluster.name()
        + " "
        + APPROVAL_ANNOTATION
        + "="
        + target;
  }

  /**
   * Finds the canary: a ready pod that already runs the new revision. Only racks that have changed
   * since the last fully applied spec are searched.
   */
  private static Optional<String> first(SafetyContext context) {
    Optional<ClusterSpec> before = context.observed().resource().appliedSpec();
    return context.topology().statefulSets().stream()
        .filter(
            set ->
                before.filter(spec -> isTheSame(context.observed().names(), spec, set)).isEmpty())
        .flatMap(set -> set.pods().reversed().stream())
        .flatMap(name -> context.pod(name).stream())
        .filter(pod -> pod.isServerReady() && context.revisions().isCurrent(pod.name()))
        .map(ObservedPod::name)
        .findFirst();
  }

  private static boolean isTheSame(ObjectNames names, ClusterSpec before, RackStatefulSet set) {
    DesiredRevision desired = DesiredRevision.of(set.object());
    return hasHashes(names, before, set, desired.configHash(), desired.podSpecHash());
  }

  private static boolean hasHashes(
      ObjectNames names,
      ClusterSpec before,
      RackStatefulSet set,
      String configHash,
      String podSpecHash) {
    Optional<Rack> rack = before.rack(set.id());
    return rack.filter(
            one ->
                ServerConfig.of(before, one).hash(names).equals(configHash)
                    && PodSpecHash.digest(before, one).equals(podSpecHash))
        .isPresent();
  }
}
