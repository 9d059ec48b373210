package io.acko.adapters.simulation.scenario;

/** The observed effect of a change, most disruptive first. */
enum Seen {
  /** Validation rejects it; without the webhook it opens the breaker. */
  REFUSED,
  /** The operator waits and reports why. */
  HELD,
  /** A StatefulSet was added or removed. */
  RACKS,
  /** Pods were added or removed. */
  SCALE,
  /** Pods were restarted. */
  ROLL,
  /** Running servers were reconfigured. */
  LIVE,
  /** Only the pod template changed. */
  NEXT_POD,
  /** Only other objects changed. */
  OBJECTS,
  /** No immediate effect, but {@link Day} has a different trace. */
  LATER,
  /** Only the status changed. */
  STATUS,
  NOTHING
}
