package io.acko.adapters.simulation.scenario.script;

import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.adapters.simulation.scenario.TrueClusterHealth;
import io.acko.domain.status.Category;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.List;
import java.util.Optional;

/** Checks whether a scenario has finished all pending work. */
public final class QuiescenceCheck {
  private final SimulationEnvironment env;
  private final ScriptedNodes nodes;
  private final ScriptedApiFaults apiFaults;

  QuiescenceCheck(SimulationEnvironment env, ScriptedNodes nodes, ScriptedApiFaults apiFaults) {
    this.env = env;
    this.nodes = nodes;
    this.apiFaults = apiFaults;
  }

  /**
   * Whether the spec is applied, the cluster is stable and no fault is active. Runs after every
   * event, so the cheap checks come first.
   */
  public boolean isQuiescent() {
    return isCompleted()
        && env.operator().isAlive()
        && env.operator().lease().isLeader()
        && apiFaults.isInactive()
        && !nodes.isDraining()
        && new TrueClusterHealth(env).isHealthy()
        && env.aerospike().mesh().running().stream().noneMatch(Server::isCutOff);
  }

  /** Whether the cluster is hibernated as requested. */
  public boolean isHibernated() {
    return hasReached(ClusterPhase.HIBERNATED) && apiFaults.isInactive();
  }

  /**
   * Whether nothing more happens unless a person acts. Unlike {@link #isQuiescent}, this is also
   * true for a cluster that is hibernated, is paused or waits for the user's decision.
   */
  boolean isSettled() {
    return isQuiescent() || isHibernated() || hasReached(ClusterPhase.PAUSED) || waitsForPerson();
  }

  private boolean waitsForPerson() {
    ClusterStatus status = status();
    // In these two cases the operator may continue without a person: an API fault ends by itself,
    // and the pods of a failed Kubernetes node are removed after some minutes.
    if (!apiFaults.isInactive() || status.problem(Reason.KUBERNETES_NODE_DOWN).isPresent()) {
      return false;
    }
    return status.problems().stream().anyMatch(QuiescenceCheck::needsDecision)
        || (nodes.isDraining() && status.problem(Reason.EVICTION_WOULD_LOSE_DATA).isPresent());
  }

  /** Whether a problem holds up a change until a person acts. */
  public static boolean needsDecision(Problem problem) {
    return problem.is(Category.BLOCKED)
        || problem.reason() == Reason.PERMANENT_ERROR
        || problem.reason() == Reason.AWAITING_CANARY_APPROVAL;
  }

  /** Describes what is still pending. */
  public String pendingWork() {
    if (!env.operator().isAlive()) {
      return "the operator is not running";
    }
    List<String> unscheduled =
        env.kubernetes().store().list(Kinds.POD).stream()
            .filter(pod -> pod.pod().node().isEmpty())
            .map(pod -> pod.key().name())
            .toList();
    if (!unscheduled.isEmpty()) {
      return "no Kubernetes node can schedule " + String.join(", ", unscheduled);
    }
    if (nodes.isDraining()) {
      return "a Kubernetes node is still draining";
    }
    ClusterStatus status = status();
    if (!isCompleted()) {
      String phase = status.phase().map(ClusterPhase::text).orElse("no phase yet");
      return status.phaseReason().isEmpty() ? phase : phase + ", " + status.phaseReason();
    }
    return apiFaults.isInactive()
        ? "the Aerospike cluster is not stable"
        : "an API server fault is still active";
  }

  private boolean isCompleted() {
    return hasReached(ClusterPhase.COMPLETED);
  }

  private boolean hasReached(ClusterPhase phase) {
    ClusterStatus status = status();
    return status.phase().equals(Optional.of(phase))
        && status.observedGeneration()
            == env.user().cluster().map(StoredObject::generation).orElse(-1L);
  }

  ClusterStatus status() {
    return env.user().cluster().map(StoredObject::clusterStatus).orElse(ClusterStatus.NONE);
  }
}
