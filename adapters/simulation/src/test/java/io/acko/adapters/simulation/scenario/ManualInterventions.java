package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

/** Makes random manual changes between reconciles. */
final class ManualInterventions {
  private static final Duration FIRST = Duration.ofMinutes(4);
  private static final Duration LAST = Duration.ofMinutes(19);
  private static final Duration RETRY_DELAY = Duration.ofMillis(700);
  private static final int MAX_ACTIONS = 5;
  private static final int MOST_TRIES = 400;

  private final SimulationEnvironment env;
  private final RandomStream random;
  private final TrueClusterHealth health;
  private final ReconcileInProgress reconcileRun;

  private enum Intervention {
    SCALE_UP,
    SCALE_DOWN,
    WIPE_STATUS,
    STRIP_POD,
    DELETE_DURING_CONFIRMATION,
    SAME_OPERATION_AGAIN,
    DELETE_PDB,
    DELETE_CONFIG,
    UNLABEL_STATEFULSET,
    CHANGE_REPLICATION_AND_SIZE,
    ALL_AT_ONCE
  }

  private ManualInterventions(SimulationEnvironment env) {
    this.env = env;
    this.random = env.engine().seed().stream("manual-changes");
    this.health = new TrueClusterHealth(env);
    this.reconcileRun = new ReconcileInProgress(env.operator());
  }

  static void install(SimulationEnvironment env) {
    ManualInterventions interventions = new ManualInterventions(env);
    int actions = 1 + interventions.random.nextInt(MAX_ACTIONS);
    for (int i = 0; i < actions; i++) {
      Intervention action =
          Intervention.values()[interventions.random.nextInt(Intervention.values().length)];
      Duration when = interventions.random.between(FIRST, LAST);
      env.engine().after(when, () -> interventions.come(action, MOST_TRIES));
    }
  }

  private void come(Intervention action, int tries) {
    if (tries == 0) {
      return;
    }
    if (reconcileRun.isActive() || !isPossible(action)) {
      env.engine().after(RETRY_DELAY, () -> come(action, tries - 1));
      return;
    }
    env.engine().addTrace("user", "intervenes", action.name());
    act(action);
  }

  /** Changes that would lose data in an unstable cluster wait until it is stable. */
  private boolean isPossible(Intervention action) {
    return switch (action) {
      case SCALE_DOWN -> health.isHealthy() && !sets().isEmpty();
      case DELETE_DURING_CONFIRMATION -> health.isHealthy() && isAnnounced();
      case SCALE_UP, UNLABEL_STATEFULSET -> !sets().isEmpty();
      case STRIP_POD -> !env.user().pods().isEmpty();
      case WIPE_STATUS,
          SAME_OPERATION_AGAIN,
          DELETE_PDB,
          DELETE_CONFIG,
          CHANGE_REPLICATION_AND_SIZE,
          ALL_AT_ONCE ->
          env.user().cluster().isPresent();
    };
  }

  private boolean isAnnounced() {
    return env.user()
        .cluster()
        .filter(one -> one.clusterStatus().operatorState().journal().current().isPresent())
        .isPresent();
  }

  private void act(Intervention action) {
    switch (action) {
      case SCALE_UP -> scale(1);
      case SCALE_DOWN -> scale(-1);
      case WIPE_STATUS -> env.user().wipeStatus();
      case STRIP_POD -> editMetadata(any(env.user().pods()).key(), "annotations");
      case DELETE_DURING_CONFIRMATION ->
          env.user().delete(Kinds.POD, any(env.user().pods()).key().name());
      case SAME_OPERATION_AGAIN -> {
        specBuilder().operation(random.happens(0.5) ? "PodRestart" : "WarmRestart", "same");
        env.user().applySpec();
      }
      case DELETE_PDB -> env.user().delete("PodDisruptionBudget", "demo-pdb");
      case DELETE_CONFIG -> env.user().delete("ConfigMap", "demo-0-config");
      case UNLABEL_STATEFULSET -> editMetadata(any(sets()).key(), "labels");
      case CHANGE_REPLICATION_AND_SIZE -> {
        specBuilder()
            .replicationFactor(specBuilder().replicationFactor() == 2 ? 3 : 2)
            .size(2 + random.nextInt(4));
        env.user().applySpec();
      }
      case ALL_AT_ONCE -> {
        specBuilder()
            .replicationFactor(2 + random.nextInt(2))
            .size(2 + random.nextInt(4))
            .racks(random.nextInt(4))
            .protoFdMax(20_000 + random.nextInt(100))
            .image("aerospike:ce-8.1.2." + random.nextInt(3));
        env.user().applySpec();
      }
    }
  }

  private SpecBuilder specBuilder() {
    return env.user().spec();
  }

  private StoredObject any(List<StoredObject> all) {
    return all.get(random.nextInt(all.size()));
  }

  private List<StoredObject> sets() {
    return List.copyOf(env.kubernetes().store().list(Kinds.STATEFUL_SET));
  }

  private void scale(int by) {
    edit(
        any(sets()).key(),
        whole -> {
          JsonObject spec = whole.map("spec");
          int now = spec.get("replicas").flatMap(JsonValue::asInteger).orElse(0);
          return whole.with("spec", spec.with("replicas", JsonValue.of(Math.max(0, now + by))));
        });
  }

  private void editMetadata(ObjectKey key, String emptied) {
    edit(
        key,
        whole -> whole.with("metadata", whole.map("metadata").with(emptied, JsonObject.EMPTY)));
  }

  private void edit(ObjectKey key, UnaryOperator<JsonObject> change) {
    var _ = env.kubernetes().store().edit(StoreWriter.USER, key, WriteCondition.ANY, change);
  }
}
