package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.oracle.RevertOracle;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import java.util.List;

/**
 * Changes the spec of a stable cluster and reverts it. The Kubernetes objects must then be the same
 * as before, except for the PVCs and the PDB.
 */
final class ChangeAndRevert {
  private static final double SHARE = 0.2;
  private static final String CLAIMS = Kinds.PVC + "/";

  private final SimulationEnvironment env;
  private final OracleSet oracles;
  private final RandomStream random;

  ChangeAndRevert(SimulationEnvironment env, OracleSet oracles) {
    this.env = env;
    this.oracles = oracles;
    this.random = env.engine().seed().stream("change-and-revert");
  }

  /** Runs the check in one of five runs. */
  void runOccasionally(Runnable afterwards) {
    if (random.happens(SHARE)) {
      make();
      afterwards.run();
    }
  }

  private void make() {
    RevertOracle back = oracles.revert();
    JsonObject spec = env.user().cluster().orElseThrow().spec();
    back.recordBefore(picture());
    applyAndAwait(other(spec));
    applyAndAwait(spec);
    back.requireRestored(picture());
  }

  private void applyAndAwait(JsonObject spec) {
    env.engine().addTrace("user", "requests", "a different spec");
    env.kubernetes()
        .store()
        .edit(
            StoreWriter.USER,
            ObjectKey.of(SimulationEnvironment.CLUSTER),
            WriteCondition.ANY,
            whole -> whole.with("spec", spec));
    oracles.convergence().requireWithin(ConvergenceDeadline.of(env));
  }

  /** Changes the size, the image, a label or a configuration parameter. */
  private JsonObject other(JsonObject spec) {
    return switch (random.nextInt(4)) {
      case 0 ->
          spec.with(
              "size",
              JsonValue.of(Math.min(ClusterSpec.MAX_SIZE, 1 + spec.integer("size").orElse(1))));
      case 1 -> spec.with("image", JsonValue.of("aerospike:ce-8.1.2.99"));
      case 2 -> {
        JsonObject labels = JsonObject.EMPTY.with("excursion", JsonValue.of("yes"));
        JsonObject podSpec = spec.map("podSpec");
        JsonObject metadata = podSpec.map("metadata").with("labels", labels);
        yield spec.with("podSpec", podSpec.with("metadata", metadata));
      }
      default -> {
        JsonObject config = spec.map("aerospikeConfig");
        JsonObject service = config.map("service").with("proto-fd-max", JsonValue.of(14_999));
        yield spec.with("aerospikeConfig", config.with("service", service));
      }
    };
  }

  /**
   * Returns one line for each object to compare. PVCs are left out, because a scale-down may retain
   * them.
   */
  private List<String> picture() {
    return EndState.of(env.kubernetes().store()).stream()
        .filter(line -> !line.startsWith(CLAIMS))
        // Once a PDB has switched to minAvailable, it keeps that field (ADR 0027). The
        // ConvergenceOracle checks the effect of the PDB.
        .filter(line -> !line.startsWith(ObjectKind.POD_DISRUPTION_BUDGET.kind()))
        .toList();
  }
}
