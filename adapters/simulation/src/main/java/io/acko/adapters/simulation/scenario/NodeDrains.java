package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.EvictionApi;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Simulates node drains at a time when the operator does not apply the spec, for example because
 * the cluster is paused. Pods are evicted as fast as the PDB allows.
 */
final class NodeDrains {
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
  private static final Duration LEAD_TIME = Duration.ofSeconds(30);

  /** Why the spec is not applied. */
  enum Mode {
    PAUSED,
    BREAKER_OPEN,
    WRITE_FAILING,
    CHANGE_BLOCKED,
    TEMPLATE_UNAVAILABLE,
    OPERATOR_STOPPED
  }

  private final SimulationEnvironment env;
  private final EvictionApi api;

  NodeDrains(SimulationEnvironment env) {
    this.env = env;
    this.api = new EvictionApi(env.kubernetes().store());
  }

  /**
   * Enters the mode, evicts up to {@code count} different pods and restores the spec. Returns the
   * number of evictions.
   */
  int run(Mode mode, int count, Duration timeout) {
    env.engine().addTrace("drains", "mode", mode.name());
    env.user().allowDataLoss(List.of());
    enter(mode);
    env.engine().run(LEAD_TIME);
    Instant deadline = env.engine().now().plus(timeout);
    Set<ObjectKey> evicted = new LinkedHashSet<>();
    while (evicted.size() < count && env.engine().now().isBefore(deadline)) {
      env.user().pods().stream()
          .filter(pod -> pod.pod().ready() && !pod.terminating() && !evicted.contains(pod.key()))
          .findFirst()
          .filter(
              pod ->
                  api.evict(StoreWriter.DRAIN, pod.key(), WriteCondition.ANY)
                      instanceof WriteResponse.Accepted)
          .ifPresent(pod -> evicted.add(pod.key()));
      env.engine().run(RETRY_DELAY);
    }
    env.writeRejections().stop();
    env.operator().start();
    env.user().applySpec();
    return evicted.size();
  }

  private void enter(Mode mode) {
    JsonObject spec = env.user().spec().build();
    JsonObject config = spec.map("aerospikeConfig");
    JsonObject edited =
        switch (mode) {
          case PAUSED -> spec.with("paused", JsonValue.of(true));
          case BREAKER_OPEN -> spec.with("aerospikeConfig", config.with("xdr", JsonObject.EMPTY));
          case WRITE_FAILING -> {
            env.writeRejections().reject(Kinds.SERVICE, ApiFault.serverError(), Integer.MAX_VALUE);
            yield spec.with(
                "headlessService",
                JsonObject.of(
                    "metadata", JsonObject.of("annotations", JsonObject.of("team", "a"))));
          }
          case CHANGE_BLOCKED ->
              spec.with(
                  "aerospikeConfig",
                  config.with(
                      "namespaces",
                      JsonArray.of(
                          config
                              .list("namespaces")
                              .maps()
                              .getFirst()
                              .with("name", JsonValue.of("renamed")))));
          case TEMPLATE_UNAVAILABLE -> spec.with("templateRef", JsonObject.of("name", "absent"));
          case OPERATOR_STOPPED -> {
            env.operator().stop();
            yield spec;
          }
        };
    env.user().edit(whole -> whole.with("spec", edited));
  }
}
