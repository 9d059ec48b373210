package io.acko.adapters.simulation.pod;

import io.acko.adapters.simulation.kubernetes.ObjectKey;
import java.util.function.Predicate;

/**
 * Kills agents between two of their actions. An action is a change of a file, of storage, or of a
 * server's setting.
 */
public final class AgentKills {
  /** Unwinds the step of a killed agent. No use case catches it. */
  static final class Killed extends RuntimeException {
    private static final long serialVersionUID = 1;

    Killed() {
      super(null, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    }
  }

  private Predicate<ObjectKey> kills = _ -> false;

  /** Asks the predicate before each action, with the agent's pod, whether the agent is killed. */
  public void before(Predicate<ObjectKey> kills) {
    this.kills = kills;
  }

  void beforeAction(ObjectKey pod) {
    if (kills.test(pod)) {
      throw new Killed();
    }
  }
}
