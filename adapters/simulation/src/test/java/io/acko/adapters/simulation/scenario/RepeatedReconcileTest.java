package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.inject.Module;
import com.google.inject.TypeLiteral;
import com.google.inject.util.Modules;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.operator.OperatorProcess;
import io.acko.adapters.simulation.scenario.Scenario.Profile;
import io.acko.adapters.simulation.scenario.Scenario.SetupHook;
import io.acko.adapters.wiring.CoreModule;
import io.acko.adapters.wiring.Injectors;
import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.application.port.kubernetes.EventRecorder;
import io.acko.application.port.kubernetes.LiveVersionReader;
import io.acko.application.port.kubernetes.ResourceWriter;
import io.acko.application.port.kubernetes.StatusWriter;
import io.acko.application.port.kubernetes.TemplateRepository;
import io.acko.application.port.kubernetes.UnwatchedResourceReader;
import io.acko.application.port.runtime.AerospikeCommander;
import io.acko.application.port.runtime.AerospikeInfoReader;
import io.acko.application.port.runtime.LeaderStatus;
import io.acko.application.port.runtime.TimeSource;
import io.acko.application.reconcile.ReconcileMemory;
import io.acko.application.usecase.ReconcileCluster;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.PersistedOperatorState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Stops a run at many points and checks that the second of two consecutive reconciles writes
 * nothing.
 *
 * <p>A reconcile that records an intent or starts a disruption lets the next one act, so a few such
 * reconciles count as the first.
 */
@Tag("nightly")
class RepeatedReconcileTest {
  private static final Duration FIRST = Duration.ofMillis(100);
  private static final Duration APART = Duration.ofMillis(7_001);

  /** Dynamic configuration takes several steps: apply the template, record, send and clear. */
  private static final int MAX_STEPS = 5;

  private static final int STATES = Integer.getInteger("standstills", 25);

  private record WriteCounts(int writesOfFirst, List<String> writesOfSecond) {}

  /** Ends a run, whose remainder this test does not look at. */
  private static final class Stopped extends RuntimeException {}

  @ParameterizedTest
  @EnumSource(
      value = Profile.class,
      names = {"BASIC", "ROLL", "SHRINK", "DYNAMIC_CONFIG_CHANGE"})
  void secondReconcileWritesNothing(Profile profile) {
    List<WriteCounts> all =
        IntStream.range(0, STATES).parallel().mapToObj(state -> held(profile, state)).toList();

    assertThat(all).hasSize(STATES);
    assertThat(all).allSatisfy(one -> assertThat(one.writesOfSecond()).isEmpty());
    assertThat(all).anyMatch(one -> one.writesOfFirst() > 0);
  }

  private static WriteCounts held(Profile profile, int state) {
    List<WriteCounts> found = new ArrayList<>();
    SetupHook holding =
        env ->
            env.engine()
                .after(
                    FIRST.plus(APART.multipliedBy(state)),
                    () -> {
                      found.add(reconcileTwice(env));
                      throw new Stopped();
                    });
    Scenario scenario = profile == Profile.BASIC ? Scenario.basic() : Scenario.change(1, profile);
    assertThatThrownBy(() -> Simulation.run(scenario.with(holding))).isInstanceOf(Stopped.class);
    return found.getFirst();
  }

  private static WriteCounts reconcileTwice(SimulationEnvironment env) {
    List<String> writes = new ArrayList<>();
    env.kubernetes().api().observe((verb, key, _) -> writes.add(verb + " " + key));
    OperatorProcess process =
        new OperatorProcess(env.engine(), env.kubernetes(), env.aerospike(), () -> true, _ -> {});
    process.syncCaches();
    ReconcileCluster reconcile = wire(process);
    ReconcileMemory memory = ReconcileMemory.EMPTY;
    List<?> before;
    int steps = 0;
    do {
      before = changesInProgress(env);
      memory = reconcile.run(SimulationEnvironment.CLUSTER, memory).memory();
      process.syncCaches();
    } while (!before.equals(changesInProgress(env)) && ++steps < MAX_STEPS);
    int writesOfFirst = writes.size();
    var _ = reconcile.run(SimulationEnvironment.CLUSTER, memory);
    process.close();
    return new WriteCounts(
        writesOfFirst, List.copyOf(writes.subList(writesOfFirst, writes.size())));
  }

  /** Returns the recorded intents and the disruptions in progress. */
  private static List<?> changesInProgress(SimulationEnvironment env) {
    Optional<PersistedOperatorState> operatorState =
        env.user().cluster().map(one -> one.clusterStatus().operatorState());
    return List.of(
        operatorState.flatMap(state -> state.journal().current()),
        operatorState.flatMap(PersistedOperatorState::dynamicConfig),
        waitsForObservedGeneration(env),
        env.user().pods().stream().map(pod -> pod.terminating()).toList(),
        env.kubernetes().store().list(Kinds.STATEFUL_SET).stream()
            .map(
                set ->
                    List.of(
                        set.spec().get("replicas"),
                        set.spec()
                            .text("template", "metadata", "annotations", ObjectNames.CONFIG_HASH)))
            .toList());
  }

  /** A disruption is recorded only after the status has stored the generation that requires it. */
  private static boolean waitsForObservedGeneration(SimulationEnvironment env) {
    return env.user().cluster().stream()
        .flatMap(cluster -> cluster.clusterStatus().conditionList().stream())
        .anyMatch(condition -> condition.reason().equals("GenerationNotObserved"));
  }

  private static ReconcileCluster wire(OperatorProcess process) {
    Module ports =
        binder -> {
          binder.bind(ClusterObserver.class).toInstance(process.observer());
          binder.bind(new TypeLiteral<Predicate<ClusterKey>>() {}).toInstance(_ -> true);
          binder.bind(LiveVersionReader.class).toInstance(process.versionReader());
          binder.bind(UnwatchedResourceReader.class).toInstance(process.unwatchedReader());
          binder.bind(TemplateRepository.class).toInstance(process.templates());
          binder.bind(AerospikeInfoReader.class).toInstance(process.infoReader());
          binder.bind(AerospikeCommander.class).toInstance(process.commander());
          binder.bind(ResourceWriter.class).toInstance(process.writer());
          binder.bind(StatusWriter.class).toInstance(process.statusWriter());
          binder.bind(EventRecorder.class).toInstance(process.eventRecorder());
          binder.bind(LeaderStatus.class).toInstance(process.leadership());
          binder.bind(TimeSource.class).toInstance(process.time());
        };
    Module core =
        new CoreModule(
            new ReconcilePlanner("simulated", CircuitBreakerConfig.DEFAULT), "acko:simulated");
    return Injectors.wire(Modules.combine(core, ports), ReconcileCluster.class);
  }
}
