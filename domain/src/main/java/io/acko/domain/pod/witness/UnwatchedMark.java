package io.acko.domain.pod.witness;

import io.acko.domain.api.PersistedKey;
import java.time.Duration;
import java.util.Optional;

/**
 * Where a pod marks a data file or raw device while no agent watches its server. The witness and
 * the notes of late deletes may be outdated then, so the mark forbids an erasure.
 *
 * <p>An agent that is killed or frozen cannot write the mark itself. The supervisor therefore
 * copies the agent's state to these places, and takes silence for {@link #SET}.
 *
 * @param path a marker file, or the device itself
 * @param block the position in it, in units of {@link #BLOCK_BYTES}
 */
public record UnwatchedMark(String path, long block) {
  public static final int BLOCK_BYTES = 512;

  /** The text of the mark. Zero bytes follow it, and a block of only zeros is no mark. */
  public static final String SET = "unwatched";

  /** The line with which an agent confirms its last check. A stop without it sets the mark. */
  public static final String CHECKED = "checked";

  /** How often an agent reports its state to the supervisor. */
  public static final Duration REPORT_PERIOD = Duration.ofSeconds(1);

  /** An agent counts as frozen after a silence of this length. */
  public static final Duration SILENCE = Duration.ofSeconds(5);

  /**
   * An agent that still reports has stopped watching once a round has taken this long, as on a
   * volume that hangs. While its own server is silent, a round ends every five seconds.
   */
  private static final Duration LONGEST_ROUND = Duration.ofSeconds(10);

  /** On a device, the mark follows the witness in the last page of the header. */
  public static UnwatchedMark of(String dataPath, boolean isDevice) {
    return isDevice
        ? new UnwatchedMark(
            dataPath, (StoredWitness.DEVICE_OFFSET + StoredWitness.DEVICE_LENGTH) / BLOCK_BYTES)
        : new UnwatchedMark(dataPath + PersistedKey.UNWATCHED_DATA_FILE.key(), 0);
  }

  public long offset() {
    return block * BLOCK_BYTES;
  }

  /** Only zeros are no mark. A write to a full disk leaves an empty file, which counts as one. */
  public static boolean isSet(String content) {
    return content.isEmpty() || content.chars().anyMatch(one -> one != 0);
  }

  /**
   * Returns whether an agent still watches its server.
   *
   * @param lastRound when its last round ended, by its own clock; empty if that left a note
   *     outdated
   */
  public static boolean isWatching(Optional<Duration> lastRound, Duration now) {
    return lastRound.filter(end -> !hasHung(end, now)).isPresent();
  }

  /** Returns whether a round that began at {@code start} takes so long that it misses events. */
  public static boolean hasHung(Duration start, Duration now) {
    return now.minus(start).compareTo(LONGEST_ROUND) >= 0;
  }

  /** Returns the line with which an agent reports its state. */
  public static String report(boolean isWatching) {
    return isWatching ? "" : SET;
  }
}
