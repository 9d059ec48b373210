package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.engine.World;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.application.port.kubernetes.LiveVersionReader.Unread;
import io.acko.application.reconcile.PortRequest;
import io.acko.application.reconcile.PortResponse;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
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
import java.util.TreeMap;

/**
 * That retries stopped is told once for each time that they stop; nothing is told twice of one
 * state of the cluster; and of a cluster for which nobody does anything little is told in an hour.
 */
public final class EventDedupOracle implements Oracle {
  private static final List<String> OPENINGS = List.of("PermanentError", "CircuitBreakerActive");
  private static final Duration HOUR = Duration.ofHours(1);
  private static final int MOST_OF_ONE_REASON = 40;

  private final World world;
  private final OracleViolations findings;
  private final Map<String, Integer> told = new TreeMap<>();
  private final Map<String, Integer> openings = new TreeMap<>();
  private final Map<String, Long> stateWhenTold = new TreeMap<>();
  private final Map<String, Deque<Instant>> lately = new TreeMap<>();
  private final Map<ClusterKey, ResourceVersion> newestSeen = new TreeMap<>();
  private long state;
  private long generation;
  private int openingsSeen;

  public EventDedupOracle(World world, OracleViolations findings) {
    this.world = world;
    this.findings = findings;
  }

  @Override
  public void changed(StoreChange change) {
    if (!change.isOf(Kinds.EVENT)) {
      state++;
    }
    if (change.isOf(Kinds.CLUSTER)) {
      Uid uid = change.after().uid();
      openings.put(uid.text(), change.after().clusterStatus().breaker().openings());
    } else if (change.isOf(Kinds.EVENT)
        && change.by() == StoreWriter.OPERATOR
        && change.kind() == StoreChange.Kind.ADDED) {
      told(change.after());
    }
  }

  /** What the user said before, and the operator sees only now, is another state to it. */
  @Override
  public void answered(ClusterKey key, PortRequest call, PortResponse answer) {
    if (answer instanceof PortResponse.Sighted(ReadResult.Found(var view))
        && view.resource().generation() != generation) {
      generation = view.resource().generation();
      lately.clear();
      state++;
    }
    // So is a further opening of the breaker, whose end is another transition.
    if (answer instanceof PortResponse.Sighted(ReadResult.Found(var view))
        && view.resource().status().breaker().openings() != openingsSeen) {
      openingsSeen = view.resource().status().breaker().openings();
      state++;
    }
    if (mayHaveOutdatedStatus(key, call, answer)) {
      state++;
    }
  }

  /**
   * Events are best effort, so the operator may repeat one while its cached status may be outdated:
   * after a status write did not succeed, after an uncached read failed, or when a cache regressed.
   */
  private boolean mayHaveOutdatedStatus(ClusterKey key, PortRequest call, PortResponse answer) {
    if (answer instanceof PortResponse.Sighted(ReadResult.Found(var view))) {
      ResourceVersion seen = view.resource().version();
      return !seen.equals(newestSeen.merge(key, seen, (a, b) -> b.isAtLeast(a) ? b : a));
    }
    if (call instanceof PortRequest.Publish
        && answer instanceof PortResponse.Ran(StepOutcome outcome)) {
      return !(outcome instanceof StepOutcome.Done || outcome instanceof StepOutcome.Unchanged);
    }
    return answer instanceof PortResponse.Rechecked(Unread _);
  }

  /** What it told and did not come to write down, the next process tells again. */
  @Override
  public void died() {
    state++;
  }

  private void told(StoredObject event) {
    String reason = event.written().text("reason").orElse("");
    String uid = about(event.written());
    String message = event.written().text("message").orElse("");
    if (OPENINGS.contains(reason)) {
      int count = told.merge(uid, 1, Integer::sum);
      // The event comes just before the status that counts it.
      if (count > openings.getOrDefault(uid, 0) + 1) {
        findings.report(this, count + " openings told, " + openings.get(uid) + " recorded");
      }
    }
    Deque<Instant> times = lately.computeIfAbsent(uid + reason, _ -> new ArrayDeque<>());
    times.addLast(world.now());
    while (times.getFirst().plus(HOUR).isBefore(world.now())) {
      times.removeFirst();
    }
    // Events live for an hour: what happens again after that is news.
    Long before = stateWhenTold.put(uid + reason + message, state);
    if (before != null && before == state && times.size() > 1) {
      findings.report(this, reason + " is told again of the same state: " + message);
    }
    if (times.size() > MOST_OF_ONE_REASON) {
      findings.report(this, reason + " is told " + times.size() + " times within an hour");
    }
  }

  /** Events that came over the wire tell whom they are about in the words of the API. */
  private static String about(JsonObject event) {
    return event.text("regarding").or(() -> event.text("involvedObject", "uid")).orElse("");
  }
}
