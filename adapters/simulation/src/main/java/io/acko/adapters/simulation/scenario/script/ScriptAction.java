package io.acko.adapters.simulation.scenario.script;

import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.domain.json.JsonObject;
import java.time.Duration;
import java.util.List;

/** A user action or a fault in a scenario file. */
public sealed interface ScriptAction {

  /**
   * Replaces the spec.
   *
   * @param description the description for the timeline
   * @param allowedLosses the namespaces in which the user accepts data loss for this change
   */
  record Apply(JsonObject spec, String description, List<String> allowedLosses)
      implements ScriptAction {
    public Apply {
      allowedLosses = List.copyOf(allowedLosses);
    }

    /** A change that may lose no data. */
    public Apply(JsonObject spec, String description) {
      this(spec, description, List.of());
    }
  }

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
   * Fails a fraction of the operator's API writes for some time.
   *
   * @param rate from 0 to 1
   * @param kinds the kinds of object whose writes fail; empty for all
   */
  record ApiErrors(
      String description, ApiFault fault, double rate, Duration duration, List<String> kinds)
      implements ScriptAction {
    public ApiErrors {
      kinds = List.copyOf(kinds);
    }

    /** Errors for every kind of object. */
    public ApiErrors(String description, ApiFault fault, double rate, Duration duration) {
      this(description, fault, rate, duration, List.of());
    }
  }

  /** Delays the responses of a pod's Aerospike server for some time. */
  record Slow(String pod, Duration by, Duration length) implements ScriptAction {}

  /** Checks the cluster without changing it. */
  record Expect(List<Expectation> expectations) implements ScriptAction {
    public Expect {
      expectations = List.copyOf(expectations);
    }
  }

  /** Requests a retry, as {@code acko force-reconcile} does. */
  record Force() implements ScriptAction {}

  /** Crashes and restarts the operator. */
  record OperatorCrash() implements ScriptAction {}

  /** Revokes the leader lease. A new leader takes over when it expires. */
  record LeaderChange() implements ScriptAction {}
}
