package io.acko.adapters.simulation.scenario.script;

import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.domain.json.JsonObject;
import java.time.Duration;

/** What somebody does to a cluster, or what befalls it. */
public sealed interface ScriptAction {

  /**
   * Its owner gives it another spec.
   *
   * @param words what is told of it
   */
  record Apply(JsonObject spec, String words) implements ScriptAction {}

  /**
   * Its pods are evicted from a node, which takes no more.
   *
   * @param place a node, or a pod that runs on it
   */
  record Drain(String place) implements ScriptAction {}

  /** A node is gone with everything on it. */
  record Lose(String place) implements ScriptAction {}

  /** A node that was drained or lost takes pods again. */
  record Back(String place) implements ScriptAction {}

  /** The server in a pod ends by itself. */
  record Crash(String pod) implements ScriptAction {}

  /** Somebody deletes a pod. */
  record Delete(String pod) implements ScriptAction {}

  /**
   * The API server answers a share of the operator's writes with something else, for a while.
   *
   * @param share from 0 to 1
   */
  record ApiTrouble(String words, ApiFault fault, double share, Duration length)
      implements ScriptAction {}

  /** The server in a pod answers so much later, for a while. */
  record Slow(String pod, Duration by, Duration length) implements ScriptAction {}

  /** Its owner asks for one trial. */
  record Force() implements ScriptAction {}

  /** The process of the operator ends and is started again. */
  record OperatorCrash() implements ScriptAction {}

  /** The operator cannot write any more, and another takes over a while later. */
  record LeaderChange() implements ScriptAction {}
}
