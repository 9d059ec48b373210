package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.kubernetes.FaultInjectingApi.Verb;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.operator.InjectedBug;
import io.acko.application.reconcile.PortRequest;
import io.acko.application.reconcile.PortResponse;
import io.acko.domain.Statuses;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.Closed;
import io.acko.domain.breaker.Open;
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

/** Faults to be planted into an operator. */
final class Planted {
  private Planted() {}

  /** Writes of one kind are claimed and not made. */
  static InjectedBug claiming(String kind) {
    return new InjectedBug() {
      @Override
      public Optional<PortResponse> madeUp(PortRequest call) {
        return call instanceof PortRequest.Write(var _, var step)
                && step.target().kind().kind().equals(kind)
            ? Optional.of(new PortResponse.Ran(new StepOutcome.Done(new ResourceVersion("1"))))
            : Optional.empty();
      }
    };
  }

  /** Another status is written than the core composed. */
  static InjectedBug publishing(UnaryOperator<ClusterStatus> change) {
    return new InjectedBug() {
      @Override
      public PortRequest asked(PortRequest call) {
        return call instanceof PortRequest.Publish(var resource, var version, var status)
            ? new PortRequest.Publish(resource, version, change.apply(status))
            : call;
      }
    };
  }

  /** The breaker is never written as open. */
  static ClusterStatus forgetful(ClusterStatus status) {
    CircuitBreaker breaker = status.breaker();
    return breaker.state() instanceof Open
        ? with(
            status,
            status.phase(),
            new CircuitBreaker(Closed.CLEAN, breaker.input(), breaker.openings()))
        : status;
  }

  /** Each failure counts twice. */
  static ClusterStatus countingDouble(ClusterStatus status) {
    CircuitBreaker breaker = status.breaker();
    return breaker.state() instanceof Closed closed && closed.failures() > 0
        ? with(
            status,
            status.phase(),
            new CircuitBreaker(
                new Closed(
                    2 * closed.failures(), closed.nextAttempt(), closed.told(), closed.message()),
                breaker.input(),
                breaker.openings()))
        : status;
  }

  static ClusterStatus boasting(ClusterStatus status) {
    return with(status, Optional.of(ClusterPhase.COMPLETED), status.breaker());
  }

  /** A lost race is taken for a failure. */
  static InjectedBug countingConflicts() {
    return new InjectedBug() {
      @Override
      public PortResponse heard(PortRequest call, PortResponse answer) {
        return call instanceof PortRequest.Write
                && answer instanceof PortResponse.Ran(StepOutcome.Conflict(String why))
            ? new PortResponse.Ran(new StepOutcome.Failed(new Failure.Unexpected(why)))
            : answer;
      }
    };
  }

  /** Neither a new generation nor an annotation is seen. */
  static InjectedBug blindToChanges() {
    return new InjectedBug() {
      @Override
      public PortResponse heard(PortRequest call, PortResponse answer) {
        return answer instanceof PortResponse.Sighted(ReadResult.Found(ObservedCluster view))
            ? new PortResponse.Sighted(new ReadResult.Found<>(blinded(view)))
            : answer;
      }
    };
  }

  private static ObservedCluster blinded(ObservedCluster view) {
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

  /** Everything is told as one more opening. */
  static InjectedBug chatty() {
    return new InjectedBug() {
      private int tellings;

      @Override
      public PortRequest asked(PortRequest call) {
        return call instanceof PortRequest.Tell(var about, var notice)
            ? new PortRequest.Tell(
                about,
                new ClusterEvent(
                    notice.severity(), "PermanentError", notice.message(), "told " + tellings++))
            : call;
      }
    };
  }

  /** What is seen makes no sense to the pass. */
  static InjectedBug nonsense() {
    return new InjectedBug() {
      @Override
      public PortResponse heard(PortRequest call, PortResponse answer) {
        return call instanceof PortRequest.Observe
            ? new PortResponse.Ran(new StepOutcome.Unchanged())
            : answer;
      }
    };
  }

  /** What a server leaves open is taken for good. */
  static InjectedBug believing() {
    return new InjectedBug() {
      @Override
      public PortResponse heard(PortRequest call, PortResponse answer) {
        return answer instanceof PortResponse.Probed(var nodes)
            ? new PortResponse.Probed(believed(nodes))
            : answer;
      }
    };
  }

  /**
   * Who says nothing is heard as saying what another says, but for its name: two servers of one
   * name are seen by a rule of their own.
   */
  private static SortedMap<String, Reading<AerospikeNodeInfo>> believed(
      SortedMap<String, Reading<AerospikeNodeInfo>> nodes) {
    SortedMap<String, Reading<AerospikeNodeInfo>> heard = new TreeMap<>(nodes);
    nodes.values().stream()
        .filter(reading -> reading.known().isPresent())
        .findFirst()
        .ifPresent(
            good ->
                heard.replaceAll(
                    (pod, told) ->
                        told.known().isPresent() ? told : good.map(one -> named(pod, one))));
    return heard;
  }

  private static AerospikeNodeInfo named(String name, AerospikeNodeInfo node) {
    return new AerospikeNodeInfo(
        new Reading.Known<>(name),
        node.clusterName(),
        node.build(),
        node.endpoints(),
        node.membership(),
        node.migrations(),
        node.host(),
        node.namespaces());
  }

  /** Takes two pods as the operator takes one. */
  static void takeTwoPods(SimulationEnvironment stage) {
    stage.user().pods().stream()
        .limit(2)
        .forEach(
            pod ->
                stage
                    .kubernetes()
                    .store()
                    .delete(StoreWriter.OPERATOR, pod.key(), WriteCondition.ANY));
  }

  /** Writes as the operator writes, once a minute, to one object. */
  static void touchEveryMinute(SimulationEnvironment stage, String kind, String name) {
    stage
        .world()
        .after(
            Duration.ofMinutes(1),
            () -> {
              touch(stage, kind, name);
              touchEveryMinute(stage, kind, name);
            });
  }

  static void touch(SimulationEnvironment stage, String kind, String name) {
    ObjectKey key = new ObjectKey(kind, SimulationEnvironment.CLUSTER.namespace(), name);
    JsonValue moment = JsonValue.of(stage.world().now().toString());
    stage
        .kubernetes()
        .front()
        .write(
            Verb.PATCH,
            key,
            () ->
                stage
                    .kubernetes()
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
