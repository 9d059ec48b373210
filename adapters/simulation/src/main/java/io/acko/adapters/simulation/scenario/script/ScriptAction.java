package io.acko.adapters.simulation.scenario.script;

import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.domain.json.JsonObject;
import java.time.Duration;
import java.util.List;

/** A user action or a fault in a simulation. */
public sealed interface ScriptAction {

  /**
   * Replaces the spec.
   *
   * @param description the description for the timeline
   */
  record Apply(JsonObject spec, String description) implements ScriptAction {}

  /**
   * Cordons and drains a Kubernetes node.
   *
   * @param place a node name, or the name of a pod on that node
   */
  record Drain(String place) implements ScriptAction {}

  /** Fails a Kubernetes node with all its pods. */
  record FailNode(String place) implements ScriptAction {}

  /** Makes a drained or failed Kubernetes node schedulable again. */
  record RestoreNode(String place) implements ScriptAction {}

  /** Kills a pod's Aerospike server. */
  record Crash(String pod) implements ScriptAction {}

  /** Deletes a pod. */
  record Delete(String pod) implements ScriptAction {}

  /**
   * Fails the operator's API writes for some time.
   *
   * @param kinds the kinds of object whose writes fail; empty for all
   */
  record ApiErrors(String description, ApiFault fault, Duration duration, List<String> kinds)
      implements ScriptAction {
    public ApiErrors {
      kinds = List.copyOf(kinds);
    }
  }

  /** Checks the cluster without changing it. */
  record Expect(Expectation expectation) implements ScriptAction {}

  /** Requests a retry, as {@code acko force-reconcile} does. */
  record Force() implements ScriptAction {}

  /** Crashes and restarts the operator. */
  record OperatorCrash() implements ScriptAction {}
}
