package io.acko.domain.pod.migration;

import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.json.ApiEnum;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.speed.Speed;
import io.acko.domain.spec.MigrationSettings;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether the agent may raise the speed of its server, and which settings a speed needs.
 */
public final class SpeedRules {
  /** A server with fewer records finishes its part within seconds anyway. */
  public static final long MIN_RECORDS = 10_000;

  private static final long DEFAULT_SLEEP = 1;

  private SpeedRules() {}

  /** Reads {@link StartupFiles#MIGRATION_SPEED}, which the operator leaves out for the default. */
  public static MigrationSettings.Speed mode(Optional<String> entry) {
    return entry
        .flatMap(text -> ApiEnum.parse(MigrationSettings.Speed.values(), text.strip()))
        .orElse(MigrationSettings.Speed.AUTO);
  }

  /**
   * Returns false during a hold, and if the spec or an administrator has set a speed or a pause.
   */
  public static boolean hasDefaultSpeed(MigrationState state, ServiceSettings settings) {
    return state.phase() == MigrationPhase.IDLE
        && state.ownLimit() == MigrationState.SERVER_DEFAULT_LIMIT
        && settings.threads() == Speed.DEFAULT.threads();
  }

  public static boolean isDefaultSleep(long microseconds) {
    return microseconds == DEFAULT_SLEEP;
  }

  /**
   * A higher speed that has ended does not begin again in the same migration. A server that has
   * lost its cluster still reports the partitions that were left.
   */
  public static boolean isWorthwhile(MigrationState state, ClusterStatistics cluster) {
    return cluster.size() > 0
        && cluster.migrates()
        && cluster.records() >= MIN_RECORDS
        && !cluster.key().equals(state.fastKey());
  }

  /**
   * Sets the limit first. That lets more partitions arrive at once, and shows the operator that the
   * other settings are temporary. {@link RequestRules} then takes it like any request.
   */
  public static List<MigrationAction> request(MigrationState state) {
    return List.of(
        new MigrationAction.ReplaceLimit(state.ownLimit(), MigrationRequest.FASTER.value()));
  }

  /** Sets the sleep first, because it takes effect at once. */
  public static List<MigrationAction> change(Speed speed, long sleep) {
    return List.of(
        new MigrationAction.SetSleep(sleep), new MigrationAction.SetThreads(speed.threads()));
  }

  /**
   * Returns why a higher speed must end although its migration goes on.
   *
   * @param isSaved whether the state file is up to date, which a new agent needs to undo the
   *     changes
   */
  public static Optional<String> objection(
      MigrationSettings.Speed mode,
      ServiceSettings settings,
      ChangedSettings changes,
      boolean isSaved) {
    if (mode == MigrationSettings.Speed.UNCHANGED) {
      return Optional.of("the spec sets the speed");
    }
    if (settings.threads() != Speed.DEFAULT.threads()
        && changes.inForce(MigrationSetting.THREADS, settings.threads()).isEmpty()) {
      return Optional.of(MigrationRequest.THREADS + " was set");
    }
    return isSaved ? Optional.empty() : Optional.of("the agent cannot save its state");
  }
}
