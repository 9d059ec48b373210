package io.acko.adapters.simulation.scenario.timeline;

import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.operator.OperatorListener;
import io.acko.adapters.simulation.scenario.timeline.EventLog.Actor;
import io.acko.adapters.simulation.scenario.timeline.EventLog.Entry;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.application.reconcile.ReconcileRunResult;
import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.BreakerHalfOpenState;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileResult;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.ClusterStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Records store changes and operator writes as timeline entries. */
public final class EventLogRecorder implements StoreChange.Listener, OperatorListener {
  private final SimulationEngine engine;
  private final ObjectStore store;
  private final ClusterKey cluster;
  private final List<Entry> entries = new ArrayList<>();
  private final List<Attempt> attempts = new ArrayList<>();
  private int entriesBeforeReconcile;

  /** Creates a recorder. The caller registers it with the store and the operator. */
  public EventLogRecorder(SimulationEngine engine, ObjectStore store, ClusterKey cluster) {
    this.engine = engine;
    this.store = store;
    this.cluster = cluster;
  }

  public List<Entry> entries() {
    return entries;
  }

  List<Attempt> attempts() {
    return attempts;
  }

  @Override
  public void onReconcileStart(ClusterKey key) {
    entriesBeforeReconcile = entries.size();
  }

  @Override
  public void onReconcileEnd(ClusterKey key, ReconcileRunResult end) {
    Optional<ReconcileResult> result = end.report().result();
    if (result.isEmpty() || result.get().status().isEmpty()) {
      return;
    }
    ReconcileDecision decision = end.report().decision().orElseThrow();
    CircuitBreaker stored = decision.observed().resource().status().breaker();
    CircuitBreaker after = result.get().status().get().breaker();
    boolean failed = after.state().failures() > decision.breaker().state().failures();
    boolean recovered = after.isClean() && !stored.isClean();
    if (!failed && !recovered) {
      return;
    }
    Attempt attempt = new Attempt(engine.clock().elapsed(), kind(decision, result.get()), failed);
    if (attempt.kind() == Attempt.Kind.TRIAL) {
      // The breaker was half-open during this reconcile. Its entries still say "Open", because
      // they copy the status, which is written only after the trial. Correct them now.
      entries.subList(entriesBeforeReconcile, entries.size()).replaceAll(Entry::duringTrial);
    }
    attempts.add(attempt);
    add(Actor.OPERATOR, attempt.text());
  }

  private static Attempt.Kind kind(ReconcileDecision decision, ReconcileResult result) {
    if (decision.breaker().state() instanceof BreakerHalfOpenState) {
      return Attempt.Kind.TRIAL;
    }
    return result.usedTokens().isEmpty() ? Attempt.Kind.REGULAR : Attempt.Kind.FORCED;
  }

  @Override
  public void changed(StoreChange change) {
    if (change.isOf(Kinds.EVENT) && change.kind() == StoreChange.Kind.ADDED) {
      StoredObject event = change.after();
      add(
          change.by() == StoreWriter.OPERATOR ? Actor.OPERATOR : Actor.KUBERNETES,
          "event "
              + event.body().text("reason").orElse("")
              + ": "
              + event.body().text("message").orElse(""));
    }
    if (change.isOf(Kinds.POD)) {
      pod(change);
    }
    if (change.isOf(Kinds.CLUSTER) && change.kind() == StoreChange.Kind.MODIFIED) {
      phase(change);
    }
  }

  @Override
  public void onResponse(ClusterKey key, IoRequest call, IoResponse response) {
    if (call instanceof IoRequest.Write(var _, var step)
        && response instanceof IoResponse.Executed(StepOutcome outcome)) {
      switch (outcome) {
        case StepOutcome.Done _ -> add(Actor.OPERATOR, verb(step) + " " + step.target());
        case StepOutcome.Failed(var failure) ->
            add(
                Actor.OPERATOR,
                "could not write " + step.target() + ": " + failure.reason().text());
        case StepOutcome.Conflict(String why) ->
            add(Actor.OPERATOR, "write conflict on " + step.target() + ": " + why);
        case StepOutcome.Deferred(String why, var _, _) ->
            add(Actor.OPERATOR, "deferred " + step.target() + ": " + why);
        case StepOutcome.Unchanged _ -> {}
      }
    }
  }

  private void pod(StoreChange change) {
    boolean before = change.kind() != StoreChange.Kind.ADDED && change.before().pod().ready();
    boolean after = change.kind() != StoreChange.Kind.DELETED && change.after().pod().ready();
    if (before != after) {
      add(Actor.KUBERNETES, "pod " + change.key().name() + (after ? " is ready" : " is not ready"));
    }
  }

  private void phase(StoreChange change) {
    ClusterStatus before = change.before().clusterStatus();
    ClusterStatus after = change.after().clusterStatus();
    if (!before.phase().equals(after.phase())) {
      add(
          Actor.OPERATOR,
          "phase "
              + after.phase().map(phase -> phase.text()).orElse("-")
              + ": "
              + after.phaseReason());
    }
  }

  /** Adds an entry with the current state of the cluster. */
  public void add(Actor actor, String text) {
    ClusterStatus status =
        store
            .get(ObjectKey.of(cluster))
            .map(StoredObject::clusterStatus)
            .orElse(ClusterStatus.NONE);
    int ready =
        (int)
            store.list(Kinds.POD).stream()
                .filter(object -> object.pod().ready() && !object.isPreflightPod())
                .count();
    entries.add(
        new Entry(
            engine.clock().elapsed(),
            actor,
            text,
            switch (status.breaker().state()) {
              case BreakerClosedState _ -> "Closed";
              case BreakerOpenState _ -> "Open";
              case BreakerHalfOpenState _ -> "HalfOpen";
            },
            status.breaker().isClean() ? 0 : failedAttemptsInARow(),
            status.phase().map(phase -> phase.text()).orElse("-"),
            ready));
  }

  /**
   * Counts the consecutive failed attempts. The status cannot provide this number, because a
   * permanent failure raises the status's count to the threshold.
   */
  private int failedAttemptsInARow() {
    return (int) attempts.reversed().stream().takeWhile(Attempt::failed).count();
  }

  private static String verb(WriteStep step) {
    if (step instanceof WriteStep.RestartPod restart) {
      return restart.method() == WriteStep.RemovalMethod.EVICT ? "evicted" : "deleted";
    }
    return step instanceof WriteStep.Delete ? "deleted" : "wrote";
  }
}
