package io.acko.adapters.simulation.scenario.script;

import java.time.Duration;

/** An action and its trigger. Events run in the order of their list. */
public record ScriptEvent(Trigger trigger, ScriptAction action) {

  /** The condition that triggers an event. */
  public sealed interface Trigger {
    /**
     * Triggers at this time after the start of the timeline. The timeline starts when the initial
     * cluster is ready and its storage is filled.
     */
    record At(Duration since) implements Trigger {}

    /** Triggers when the operator has deleted a pod, and the replacement is not ready yet. */
    record Rolling() implements Trigger {}
  }
}
