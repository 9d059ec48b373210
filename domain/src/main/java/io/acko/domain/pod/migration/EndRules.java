package io.acko.domain.pod.migration;

import io.acko.domain.pod.migration.MigrationAction.Enter;
import io.acko.domain.pod.migration.MigrationAction.Log;
import io.acko.domain.pod.migration.MigrationAction.ReplaceLimit;
import io.acko.domain.pod.migration.MigrationAction.UndoChanges;
import java.util.List;
import java.util.Optional;

/**
 * Decides when a hold or a higher speed ends, and how the server gets its own settings back. Each
 * method is for one {@link MigrationPhase}, and returns no actions if that phase continues.
 */
public final class EndRules {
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

  /**
   * Ends a higher speed together with its cause.
   *
   * @param objection why the speed must end although the migration goes on
   */
  public static List<MigrationAction> whileFast(
      MigrationState state, ClusterStatistics cluster, Optional<String> objection) {
    return cluster.key().equals(state.fastKey()) && cluster.migrates()
        ? objection.map(reason -> end(state, cluster, reason)).orElse(List.of())
        : end(state, cluster, "the migration has ended");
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
