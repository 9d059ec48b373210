package io.acko.domain.disruption.facts;

import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.Effect.Returns;
import io.acko.domain.disruption.facts.Effect.Stops;
import io.acko.domain.observation.KubernetesNodeHealth;
import io.acko.domain.observation.NodeOutage;
import io.acko.domain.status.DisruptionType;
import java.util.List;

/**
 * Determines the {@link Effect} of a requested disruption. The same request can have different
 * effects: a scale-down, for example, may remove a working member or a pod that never started.
 */
public final class EffectClassifier {
  private EffectClassifier() {}

  /** Returns what the request would do to the cluster as it is now. */
  public static Effect classify(DisruptionRequest request, SafetyContext cluster) {
    List<String> pods = request.pods();
    return switch (request.type()) {
      case DisruptionType.Restart _ ->
          new Effect(
              pods,
              Stops.MEMBER,
              Returns.AS_SPECIFIED,
              StalledMigrations.endsWithRestartOf(cluster, pods));
      case DisruptionType.Repair repair
          when !repair.replacesLostPod() && RefillRequest.repairs(cluster, request.pod()) ->
          repair(request.pod(), Stops.STORED_COPY, cluster);
      case DisruptionType.Repair repair ->
          repair(
              request.pod(),
              repair.replacesLostPod() ? Stops.LOST_POD : replaced(request.pod(), cluster),
              cluster);
      case DisruptionType.ScaleDown _ ->
          new Effect(pods, removed(request.pod(), cluster), Returns.NEVER);
      case DisruptionType.Hibernation _ ->
          new Effect(
              List.of(),
              cluster.neverFormed() || cluster.givesUpAllRecordsInHibernation()
                  ? Stops.NOTHING
                  : Stops.MEMBER,
              Returns.ON_RESUME);
    };
  }

  /**
   * Returns the effect of a repair. A repair normally waits until the other nodes have copied the
   * records of the broken pod. If another node fails meanwhile, the broken pod's storage is then
   * still there. The wait is skipped if that storage is already gone. It is also skipped if the
   * nodes have no room for the copy, because the wait would never end.
   */
  private static Effect repair(String pod, Stops stops, SafetyContext cluster) {
    boolean skipsMigrations =
        stops != Stops.NOTHING
            && AbsentMembers.of(cluster)
                .filter(absent -> !absent.remaining().contains(pod))
                .filter(absent -> isVolumeGone(pod, cluster) || absent.cannotBeCopied(cluster))
                .isPresent();
    return new Effect(List.of(pod), stops, Returns.AS_SPECIFIED, skipsMigrations);
  }

  private static boolean isVolumeGone(String pod, SafetyContext cluster) {
    return cluster.hasLostVolume(pod)
        || cluster
            .pod(pod)
            .flatMap(one -> NodeOutage.of(cluster.observed(), one))
            .filter(outage -> outage.node().state() == KubernetesNodeHealth.State.DELETED)
            .isPresent();
  }

  /** Returns what the cluster loses when this broken pod is deleted and created again. */
  private static Stops replaced(String pod, SafetyContext cluster) {
    PodFacts facts = cluster.facts(pod);
    boolean unused =
        cluster.neverFormed()
            && (facts.data() != PodFacts.Data.UNKNOWN
                || cluster.acceptsInAllNamespaces(Loss.onlyOn(List.of(pod))));
    boolean needsNoStableCluster =
        switch (facts.membership()) {
          // An orphan's server still runs, so an unknown state of another node blocks its stop.
          case ORPHAN ->
              cluster.observed().servers().stream()
                  .allMatch(server -> cluster.node(server.pod()).known().isPresent());
          case REFUSED -> facts.data() == PodFacts.Data.NONE;
          case NEVER_JOINED, STOPPED -> !cluster.hasLostVolume(pod);
          case ISOLATED, UNREADY, MEMBER -> false;
        };
    boolean harmless =
        (needsNoStableCluster || KillLoops.isStartingAgain(cluster, pod))
            && ReplacementLoss.of(cluster, pod).isEmpty();
    return unused || harmless ? Stops.NOTHING : Stops.UNREADY_POD;
  }

  /** Returns what the cluster loses when a scale-down removes this pod. */
  private static Stops removed(String pod, SafetyContext cluster) {
    if (cluster.facts(pod).data() == PodFacts.Data.NONE) {
      return Stops.NOTHING;
    }
    return cluster.isServing(pod) ? Stops.MEMBER : Stops.UNREADY_POD;
  }
}
