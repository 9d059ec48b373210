package io.acko.domain.pod.migration;

import io.acko.domain.pod.migration.MigrationAction.Enter;
import io.acko.domain.pod.migration.MigrationAction.Log;
import io.acko.domain.pod.migration.MigrationAction.ReplaceLimit;
import io.acko.domain.pod.migration.MigrationAction.SlowDownPeers;
import io.acko.domain.pod.migration.MigrationAction.UndoChanges;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Decides when a hold or a higher speed ends, and how the server gets its own settings back. Each
 * method is for one {@link MigrationPhase}, and returns no actions if that phase continues.
 */
public final class EndRules {
  /** Two or more blocks in the write queue of a file or device, or in that of its shadow. */
  private static final Pattern GROWN_WRITE_QUEUE = Pattern.compile("write_q=([2-9]|[0-9][0-9])");

  private EndRules() {}

  public static List<MigrationAction> whileExpecting(
      MigrationState state, ClusterStatistics cluster) {
    if (cluster.size() < state.fullSize()) {
      return List.of(new Enter(state.away(cluster)));
    }
    // A pod was added, or the pod has left and returned between two steps.
    if (cluster.size() > state.fullSize() || cluster.migrates()) {
      return end(state, cluster, sizeOf(cluster));
    }
    return state.hasLasted(MigrationTimes.DEPARTURE_TIMEOUT, cluster)
        ? end(state, cluster, "no pod has left")
        : List.of();
  }

  public static List<MigrationAction> whileAway(
      MigrationState state, ClusterStatistics cluster, HoldDeadline deadline) {
    if (cluster.size() >= state.fullSize()) {
      return end(state, cluster, sizeOf(cluster));
    }
    if (deadline.forbidsHolds()) {
      return state.hasLasted(MigrationTimes.UNCONFIRMED_HOLD, cluster)
          ? end(state, cluster, "the operator has told this pod not to hold them")
          : List.of();
    }
    return deadline
        .time()
        .filter(time -> state.hasLasted(time, cluster))
        .map(
            time ->
                end(state, cluster, "the pod has not returned within " + time.toSeconds() + " s"))
        .orElse(List.of());
  }

  /** If this returns no actions, {@link #forWriteQueue} can still end the higher speed. */
  public static List<MigrationAction> whileFast(MigrationState state, ClusterStatistics cluster) {
    boolean continues =
        cluster.key().equals(state.fastKey())
            && cluster.migrates()
            && !state.hasLasted(MigrationTimes.MAX_SPEED_TIME, cluster);
    return continues ? List.of() : end(state, cluster, "the migration has ended or its time is up");
  }

  /**
   * Ends a higher speed if the storage of an Aerospike namespace cannot keep up. The other nodes
   * send the records that fill the queue, so they must slow down too.
   *
   * @param statistics the response to {@code namespace/NAME}
   */
  public static List<MigrationAction> forWriteQueue(
      MigrationState state, ClusterStatistics cluster, String namespace, String statistics) {
    if (!GROWN_WRITE_QUEUE.matcher(statistics).find()) {
      return List.of();
    }
    String reason = "the write queue of namespace " + namespace + " has grown";
    return List.of(new SlowDownPeers(), new Enter(state.restoring(reason, cluster)));
  }

  /** The limit returns last, because it shows the operator that a request is still in force. */
  public static List<MigrationAction> whileRestoring(
      MigrationState state, ClusterStatistics cluster) {
    return List.of(
        new UndoChanges(),
        new ReplaceLimit(state.keptLimit(), state.ownLimit()),
        new Enter(state.idle(cluster)),
        new Log(
            "restored the migration settings"
                + state.reason().map(reason -> ", because " + reason).orElse("")));
  }

  private static String sizeOf(ClusterStatistics cluster) {
    return "the cluster has " + cluster.size() + " nodes";
  }

  private static List<MigrationAction> end(
      MigrationState state, ClusterStatistics cluster, String reason) {
    return List.of(new Enter(state.restoring(reason, cluster)));
  }
}
