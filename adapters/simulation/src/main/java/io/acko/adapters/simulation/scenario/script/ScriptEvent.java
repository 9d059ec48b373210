package io.acko.adapters.simulation.scenario.script;

import java.time.Duration;

/**
 * An action and its trigger. Events run in file order.
 *
 * @param place the location in the file, for error messages
 */
public record ScriptEvent(String place, Moment moment, ScriptAction deed) {

  /** The condition that triggers an event. */
  public sealed interface Moment {
    /** A time after the cluster first became ready. */
    record At(Duration since) implements Moment {}

    /** The cluster is stable or hibernated. */
    record Settled() implements Moment {}

    /** The operator has deleted a pod that is not ready again yet. */
    record Rolling() implements Moment {}
  }
}
