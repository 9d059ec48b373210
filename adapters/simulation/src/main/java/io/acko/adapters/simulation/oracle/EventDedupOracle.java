package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.application.port.kubernetes.LiveVersionReader.Failed;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.application.reconcile.ReconcileRunResult;
import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.ReconcileResult;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the operator emits no needless events:
 *
 * <ul>
 *   <li>Each opening of the circuit breaker emits one event.
 *   <li>A trial that fails with a transient error emits no event.
 *   <li>No event repeats while the state is unchanged.
 *   <li>The number of events per reason and hour is limited.
 * </ul>
 */
public final class EventDedupOracle implements Oracle {
  private static final String TRANSIENT_OPENING = "CircuitBreakerActive";
  private static final List<String> OPENINGS = List.of("PermanentError", TRANSIENT_OPENING);
  private static final Duration HOUR = Duration.ofHours(1);
  private static final int MAX_PER_REASON = 40;

  private final SimulationEngine engine;
  private final OracleViolations violations;

  /** How many breaker openings were emitted as events, by cluster UID. */
  private final Map<String, Integer> emitted = new TreeMap<>();

  /** How many breaker openings the stored status counts, by cluster UID. */
  private final Map<String, Integer> openings = new TreeMap<>();

  /** How often each breaker has opened, including after trials whose status write failed. */
  private final Map<String, Integer> unsavedOpenings = new TreeMap<>();

  private final Map<String, Opening> lastOpening = new TreeMap<>();
  private final Map<String, Long> stateAtLastEvent = new TreeMap<>();
  private final Map<String, Deque<Instant>> recent = new TreeMap<>();
  private final Map<ClusterKey, ResourceVersion> newestSeen = new TreeMap<>();

  /**
   * A counter that rises whenever something happens that allows the operator to repeat an event.
   */
  private long state;

  private long generation;
  private int openingsSeen;
  private int upgrades;

  /** Each change of a pod's readiness justifies one more event. */
  private int readinessChanges;

  /** Each forced retry justifies one more event, because the retry can open the breaker again. */
  private int forcedRetries;

  public EventDedupOracle(SimulationEngine engine, OracleViolations violations) {
    this.engine = engine;
    this.violations = violations;
  }

  @Override
  public void changed(StoreChange change) {
    if (!change.isOf(Kinds.EVENT)) {
      state++;
    }
    if (change.isOfDatabasePod() && change.before().pod().ready() != change.after().pod().ready()) {
      readinessChanges++;
    }
    if (change.isOf(Kinds.CLUSTER)) {
      Optional<String> force = change.after().annotation(ForceRetryAnnotation.ANNOTATION);
      if (change.by() == StoreWriter.USER
          && force.isPresent()
          && !force.equals(change.before().annotation(ForceRetryAnnotation.ANNOTATION))) {
        forcedRetries++;
      }
      Uid uid = change.after().uid();
      openings.put(uid.text(), change.after().clusterStatus().breaker().openCount());
    } else if (change.isOf(Kinds.EVENT)
        && change.by() == StoreWriter.OPERATOR
        && change.kind() == StoreChange.Kind.ADDED) {
      emitted(change.after());
    }
  }

  /** A generation that the operator observes late is also a state change. */
  @Override
  public void onResponse(ClusterKey key, IoRequest call, IoResponse response) {
    if (response instanceof IoResponse.Observed(ReadResult.Found(var view))
        && view.resource().generation() != generation) {
      generation = view.resource().generation();
      recent.clear();
      state++;
    }
    // A new opening of the breaker is also a state change.
    if (response instanceof IoResponse.Observed(ReadResult.Found(var view))
        && view.resource().status().breaker().openCount() != openingsSeen) {
      openingsSeen = view.resource().status().breaker().openCount();
      state++;
    }
    if (mayHaveOutdatedStatus(key, call, response)) {
      state++;
      if (call instanceof IoRequest.UpdateStatus(var resource, var _, var status)
          && !(resource.status().breaker().state() instanceof BreakerClosedState)) {
        unsavedOpenings.merge(resource.uid().text(), status.breaker().openCount(), Math::max);
      }
    }
  }

