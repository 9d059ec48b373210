package io.acko.adapters.testkit.aerospike;

import java.time.Duration;

/** The network behaviour of a simulated server, for fault injection. */
public sealed interface ServerBehaviour {

  /** Responds normally. */
  record Normal() implements ServerBehaviour {}

  /** Accepts connections and reads requests, but never responds. */
  record Mute() implements ServerBehaviour {}

  /** Refuses new connections and resets open ones. */
  record Refusing() implements ServerBehaviour {}

  /**
   * Responds after the delay, as if the request had waited in the server's queue. If the delay
   * exceeds the server's time limit, the request times out.
   */
  record Slow(Duration delay) implements ServerBehaviour {}

  /** Returns the same text, usually an error, for every command. */
  record Failing(String answer) implements ServerBehaviour {}

  /**
   * Responds like an HTTP server. Parsed as an info header, the response declares a 792 MB body.
   */
  record Garbage() implements ServerBehaviour {}
}
