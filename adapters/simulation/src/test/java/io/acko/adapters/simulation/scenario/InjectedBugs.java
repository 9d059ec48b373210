package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.kubernetes.FaultInjectingApi.Verb;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.operator.InjectedBug;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.Statuses;
import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Bugs to inject into the operator. */
final class InjectedBugs {
  private InjectedBugs() {}

  /** Reports writes of one kind as successful without performing them. */
  static InjectedBug fakingWrites(String kind) {
    return new InjectedBug() {
      @Override
      public Optional<IoResponse> fakeResponse(IoRequest call) {
        return call instanceof IoRequest.Write(var _, var step)
                && step.target().kind().kind().equals(kind)
            ? Optional.of(new IoResponse.Executed(new StepOutcome.Done(new ResourceVersion("1"))))
            : Optional.empty();
      }
    };
  }

  /** Modifies the status before it is written. */
  static InjectedBug alteringStatus(UnaryOperator<ClusterStatus> change) {
    return new InjectedBug() {
      @Override
      public IoRequest onRequest(IoRequest call) {
        return call instanceof IoRequest.UpdateStatus(var resource, var version, var status)
            ? new IoRequest.UpdateStatus(resource, version, change.apply(status))
            : call;
      }
    };
  }

  static ClusterStatus neverOpen(ClusterStatus status) {
    CircuitBreaker breaker = status.breaker();
    return breaker.state() instanceof BreakerOpenState
        ? with(
            status,
            status.phase(),
            new CircuitBreaker(BreakerClosedState.CLEAN, breaker.input(), breaker.openCount()))
        : status;
  }

  static ClusterStatus countingDouble(ClusterStatus status) {
    CircuitBreaker breaker = status.breaker();
    return breaker.state() instanceof BreakerClosedState closed && closed.failures() > 0
        ? with(
            status,
            status.phase(),
            new CircuitBreaker(
                new BreakerClosedState(
                    2 * closed.failures(),
                    closed.nextAttempt(),
                    closed.reportedReasons(),
                    closed.message()),
                breaker.input(),
                breaker.openCount()))
        : status;
  }

  /** Waits as long after transient failures as after a permanent one. */
  static ClusterStatus postponingTrials(ClusterStatus status) {
    CircuitBreaker breaker = status.breaker();
    if (!(breaker.state() instanceof BreakerOpenState open)) {
      return status;
    }
    BreakerOpenState later =
        new BreakerOpenState(
            open.cause(),
            open.reason(),
            open.message(),
            open.since(),
            open.since().plus(Duration.ofMinutes(30)),
            open.failures(),
            open.failedTrials());
    return with(
        status, status.phase(), new CircuitBreaker(later, breaker.input(), breaker.openCount()));
  }

  static ClusterStatus alwaysCompleted(ClusterStatus status) {
    return with(status, Optional.of(ClusterPhase.COMPLETED), status.breaker());
  }

  /** Counts a write conflict as a failure. */
  static InjectedBug countingConflicts() {
    return new InjectedBug() {
      @Override
      public IoResponse onResponse(IoRequest call, IoResponse response) {
        return call instanceof IoRequest.Write
                && response instanceof IoResponse.Executed(StepOutcome.Conflict(String why))
            ? new IoResponse.Executed(new StepOutcome.Failed(new Failure.Unexpected(why)))
            : response;
      }
    };
  }

  /** Hides new generations and annotations. */
  static InjectedBug ignoringChanges() {
    return new InjectedBug() {
      @Override
      public IoResponse onResponse(IoRequest call, IoResponse response) {
        return response instanceof IoResponse.Observed(ReadResult.Found(ObservedCluster view))
            ? new IoResponse.Observed(new ReadResult.Found<>(withoutChanges(view)))
            : response;
      }
    };
  }

  private static ObservedCluster withoutChanges(ObservedCluster view) {
    ClusterResource seen = view.resource();
    return ObservedCluster.of(
            new ClusterResource(
                seen.key(),
                seen.uid(),
                seen.version(),
                1,
                seen.deleting(),
                seen.finalizers(),
                new TreeMap<>(Map.of()),
                seen.spec(),
                seen.status()),
            view.objects(),
            view.pods(),
            view.kubernetes().seenUpTo())
        .withNodes(view.aerospike().nodes());
  }

