package io.acko.adapters.simulation.scenario;

/** The observed effect of a change, most disruptive first. */
enum ObservedEffect {
  /** Validation rejects it; without the webhook it opens the breaker. */
  REJECTED,
  /** The operator waits and reports why. */
  BLOCKED,
  /** A StatefulSet was added or removed. */
  RACKS,
  /** Pods were added or removed. */
  SCALE,
  /** Pods were restarted. */
  ROLL,
  /** Running servers were reconfigured. */
  DYNAMIC_CONFIG,
  /** Only the pod template changed. */
  NEXT_POD,
  /** Only other objects changed. */
  OBJECTS,
  /** No immediate effect, but {@link LifecycleScenario} has a different trace. */
  LATER,
  /** Only the status changed. */
  STATUS,
  NOTHING
}