  /**
   * Returns whether the operator's cached status may be outdated. This happens after a failed
   * status write, after a failed uncached read, or when a cache returns to an older version. Events
   * are best effort, so the operator may then repeat an event.
   */
  private boolean mayHaveOutdatedStatus(ClusterKey key, IoRequest call, IoResponse response) {
    if (response instanceof IoResponse.Observed(ReadResult.Found(var view))) {
      ResourceVersion seen = view.resource().version();
      return !seen.equals(newestSeen.merge(key, seen, (a, b) -> b.isAtLeast(a) ? b : a));
    }
    if (call instanceof IoRequest.UpdateStatus
        && response instanceof IoResponse.Executed(StepOutcome outcome)) {
      return !(outcome instanceof StepOutcome.Done || outcome instanceof StepOutcome.Unchanged);
    }
    return response instanceof IoResponse.VersionsRead(Failed _);
  }

  @Override
  public void onReconcileEnd(ClusterKey key, ReconcileRunResult end) {
    boolean isTrial =
        end.report().decision().flatMap(decision -> decision.breaker().opening()).isPresent();
    List<ClusterEvent> events =
        end.report().result().map(ReconcileResult::events).orElse(List.of());
    if (isTrial && events.stream().anyMatch(event -> event.reason().equals(TRANSIENT_OPENING))) {
      violations.reportNonBlocking(this, "a failed trial emitted " + TRANSIENT_OPENING);
    }
  }

  /** An upgrade is a new input, so the breaker opens again. */
  @Override
  public void upgradedFrom(String version) {
    upgrades++;
  }

  /** A former leader's event is about the state that it saw before it was paused. */
  @Override
  public void onDelayedWriteStart(ClusterKey key) {
    state++;
  }

  @Override
  public void onDelayedWriteEnd(ClusterKey key) {
    state++;
  }

  /** After a crash, the operator may repeat an event whose status update was not written. */
  @Override
  public void onCrash() {
    state++;
  }

  private void emitted(StoredObject event) {
    String reason = event.written().text("reason").orElse("");
    String uid = about(event.written());
    String message = event.written().text("message").orElse("");
    if (OPENINGS.contains(reason)) {
      Opening opening =
          new Opening(
              openings.getOrDefault(uid, 0),
              upgrades + "/" + generation + message.replaceAll("\\d", ""));
      Opening previous = lastOpening.put(uid, opening);
      int count = emitted.merge(uid, opening.replaces(previous) ? 0 : 1, Integer::sum);
      // The event precedes the status update that counts it.
      if (count
          > Math.max(openings.getOrDefault(uid, 0), unsavedOpenings.getOrDefault(uid, 0)) + 1) {
        violations.reportNonBlocking(
            this,
            count
                + " breaker openings emitted as events, "
                + openings.get(uid)
                + " recorded in the status");
      }
    }
    Deque<Instant> times = recent.computeIfAbsent(uid + reason, _ -> new ArrayDeque<>());
    times.addLast(engine.now());
    while (times.getFirst().plus(HOUR).isBefore(engine.now())) {
      times.removeFirst();
    }
    // Events expire after an hour, so a later repetition is allowed.
    Long before = stateAtLastEvent.put(uid + reason + message, state);
    if (before != null && before == state && times.size() > 1) {
      violations.reportNonBlocking(
          this, reason + " was emitted again for the same state: " + message);
    }
    if (times.size() > MAX_PER_REASON + readinessChanges + forcedRetries) {
      violations.reportNonBlocking(
          this, reason + " was emitted " + times.size() + " times within an hour");
    }
  }

  /**
   * An opening that was reported by an event.
   *
   * @param recorded the number of openings in the stored status at that time
   * @param cause the number of upgrades, the generation, and the message without times and counts
   */
  private record Opening(int recorded, String cause) {
    /** Whether the previous opening was never stored, and this one has another cause. */
    boolean replaces(@Nullable Opening previous) {
      return previous != null && previous.recorded == recorded && !previous.cause.equals(cause);
    }
  }

  /**
   * Returns the UID of the object that the event is about. Events received over HTTP have it in
   * {@code involvedObject}.
   */
  private static String about(JsonObject event) {
    return event.text("regarding").or(() -> event.text("involvedObject", "uid")).orElse("");
  }
}
