package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.operator.InjectedBug;
import io.acko.adapters.simulation.operator.OperatorListener;
import io.acko.adapters.simulation.scenario.Scenario.SetupHook;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.Statuses;
import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ClusterStableResponse;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedMembership;
import io.acko.domain.observation.ObservedMigrations;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.PersistedOperatorState;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Injected bugs in the operator's safety logic. */
final class SafetyBugs {
  private SafetyBugs() {}

  private static SetupHook injected(Function<SimulationEnvironment, InjectedBug> fault) {
    return env -> env.operator().injectedBug(fault.apply(env));
  }

  /**
   * Reports every node as stable and skips the confirmation delay. The pods have ACKO's readiness
   * probe, because the current one would delay the next restart until migrations finish.
   */
  static SetupHook safetyChecksSkipped() {
    return injected(
        env -> {
          env.kubernetes().setJoinCheck(_ -> true);
          return new InjectedBug() {
            @Override
            public IoRequest onRequest(IoRequest call) {
              return atOnce().onRequest(call);
            }

            @Override
            public IoResponse onResponse(IoRequest call, IoResponse response) {
              return response instanceof IoResponse.NodesRead(var nodes)
                  ? new IoResponse.NodesRead(allStable(nodes))
                  : response;
            }
          };
        });
  }

  private static SortedMap<String, Reading<AerospikeNodeInfo>> allStable(
      SortedMap<String, Reading<AerospikeNodeInfo>> nodes) {
    String key = oneKey(nodes);
    SortedMap<String, Reading<AerospikeNodeInfo>> all = new TreeMap<>();
    nodes.forEach((pod, node) -> all.put(pod, node.map(one -> well(one, nodes.size(), key))));
    return all;
  }

  /** Reports every responding node as a member of one complete cluster. */
  static SortedMap<String, Reading<AerospikeNodeInfo>> joined(
      SortedMap<String, Reading<AerospikeNodeInfo>> nodes, String key) {
    SortedMap<String, Reading<AerospikeNodeInfo>> all = new TreeMap<>();
    nodes.forEach((pod, node) -> all.put(pod, node.map(one -> joined(one, nodes.size(), key))));
    return all;
  }

  private static String oneKey(SortedMap<String, Reading<AerospikeNodeInfo>> nodes) {
    return nodes.values().stream()
        .flatMap(node -> node.known().stream())
        .flatMap(node -> node.membership().key().known().stream())
        .filter(one -> !one.equals("0"))
        .findFirst()
        .orElse("1");
  }

  private static AerospikeNodeInfo well(AerospikeNodeInfo node, int size, String key) {
    AerospikeNodeInfo joined = joined(node, size, key);
    return new AerospikeNodeInfo(
        joined.nodeId(),
        joined.clusterName(),
        joined.build(),
        joined.endpoints(),
        joined.membership(),
        new ObservedMigrations(
            new Reading.Known<>(true), new Reading.Known<>(0L), new Reading.Known<>(1L)),
        joined.host(),
        joined.service(),
        joined.namespaces());
  }

  private static AerospikeNodeInfo joined(AerospikeNodeInfo node, int size, String key) {
    return new AerospikeNodeInfo(
        node.nodeId(),
        node.clusterName(),
        node.build(),
        node.endpoints(),
        new ObservedMembership(
            new Reading.Known<>(size),
            new Reading.Known<>(key),
            node.membership().generation(),
            new Reading.Known<>(true),
            new Reading.Known<>(true),
            new Reading.Known<>(ObservedMembership.NO_DUPLICATES),
            new Reading.Known<>(size - 1),
            new Reading.Known<>(new ClusterStableResponse.Stable(size, key))),
        node.migrations(),
        node.host(),
        node.service(),
        node.namespaces().map(namespaces -> everywhere(namespaces, size)));
  }

  private static SortedMap<String, ObservedNamespace> everywhere(
      SortedMap<String, ObservedNamespace> namespaces, int size) {
    SortedMap<String, ObservedNamespace> all = new TreeMap<>();
    namespaces.forEach(
        (name, one) ->
            all.put(
                name,
                new ObservedNamespace(
                    new Reading.Known<>(size),
                    one.configuredReplicationFactor(),
                    one.configuredReplicationFactor(),
                    one.objects(),
                    one.masterObjects(),
                    one.storage(),
                    one.stopWrites(),
                    one.clockSkewStopWrites(),
                    one.partitions(),
                    one.hasDeletes(),
                    one.hasExpirations())));
    return all;
  }

  /** Backdates the pending disruption by a minute. */
  static SetupHook confirmationSkipped() {
    return injected(_ -> atOnce());
  }

  static InjectedBug atOnce() {
    return remembering(
        operatorState ->
            operatorState
                .disruption()
                .journal()
                .recorded()
                .map(one -> operatorState.withJournal(journal -> journal.withRecorded(older(one))))
                .orElse(operatorState));
  }

