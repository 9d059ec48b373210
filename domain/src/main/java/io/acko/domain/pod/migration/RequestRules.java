package io.acko.domain.pod.migration;

import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.pod.migration.MigrationAction.Enter;
import io.acko.domain.pod.migration.MigrationAction.Log;
import io.acko.domain.pod.migration.MigrationAction.ReplaceLimit;
import io.acko.domain.pod.migration.MigrationAction.SetThreads;
import io.acko.domain.pod.migration.MigrationAction.UndoChanges;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides what the agent does when someone has changed its server's {@code
 * migrate-max-num-incoming}, which is called the limit here.
 *
 * <p>A reserved value is a {@link MigrationRequest}. The agent confirms a hold by setting {@code
 * migrate-threads} and then the limit to 0. It confirms a higher speed by leaving the limit as it
 * is. It refuses a request by putting the previous limit back. No request ends a hold.
 *
 * <p>Every other value, also 0, is an administrator's. It returns when a request has ended, and it
 * stays if it was set while a request was in force.
 */
public final class RequestRules {
  private RequestRules() {}

  /** Returns the actions for the present limit. There are none if the limit has not changed. */
  public static List<MigrationAction> answer(
      MigrationState state, ServiceSettings settings, ClusterStatistics cluster) {
    long limit = settings.limit();
    if (limit == state.keptLimit()) {
      return List.of();
    }
    Optional<MigrationRequest> request = settings.request();
    if (request.isEmpty() || limit == state.ownLimit()) {
      return List.of(new Enter(adopt(state, limit, cluster)));
    }
    Optional<Integer> fullSize = request.get().fullSize();
    if (fullSize.isPresent() && acceptsHold(state, fullSize.get(), cluster)) {
      return beginHold(state, limit, fullSize.get(), cluster);
    }
    if (request.get().raisesSpeed()
        && SpeedRules.hasDefaultSpeed(state, settings)
        && SpeedRules.isWorthwhile(state, cluster)) {
      return List.of(new Enter(state.fast(limit, cluster)));
    }
    ReplaceLimit putBack = new ReplaceLimit(limit, state.keptLimit());
    return request.get().equals(MigrationRequest.RESTORE) && state.phase() == MigrationPhase.FAST
        ? List.of(new Enter(state.restoring("that was requested", cluster)), putBack)
        : List.of(putBack);
  }

  private static MigrationState adopt(MigrationState state, long limit, ClusterStatistics cluster) {
    MigrationState adopted = state.adopting(limit);
    return state.phase() == MigrationPhase.FAST
        ? adopted.restoring(MigrationRequest.INCOMING + " was set", cluster)
        : adopted;
  }

  /** A request that is repeated while the pod is away must not extend the deadline. */
  private static boolean acceptsHold(
      MigrationState state, int fullSize, ClusterStatistics cluster) {
    return (cluster.size() < fullSize && state.phase() != MigrationPhase.AWAY)
        || (cluster.size() == fullSize && !cluster.migrates());
  }

  private static List<MigrationAction> beginHold(
      MigrationState state, long limit, int fullSize, ClusterStatistics cluster) {
    List<MigrationAction> actions = new ArrayList<>();
    // A hold that is renewed must not let migrations run for a moment.
    if (state.phase() != MigrationPhase.EXPECTING && state.phase() != MigrationPhase.AWAY) {
      actions.add(new UndoChanges());
    }
    actions.add(new SetThreads(0));
    actions.add(new Enter(state.expecting(fullSize, cluster)));
    actions.add(new Log("holding migrations while a pod is away"));
    actions.add(new ReplaceLimit(limit, 0));
    return List.copyOf(actions);
  }
}
