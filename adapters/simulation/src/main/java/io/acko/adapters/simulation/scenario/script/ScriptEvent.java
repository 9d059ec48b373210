package io.acko.adapters.simulation.scenario.script;

import java.time.Duration;

/** An action and its trigger. Events run in the order of their list. */
public record ScriptEvent(Trigger trigger, ScriptAction action) {

  /** The condition that triggers an event. */
  public sealed interface Trigger {
    /** A time after the cluster first became ready. */
    record At(Duration since) implements Trigger {}

    /** The operator has deleted a pod that is not ready again yet. */
    record Rolling() implements Trigger {}
  }
}