  private static Disruption older(Disruption one) {
    return new Disruption(
        one.type(),
        one.pods(),
        one.wasReady(),
        one.clusterKey(),
        one.startTime().minus(Duration.ofMinutes(1)));
  }

  /** Never persists the operator state. */
  static SetupHook stateNotPersisted() {
    return injected(_ -> remembering(_ -> PersistedOperatorState.EMPTY));
  }

  private static InjectedBug remembering(UnaryOperator<PersistedOperatorState> change) {
    return InjectedBugs.alteringStatus(
        status -> with(status, status.breaker(), change.apply(status.operatorState())));
  }

  /** Deletes a second pod with every restart. */
  static SetupHook twoAtOnce() {
    return injected(
        env ->
            new InjectedBug() {
              @Override
              public IoResponse onResponse(IoRequest call, IoResponse response) {
                if (call instanceof IoRequest.Write(var _, WriteStep.RestartPod one)) {
                  env.user().pods().stream()
                      .filter(pod -> !pod.key().name().equals(one.pod()))
                      .findFirst()
                      .ifPresent(pod -> take(env, pod.key()));
                }
                return response;
              }
            });
  }

  private static void take(SimulationEnvironment env, ObjectKey pod) {
    env.kubernetes().store().delete(StoreWriter.OPERATOR, pod, WriteCondition.ANY);
  }

  /** Scales down by two pods at once. */
  static SetupHook twoFewer() {
    return injected(
        _ ->
            new InjectedBug() {
              @Override
              public IoRequest onRequest(IoRequest call) {
                return call instanceof IoRequest.Write(var owner, WriteStep.Scale one)
                        && one.replicas() < one.from()
                        && one.replicas() > 0
                    ? new IoRequest.Write(
                        owner,
                        new WriteStep.Scale(
                            one.target(),
                            one.from(),
                            one.replicas() - 1,
                            one.precondition(),
                            one.reason()))
                    : call;
              }
            });
  }

  /** Resets the breaker at every operator start. */
  static SetupHook breakerForgottenByNewProcesses() {
    return env -> {
      NewProcess newProcess = new NewProcess();
      env.operator().addListener(newProcess);
      env.operator().injectedBug(newProcess);
    };
  }

  private static final class NewProcess implements InjectedBug, OperatorListener {
    private boolean firstReconcile = true;

    @Override
    public void onCrash() {
      firstReconcile = true;
    }

    @Override
    public IoResponse onResponse(IoRequest call, IoResponse response) {
      if (firstReconcile
          && response instanceof IoResponse.Observed(ReadResult.Found(ObservedCluster view))) {
        firstReconcile = false;
        ClusterStatus status = view.resource().status();
        return new IoResponse.Observed(
            new ReadResult.Found<>(
                view.withResource(
                    view.resource()
                        .withStatus(with(status, CircuitBreaker.NEW, status.operatorState())))));
      }
      return response;
    }
  }

  /**
   * Skips every write of the PDB while the breaker is open. The pods have ACKO's readiness probe,
   * because the current one would prevent the loss.
   */
  static SetupHook pdbFrozenWhileOpen() {
    return injected(
        env -> {
          env.kubernetes().setJoinCheck(_ -> true);
          return new InjectedBug() {
            @Override
            public Optional<IoResponse> fakeResponse(IoRequest call) {
              return call instanceof IoRequest.Write(var owner, var step)
                      && step.target().kind() == ObjectKind.POD_DISRUPTION_BUDGET
                      && owner.status().breaker().state() instanceof BreakerOpenState
                  ? Optional.of(new IoResponse.Executed(new StepOutcome.Unchanged()))
                  : Optional.empty();
            }
          };
        });
  }

  /** Halves the backoff. */
  static SetupHook backoffHalved() {
    return injected(
        env ->
            InjectedBugs.alteringStatus(
                status ->
                    status.breaker().state() instanceof BreakerClosedState closed
                            && closed.failures() > 0
                        ? with(
                            status, sooner(env, status.breaker(), closed), status.operatorState())
                        : status));
  }

  private static CircuitBreaker sooner(
      SimulationEnvironment env, CircuitBreaker breaker, BreakerClosedState closed) {
    return new CircuitBreaker(
        new BreakerClosedState(
            closed.failures(),
            closed
                .nextAttempt()
                .map(
                    next ->
                        env.engine()
                            .now()
                            .plus(Duration.between(env.engine().now(), next).dividedBy(2))),
            closed.reportedReasons(),
            closed.message()),
        breaker.input(),
        breaker.openCount());
  }

  private static ClusterStatus with(
      ClusterStatus status, CircuitBreaker breaker, PersistedOperatorState operatorState) {
    return Statuses.withOperatorState(
        Statuses.showing(status, status.phase(), breaker), operatorState);
  }
}
