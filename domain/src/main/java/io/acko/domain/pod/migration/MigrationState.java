package io.acko.domain.pod.migration;

import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.pod.ConfLines;
import java.time.Duration;
import java.util.Optional;

/**
 * What the migration agent knows between two steps, apart from the {@link ChangedSettings}. "The
 * limit" is the server's {@code migrate-max-num-incoming}.
 *
 * @param ownLimit the administrator's limit, which returns when a request has ended
 * @param keptLimit the limit of the present phase; someone else has set any other value
 * @param since the server's uptime when the phase began
 * @param fullSize the number of Aerospike nodes at which a hold ends
 * @param fastKey the cluster key of the last migration that ran faster
 * @param reason why the settings are being restored. It is only logged, and is not in the file
 */
public record MigrationState(
    MigrationPhase phase,
    long ownLimit,
    long keptLimit,
    Duration since,
    long fullSize,
    String fastKey,
    Optional<String> reason) {
  static final long SERVER_DEFAULT_LIMIT = 4;

  /** Returns the state beside a server that has just started with this configuration. */
  public static MigrationState atStart(ConfLines conf) {
    long limit =
        conf.lines().stream()
            .filter(words -> words.size() > 1 && words.getFirst().equals(MigrationRequest.INCOMING))
            .flatMap(words -> Numerals.decimal(words.get(1)).stream())
            .reduce(SERVER_DEFAULT_LIMIT, (_, later) -> later);
    return new MigrationState(
        MigrationPhase.IDLE, limit, limit, Duration.ZERO, 0, "0", Optional.empty());
  }

  /** Returns whether no request is in force, and nobody has changed the limit. */
  public boolean isIdleWith(ServiceSettings settings) {
    return phase == MigrationPhase.IDLE && settings.limit() == keptLimit;
  }

  boolean hasLasted(Duration time, ClusterStatistics cluster) {
    return cluster.uptime().minus(since).compareTo(time) >= 0;
  }

  MigrationState adopting(long limit) {
    return new MigrationState(phase, limit, limit, since, fullSize, fastKey, reason);
  }

  MigrationState expecting(long size, ClusterStatistics cluster) {
    return new MigrationState(
        MigrationPhase.EXPECTING, ownLimit, 0, cluster.uptime(), size, fastKey, Optional.empty());
  }

  MigrationState fast(long limit, ClusterStatistics cluster) {
    return new MigrationState(
        MigrationPhase.FAST,
        ownLimit,
        limit,
        cluster.uptime(),
        fullSize,
        cluster.key(),
        Optional.empty());
  }

  MigrationState away(ClusterStatistics cluster) {
    return entering(MigrationPhase.AWAY, keptLimit, cluster, Optional.empty());
  }

  MigrationState restoring(String why, ClusterStatistics cluster) {
    return entering(MigrationPhase.RESTORING, keptLimit, cluster, Optional.of(why));
  }

  MigrationState idle(ClusterStatistics cluster) {
    return entering(MigrationPhase.IDLE, ownLimit, cluster, Optional.empty());
  }

  private MigrationState entering(
      MigrationPhase next, long limit, ClusterStatistics cluster, Optional<String> why) {
    return new MigrationState(next, ownLimit, limit, cluster.uptime(), fullSize, fastKey, why);
  }
}
