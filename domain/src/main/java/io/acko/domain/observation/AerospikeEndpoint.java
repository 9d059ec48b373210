package io.acko.domain.observation;

import io.acko.domain.api.Provisional;
import java.time.Duration;
import java.util.Optional;

/**
 * The address for info commands to a pod's Aerospike node.
 *
 * @param adminPort used if the server closes new connections to its service port
 */
@Provisional
public record AerospikeEndpoint(String pod, String host, int port, Optional<Integer> adminPort) {
  /**
   * The reason of an unknown reading if the server accepts a connection and then closes it. A
   * server does so, for example, when it has reached {@code proto-fd-max}.
   */
  public static final String CONNECTION_CLOSED =
      "the server closed the connection without a response";

  /** The reason of an unknown reading if no server listens, as during a cold start. */
  public static final String CONNECTION_REFUSED = "connection refused";

  private static final String TIMEOUT = "no response within ";

  /** Returns the reason of an unknown reading if connecting or the response took too long. */
  public static String timeout(Duration limit) {
    return TIMEOUT + limit.toMillis() + " ms";
  }

  /** Returns whether the reason of an unknown reading is a {@link #timeout}. */
  static boolean isTimeout(String reason) {
    return reason.startsWith(TIMEOUT);
  }

  /** Creates an endpoint without an admin port. */
  public AerospikeEndpoint(String pod, String host, int port) {
    this(pod, host, port, Optional.empty());
  }
}
