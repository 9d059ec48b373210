package io.acko.adapters.simulation.scenario.script;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.adapters.simulation.scenario.TrueClusterHealth;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import java.util.List;
import java.util.Optional;

/** Whether anything of a rehearsal is still under way, and what. */
record QuiescenceCheck(
    SimulationEnvironment stage, ScriptedNodes nodes, ScriptedApiFaults weather) {

  /**
   * What is asked for has come about, the servers are whole, and no trouble goes on. Asked after
   * every event, so the cheap questions come first.
   */
  boolean holds() {
    return isCompleted()
        && stage.operator().isAlive()
        && stage.operator().lease().holds()
        && weather.isFair()
        && !nodes.isDraining()
        && new TrueClusterHealth(stage).holds();
  }

  /** The cluster sleeps as it was asked to: nothing is under way, but nothing can be read back. */
  boolean isAsleep() {
    return hasReached(ClusterPhase.HIBERNATED) && weather.isFair();
  }

  /** What is under way, in words. */
  String missing() {
    List<String> homeless =
        stage.kubernetes().store().list(Kinds.POD).stream()
            .filter(pod -> pod.pod().node().isEmpty())
            .map(pod -> pod.key().name())
            .toList();
    if (!homeless.isEmpty()) {
      return "no node has room for " + String.join(", ", homeless);
    }
    if (nodes.isDraining()) {
      return "a node is still being drained";
    }
    ClusterStatus status = status();
    if (!isCompleted()) {
      String phase = status.phase().map(ClusterPhase::text).orElse("no phase yet");
      return status.phaseReason().isEmpty() ? phase : phase + ", " + status.phaseReason();
    }
    return weather.isFair() ? "the servers are not one cluster at rest" : "the API server is ill";
  }

  private boolean isCompleted() {
    return hasReached(ClusterPhase.COMPLETED);
  }

  private boolean hasReached(ClusterPhase phase) {
    ClusterStatus status = status();
    return status.phase().equals(Optional.of(phase))
        && status.observedGeneration()
            == stage.user().cluster().map(StoredObject::generation).orElse(-1L);
  }

  private ClusterStatus status() {
    return stage.user().cluster().map(StoredObject::clusterStatus).orElse(ClusterStatus.NONE);
  }
}
