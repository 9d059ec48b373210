package io.acko.domain.aerospike.info;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Asks the agent in a pod to change the migration settings of its server for a while (ADR 0096).
 *
 * <p>A request is a reserved value of {@code migrate-max-num-incoming}, because the info port is
 * the only channel that the operator and the other pods share. The value stays until the agent has
 * restored all settings, so it also shows that they are temporary.
 */
public enum MigrationRequest {
  /** The server accepts no partition from then on, and the agent stops its sending threads. */
  HOLD(0),
  /** Ends a hold or a higher speed. */
  RESTORE(161),
  /**
   * Three threads, without {@code migrate-sleep}. Each step above {@link #RESTORE} adds a thread.
   */
  FASTER(163),
  /** Eight threads, without {@code migrate-sleep}. */
  FASTEST(168);

  public static final String INCOMING = "migrate-max-num-incoming";
  public static final String THREADS = "migrate-threads";
  public static final String SLEEP = "migrate-sleep";

  /** The parameters that a request changes. */
  public static final List<String> PARAMETERS = List.of(INCOMING, THREADS, SLEEP);

  private final int value;

  MigrationRequest(int value) {
    this.value = value;
  }

  /** Returns the request that a server has; empty if it has none, or did not report it. */
  public static Optional<MigrationRequest> in(RunningConfig config) {
    String running = config.text(RunningConfig.SERVICE, INCOMING).orElse("");
    return Stream.of(values()).filter(one -> String.valueOf(one.value).equals(running)).findFirst();
  }

  /** Returns the value of {@link #INCOMING}. */
  public int value() {
    return value;
  }

  public boolean raisesSpeed() {
    return value > RESTORE.value;
  }

  public AdminCommand command() {
    return new AdminCommand.SetConfig(
        new SetConfigCommand("set-config:context=service;" + INCOMING + "=" + value));
  }
}
