package io.acko.domain.pod.start;

import io.acko.domain.observation.WaitingServers;
import java.util.Optional;

/**
 * Decides whether one of the {@link WaitingServers} must start again with other settings.
 *
 * <p>From version 8.2 on, a server listens but responds to no request until it has been in a
 * cluster ({@code service.c}). No command can then correct a setting that keeps it out. A new start
 * loses nothing, because such a server has accepted neither a write nor a migration.
 *
 * @param used the settings with which the server has started
 * @param outdated the requests in a row that got no response while those settings were outdated
 */
public record SilentRounds(ClusterSettings used, int outdated) {
  public static SilentRounds begin(ClusterSettings used) {
    return new SilentRounds(used, 0);
  }

  /**
   * Counts a request that got no response.
   *
   * @param current the settings with which the server would start now; empty if they are unknown
   */
  public SilentRounds afterSilence(Optional<ClusterSettings> current) {
    return new SilentRounds(
        used, current.filter(used::areOutdatedBy).isPresent() ? outdated + 1 : 0);
  }

  /** The server may be joining just now, and loading its records again can take hours. */
  public boolean requireNewStart() {
    return outdated >= WaitingServers.OUTDATED_ROUNDS;
  }
}
