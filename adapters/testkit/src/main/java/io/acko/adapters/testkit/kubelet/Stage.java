package io.acko.adapters.testkit.kubelet;

import java.time.Instant;

/** The state of a pod's containers. */
sealed interface Stage {

  /** The containers are waiting to start. */
  record Creating(String reason, String message) implements Stage {}

  /** All containers are running. */
  record Running(Instant since) implements Stage {}

  /** The Aerospike container has terminated and will restart. */
  record Crashed(End end, Instant retryAt) implements Stage {}

  /** The pod has terminated. */
  record Ended(End end) implements Stage {}

  /** The termination of a container. */
  record End(Instant started, Instant at, int exitCode, String reason, String message) {}
}