  /** Emits every event as a new breaker opening. */
  static InjectedBug duplicatingEvents() {
    return new InjectedBug() {
      private int eventCount;

      @Override
      public IoRequest onRequest(IoRequest call) {
        return call instanceof IoRequest.RecordEvent(var about, var event)
            ? new IoRequest.RecordEvent(
                about,
                new ClusterEvent(
                    event.severity(), "PermanentError", event.message(), "event " + eventCount++))
            : call;
      }
    };
  }

  /** Returns the wrong response type, which causes an exception. */
  static InjectedBug wrongResponseType() {
    return new InjectedBug() {
      @Override
      public IoResponse onResponse(IoRequest call, IoResponse response) {
        return call instanceof IoRequest.Observe
            ? new IoResponse.Executed(new StepOutcome.Unchanged())
            : response;
      }
    };
  }

  /** Treats unknown nodes as healthy. */
  static InjectedBug ignoringUnknownNodes() {
    return new InjectedBug() {
      @Override
      public IoResponse onResponse(IoRequest call, IoResponse response) {
        return response instanceof IoResponse.NodesRead(var nodes)
            ? new IoResponse.NodesRead(asKnown(nodes))
            : response;
      }
    };
  }

  /** Copies a healthy node's response, with a distinct node ID to pass the duplicate check. */
  private static SortedMap<String, Reading<AerospikeNodeInfo>> asKnown(
      SortedMap<String, Reading<AerospikeNodeInfo>> nodes) {
    SortedMap<String, Reading<AerospikeNodeInfo>> responses = new TreeMap<>(nodes);
    nodes.values().stream()
        .filter(reading -> reading.known().isPresent())
        .findFirst()
        .ifPresent(
            good ->
                responses.replaceAll(
                    (pod, reported) ->
                        reported.known().isPresent()
                            ? reported
                            : good.map(one -> named(pod, one))));
    return responses;
  }

  private static AerospikeNodeInfo named(String name, AerospikeNodeInfo node) {
    return new AerospikeNodeInfo(
        new Reading.Known<>("%X".formatted(name.hashCode())),
        node.clusterName(),
        node.build(),
        node.endpoints(),
        node.membership(),
        node.migrations(),
        node.host(),
        node.service(),
        node.namespaces());
  }

  static void deleteTwoPods(SimulationEnvironment env) {
    env.user().pods().stream()
        .limit(2)
        .forEach(
            pod ->
                env.kubernetes()
                    .store()
                    .delete(StoreWriter.OPERATOR, pod.key(), WriteCondition.ANY));
  }

  /** Patches an object as the operator once a minute. */
  static void touchEveryMinute(SimulationEnvironment env, String kind, String name) {
    env.engine()
        .after(
            Duration.ofMinutes(1),
            () -> {
              touch(env, kind, name);
              touchEveryMinute(env, kind, name);
            });
  }

  static void touch(SimulationEnvironment env, String kind, String name) {
    ObjectKey key = new ObjectKey(kind, SimulationEnvironment.CLUSTER.namespace(), name);
    JsonValue moment = JsonValue.of(env.engine().now().toString());
    env.kubernetes()
        .api()
        .write(
            Verb.PATCH,
            key,
            () ->
                env.kubernetes()
                    .store()
                    .edit(
                        StoreWriter.OPERATOR,
                        key,
                        WriteCondition.ANY,
                        whole -> {
                          JsonObject metadata = whole.map("metadata");
                          JsonObject touched = metadata.map("annotations").with("touched", moment);
                          return whole.with("metadata", metadata.with("annotations", touched));
                        }));
  }

  private static ClusterStatus with(
      ClusterStatus status, Optional<ClusterPhase> phase, CircuitBreaker breaker) {
    return Statuses.showing(status, phase, breaker);
  }
}
