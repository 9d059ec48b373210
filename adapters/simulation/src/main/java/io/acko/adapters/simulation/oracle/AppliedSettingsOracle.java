package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.aerospike.conf.KeyValues;
import io.acko.adapters.simulation.aerospike.conf.RuntimeSettings;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.aerospike.info.GetConfigContext;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.aerospike.info.SetConfigCommand;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.dynamicconfig.DynamicSetting;
import io.acko.domain.status.DynamicConfigRollout;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks that a restart of a server undoes no setting that the operator has applied to its pod.
 *
 * <p>The oracle watches the operator's {@code set-config} commands, and never reads what the
 * operator has recorded for the pod. A value counts as applied once the operator has completed its
 * rollout. From then on, each server of that pod must start with the value.
 *
 * <p>A server may start without the value if the pod has no start script, or if the kubelet had no
 * time to update the pod's files. It must then get the value within an {@link OperatorReaction}.
 */
public final class AppliedSettingsOracle implements Oracle, MeshListener {
  /** The kubelet needs less than this to update a pod's files after a change of the pod. */
  private static final Duration UPDATE_TIME = Duration.ofSeconds(2);

  /** The operator calculates these values, so other oracles check them. */
  private static final Set<String> CALCULATED =
      Set.of("replication-factor", ServerConfig.MIN_CLUSTER_SIZE, "heartbeat.protocol");

  /** A value that the operator has sent to a server, and when it was sent or completed. */
  private record Value(DynamicSetting setting, ObjectKey pod, Server server, Instant time) {}

  /** A value that a server has started without. */
  private record Missing(Uid pod, Value value, Server server, Instant since) {}

  private final SimulationEngine engine;
  private final ObjectStore store;
  private final SimulatedAerospike aerospike;
  private final HolderTracker tracker;
  private final OracleViolations violations;

  /** The values of the rollout in progress. */
  private final List<Value> sent = new ArrayList<>();

  /** The values of completed rollouts, by pod UID and then by the command without its value. */
  private final Map<String, Map<String, Value>> applied = new TreeMap<>();

  private final List<Missing> missing = new ArrayList<>();

  public AppliedSettingsOracle(
      SimulationEngine engine,
      ObjectStore store,
      SimulatedAerospike aerospike,
      HolderTracker tracker,
      OracleViolations violations) {
    this.engine = engine;
    this.store = store;
    this.aerospike = aerospike;
    this.tracker = tracker;
    this.violations = violations;
    tracker.afterEachSample(this::checkMissing);
  }

  @Override
  public void onResponse(ClusterKey key, IoRequest call, IoResponse response) {
    if (!(call instanceof IoRequest.SendCommands(WriteStep.SendInfoCommands step, _))) {
      return;
    }
    for (StoredObject pod : store.list(Kinds.POD)) {
      if (step.nodes().stream().anyMatch(node -> node.pod().equals(pod.key().name()))) {
        settingsIn(step).forEach(setting -> noteSent(pod, setting));
      }
    }
  }

  private static Stream<DynamicSetting> settingsIn(WriteStep.SendInfoCommands step) {
    return step.commands().stream()
        .flatMap(
            command ->
                command instanceof AdminCommand.SetConfig(SetConfigCommand change)
                    ? DynamicSetting.of(change).stream()
                    : Stream.empty())
        .filter(setting -> !CALCULATED.contains(setting.name()))
        .filter(setting -> !(setting.context() instanceof GetConfigContext.LogSink))
        // The requests to the migration agent are values of this parameter.
        .filter(setting -> !setting.name().equals(MigrationRequest.INCOMING));
  }

  private void noteSent(StoredObject pod, DynamicSetting setting) {
    valuesOf(pod)
        .computeIfPresent(
            setting.commandPrefix(), (_, old) -> old.setting().equals(setting) ? old : null);
    aerospike
        .server(pod.key())
        .ifPresent(server -> sent.add(new Value(setting, pod.key(), server, engine.now())));
  }

  private Map<String, Value> valuesOf(StoredObject pod) {
    return applied.computeIfAbsent(pod.uid().text(), _ -> new TreeMap<>());
  }

  @Override
  public void changed(StoreChange change) {
    if (!change.isOf(Kinds.CLUSTER) || sent.isEmpty()) {
      return;
    }
    Optional<DynamicConfigRollout.Stage> stage = stageOf(change.after());
    if (stage.equals(Optional.of(DynamicConfigRollout.Stage.APPLYING))
        && stage.equals(stageOf(change.before()))) {
      return;
    }
    if (stage.isEmpty()
        && change.by() == StoreWriter.OPERATOR
        && stageOf(change.before()).equals(Optional.of(DynamicConfigRollout.Stage.APPLYING))) {
      sent.forEach(this::complete);
    }
    sent.clear();
  }

  private static Optional<DynamicConfigRollout.Stage> stageOf(StoredObject cluster) {
    return cluster.clusterStatus().operatorState().dynamicConfig().map(DynamicConfigRollout::stage);
  }

  /** The operator completes a rollout without a pod that has stopped or become unready. */
  private void complete(Value value) {
    Value completed = new Value(value.setting(), value.pod(), value.server(), engine.now());
    store
        .get(value.pod())
        .filter(pod -> pod.pod().containersReady() && value.server().isRunning())
        .filter(_ -> has(value.server(), value.setting()))
        .ifPresent(pod -> valuesOf(pod).put(value.setting().commandPrefix(), completed));
  }

  @Override
  public void started(Server server) {
    for (StoredObject pod : store.list(Kinds.POD)) {
      if (server.startParameters().names().contains(pod.key().name())) {
        valuesOf(pod).values().stream()
            .filter(value -> !has(server, value.setting()))
            .forEach(value -> startedWithout(pod, value, server));
      }
    }
  }

  private void startedWithout(StoredObject pod, Value value, Server server) {
    if (aerospike.hasStartScript(pod) && engine.now().isAfter(value.time().plus(UPDATE_TIME))) {
      report(value, "started without");
    } else {
      missing.add(new Missing(pod.uid(), value, server, engine.now()));
    }
  }

  private void checkMissing() {
    missing.removeIf(
        one ->
            !one.server().isRunning()
                || has(one.server(), one.value().setting())
                || !applied.getOrDefault(one.pod().text(), Map.of()).containsValue(one.value()));
    for (Missing one : List.copyOf(missing)) {
      if (tracker.reaction().isDueFor(one.since()) && !one.server().holdsMigrations()) {
        missing.remove(one);
        report(one.value(), "still runs without");
      }
    }
  }

  private static boolean has(Server server, DynamicSetting setting) {
    RuntimeSettings settings = server.settings();
    Optional<KeyValues> section =
        switch (setting.context()) {
          case GetConfigContext.Service _ -> Optional.of(settings.service());
          case GetConfigContext.Network _ -> Optional.of(settings.network());
          case GetConfigContext.Namespace(String name) -> settings.namespace(name);
          case GetConfigContext.LogSink _ -> Optional.empty();
        };
    return section.stream()
        .flatMap(
            values -> setting.reportedNames().stream().flatMap(key -> values.get(key).stream()))
        .anyMatch(setting.value()::equals);
  }

  private void report(Value value, String what) {
    violations.reportBlocking(
        this,
        "the server of %s %s %s %s, which the operator had applied to its pod"
            .formatted(
                value.pod().name(), what, value.setting().displayName(), value.setting().value()));
  }
}
