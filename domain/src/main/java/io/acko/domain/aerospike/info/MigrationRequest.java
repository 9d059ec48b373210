package io.acko.domain.aerospike.info;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A request to speed up or hold the migrations of one server for a while. The agent beside the
 * server carries out the request (ADR 0096).
 *
 * <p>A hold is a pause of migrations while a pod is away. It is used when the other Aerospike nodes
 * have no room for a copy of that pod's records.
 *
 * <p>Both the operator and other pods send requests, and the server's info port is the only channel
 * that they share. The sender therefore sets {@code migrate-max-num-incoming} to a reserved value,
 * which the agent reads. After a request for more speed, the reserved value stays set until the
 * agent has restored all settings. The agent confirms a hold by replacing the value with 0. It
 * refuses a request by putting the previous value back. No request ends a hold. Every other value,
 * also 0, is an administrator's: it returns when a request has ended, and stays if it was set
 * meanwhile.
 *
 * @param value the value of {@link #INCOMING}
 */
public record MigrationRequest(int value) {
  /** The lowest reserved value. */
  public static final int FIRST_VALUE = 161;

  /**
   * A request for a hold is this value plus the size of the complete cluster. For example, 173
   * holds migrations until the cluster has three Aerospike nodes again.
   */
  public static final int HOLD_BASE = 170;

  /** The highest reserved value. A cluster of the Community Edition has at most eight nodes. */
  public static final int LAST_VALUE = HOLD_BASE + 8;

  /** Requests a return to the normal migration speed. This request does not end a hold. */
  public static final MigrationRequest RESTORE = new MigrationRequest(FIRST_VALUE);

  /** The request with which an agent begins to adapt the speed of its own server. */
  public static final MigrationRequest FASTER = new MigrationRequest(163);

  /** The pods of release 0.2.0 can have each value up to this one during a higher speed. */
  private static final int LAST_SPEED_VALUE = 168;

  public static final String INCOMING = "migrate-max-num-incoming";
  public static final String THREADS = "migrate-threads";
  public static final String SLEEP = "migrate-sleep";

  /** The parameters that a request changes. */
  public static final List<String> PARAMETERS = List.of(INCOMING, THREADS, SLEEP);

  /** One request for each reserved value. */
  public static final List<MigrationRequest> ALL =
      IntStream.rangeClosed(FIRST_VALUE, LAST_VALUE).mapToObj(MigrationRequest::new).toList();

  /**
   * Returns the request to hold migrations until the cluster is complete again.
   *
   * @param fullSize the number of Aerospike nodes in the complete cluster; clamped to the range 1
   *     to 8
   */
  public static MigrationRequest holdUntil(int fullSize) {
    return new MigrationRequest(Math.clamp((long) HOLD_BASE + fullSize, HOLD_BASE + 1, LAST_VALUE));
  }

  /**
   * Returns the request that a value of {@link #INCOMING} stands for; empty if the value is not
   * reserved.
   */
  public static Optional<MigrationRequest> of(int value) {
    return value >= FIRST_VALUE && value <= LAST_VALUE
        ? Optional.of(new MigrationRequest(value))
        : Optional.empty();
  }

  /** Like {@link #of}, but takes the value as text. */
  public static Optional<MigrationRequest> parse(String text) {
    return ALL.stream().filter(one -> String.valueOf(one.value).equals(text)).findFirst();
  }

  /**
   * Returns the request that is currently set on a server. The result is empty if no request is
   * set, or if the server did not report {@link #INCOMING}. A confirmed hold is no longer a
   * request; see {@link #isHeld}.
   */
  public static Optional<MigrationRequest> in(RunningConfig config) {
    return config.text(RunningConfig.SERVICE, INCOMING).flatMap(MigrationRequest::parse);
  }

  /**
   * Returns whether a server has the settings of a hold. An administrator can also apply these
   * settings manually.
   */
  public static boolean isHeld(RunningConfig config) {
    return config.has(RunningConfig.SERVICE, INCOMING, "0")
        && config.has(RunningConfig.SERVICE, THREADS, "0");
  }

  /** Returns whether a hold or an administrator keeps a server from sending or receiving. */
  public static boolean isPaused(RunningConfig config) {
    return config.has(RunningConfig.SERVICE, INCOMING, "0")
        || config.has(RunningConfig.SERVICE, THREADS, "0");
  }

  /** Returns the cluster size that ends the requested hold; empty for any other request. */
  public Optional<Integer> fullSize() {
    return value > HOLD_BASE ? Optional.of(value - HOLD_BASE) : Optional.empty();
  }

  public boolean raisesSpeed() {
    return value > RESTORE.value && value <= LAST_SPEED_VALUE;
  }

  public AdminCommand command() {
    return new AdminCommand.SetConfig(
        SetConfigCommand.of(new GetConfigContext.Service(), INCOMING, value));
  }
}
