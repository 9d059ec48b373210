package io.acko.adapters.testkit.kubelet;

import java.time.Instant;

/** The state of a pod's containers. */
sealed interface ContainerPhase {

  /** The containers are waiting to start. */
  record Creating(String reason, String message) implements ContainerPhase {}

  /** All containers are running. */
  record Running(Instant since) implements ContainerPhase {}

  /** The Aerospike container has terminated and will restart. */
  record Crashed(End end, Instant retryAt) implements ContainerPhase {}

  /** The pod has terminated. */
  record Ended(End end) implements ContainerPhase {}

  /** The termination of a container. */
  record End(Instant started, Instant at, int exitCode, String reason, String message) {}
}
