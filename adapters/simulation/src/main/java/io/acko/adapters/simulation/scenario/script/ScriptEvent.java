package io.acko.adapters.simulation.scenario.script;

import java.time.Duration;

/**
 * An action and its trigger. Events run in file order.
 *
 * @param place the location in the file, for error messages
 */
public record ScriptEvent(String place, Trigger trigger, ScriptAction action) {

  /** The condition that triggers an event. */
  public sealed interface Trigger {
    /** A time after the cluster first became ready. */
    record At(Duration since) implements Trigger {}

    /** The cluster is stable or hibernated. */
    record Settled() implements Trigger {}

    /** The operator has deleted a pod that is not ready again yet. */
    record Rolling() implements Trigger {}
  }
}
