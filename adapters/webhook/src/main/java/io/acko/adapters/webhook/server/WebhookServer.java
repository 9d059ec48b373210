package io.acko.adapters.webhook.server;

import java.util.Optional;

/** The lifecycle of the admission server. Start it once and close it once. */
public interface WebhookServer extends AutoCloseable {

  /** Starts listening and reloading certificates. Does nothing if the webhook is disabled. */
  void start();

  /** Returns why the server is not ready, or empty if it is. */
  Optional<String> notReadyReason();

  /**
   * Returns whether all threads are occupied by reviews that never end. Only a restart fixes this.
   */
  default boolean isStuck() {
    return false;
  }

  /** Completes running requests and accepts no new ones. */
  @Override
  void close();
}
