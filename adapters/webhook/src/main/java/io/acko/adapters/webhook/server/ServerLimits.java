package io.acko.adapters.webhook.server;

import java.time.Duration;
import java.util.Map;

/**
 * Time and size limits for HTTP connections.
 *
 * <p>The JDK's server reads them from system properties once, at class initialization, so they must
 * be set before any server in this process is created.
 */
public final class ServerLimits {
  /** The time limit for receiving a request. It equals the API server's webhook timeout. */
  static final Duration REQUEST = Duration.ofSeconds(10);

  /**
   * The time limit for processing one admission review. It is less than the API server's 10-second
   * timeout, so that the API server receives the webhook's error message.
   */
  static final Duration REVIEW_TIMEOUT = Duration.ofSeconds(8);

  /**
   * How long an idle connection stays open. This is longer than the API server's 90-second idle
   * timeout, so that the API server closes the connection first. Otherwise it could send a request
   * while the webhook closes the connection, and the user's edit would fail.
   */
  private static final Duration IDLE = Duration.ofMinutes(2);

  /**
   * The maximum number of connections. It exceeds the number of ephemeral ports of one client, so a
   * single client cannot use up all connections. A connection that has never sent data uses no
   * thread or buffer.
   */
  private static final int CONNECTIONS = 40_000;

  private static final int HEADER_BYTES = 16 * 1024;
  private static final int HEADERS = 100;

  private ServerLimits() {}

  /** Sets the properties that are not already set. */
  public static void apply() {
    Map.of(
            "sun.net.httpserver.maxReqTime",
            REQUEST.toSeconds(),
            "sun.net.httpserver.maxRspTime",
            REQUEST.toSeconds(),
            "sun.net.httpserver.idleInterval",
            IDLE.toSeconds(),
            "sun.net.httpserver.maxReqHeaderSize",
            (long) HEADER_BYTES,
            "sun.net.httpserver.maxReqHeaders",
            (long) HEADERS,
            "jdk.httpserver.maxConnections",
            (long) CONNECTIONS)
        .forEach(
            (name, limit) -> {
              if (System.getProperty(name) == null) {
                System.setProperty(name, String.valueOf(limit));
              }
            });
  }
}
