package io.acko.domain.disruption.facts;

import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.observation.KubernetesNodeHealth;
import io.acko.domain.observation.NodeOutage;
import io.acko.domain.status.DisruptionType;
import java.util.List;

/**
 * What a disruption does to the cluster: which pods stop, what the cluster loses with them, and
 * whether they return.
 *
 * <p>{@code Invariants} selects the safety checks from this value alone. Two disruptions with the
 * same effect therefore get the same checks, whatever their reasons are.
 *
 * @param pods the pods that stop while the others keep running; empty if all stop together
 * @param skipsMigrations whether the disruption may start during migrations. That is so if the
 *     migrations cannot finish without the disruption (see {@link StalledMigrations}), or if the
 *     pod's volume is already gone
 */
public record Effect(List<String> pods, Stops stops, Returns returns, boolean skipsMigrations) {
  /** No pod stops. */
  public static final Effect NONE = new Effect(List.of(), Stops.MEMBER, Returns.WITH_VOLUMES);

  /** What the cluster loses when the pods stop. */
  public enum Stops {
    /** A server that is part of the cluster. */
    MEMBER,
    /**
     * A pod that is not a working member, but whose server or volume may hold the last replica of
     * some records.
     */
    UNREADY_POD,
    /** Like {@link #UNREADY_POD}, but its kubelet cannot confirm that the server has ended. */
    LOST_POD,
    /** The stored records of a server that cannot start, which a refill empties. */
    STORED_COPY,
    /**
     * The cluster loses nothing that needs protection: the pods have no records, the records stay
     * on their volumes, other pods have current copies of a stopped pod's records, or the user
     * accepts their loss.
     */
    NOTHING
  }

  /** Whether the pods return, and with which storage. {@code SuccessorStorage} has the details. */
  public enum Returns {
    /**
     * The pods return with their volumes, except the volumes that the spec says to empty or to
     * replace.
     */
    AS_SPECIFIED,
    /** The pods return with all their volumes, as after an eviction. */
    WITH_VOLUMES,
    /** The pods return together, with their PVCs, when the hibernation ends. */
    ON_RESUME,
    /** The pods and their storage are gone. */
    NEVER
  }

  /** Creates an effect that waits for migrations. */
  public Effect(List<String> pods, Stops stops, Returns returns) {
    this(pods, stops, returns, false);
  }

  /** Returns what the request would do to the cluster as it is now. */
  public static Effect of(DisruptionRequest request, SafetyContext cluster) {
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

  /** Returns whether a running member restarts in order to end stalled migrations. */
  public boolean endsStall() {
    return skipsMigrations && stops == Stops.MEMBER;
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
    boolean harmless = needsNoStableCluster && ReplacementLoss.of(cluster, pod).isEmpty();
    return unused || harmless ? Stops.NOTHING : Stops.UNREADY_POD;
  }

  /** Returns what the cluster loses when a scale-down removes this pod. */
  private static Stops removed(String pod, SafetyContext cluster) {
    if (cluster.facts(pod).data() == PodFacts.Data.NONE) {
      return Stops.NOTHING;
    }
    return cluster.isServing(pod) ? Stops.MEMBER : Stops.UNREADY_POD;
  }

  /** Returns whether a broken pod is created again. */
  public boolean replacesBrokenPod() {
    return stops != Stops.MEMBER && returns == Returns.AS_SPECIFIED;
  }

  /**
   * Returns whether this disruption fixes a fault that may keep the cluster from becoming stable.
   */
  public boolean repairs() {
    return replacesBrokenPod() || endsStall();
  }

  /**
   * Returns whether the cluster loses a copy of records that it may still need: a working member
   * stops while the others run, or a pod that may have data is removed permanently.
   */
  public boolean takesCopyAway() {
    return returns == Returns.NEVER
        ? stops != Stops.NOTHING
        : stops == Stops.MEMBER && !pods.isEmpty();
  }

  /**
   * Returns whether the state of the other nodes must be checked. That is always so for the removal
   * of a pod, which cannot be undone.
   */
  public boolean reliesOnCluster() {
    return stops != Stops.NOTHING || returns == Returns.NEVER;
  }
}
