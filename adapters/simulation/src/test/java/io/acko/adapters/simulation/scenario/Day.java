package io.acko.adapters.simulation.scenario;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.scenario.driver.FieldEdit;
import io.acko.adapters.simulation.scenario.driver.FieldVariation;
import io.acko.adapters.simulation.scenario.driver.InitialSpec;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A fixed sequence of restarts, failures, scaling and deletion. Two clusters that differ in one
 * field have the same trace unless the operator reads that field.
 */
final class Day {
  private static final Duration WHILE = Duration.ofMinutes(15);

  /** Longer than two failed trials of a default breaker. */
  private static final Duration LONG = Duration.ofHours(4);

  /** Enough failures to open a default breaker and fail its trials. */
  private static final int MANY = 13;

  private static final List<String> HOSTS =
      List.of("host-a", "host-b", "host-c", "host-d", "host-e", "host-f", "host-g", "host-h");

  private static final Map<InitialSpec, Long> USUAL = new ConcurrentHashMap<>();

  private final SimulationEnvironment env = new SimulationEnvironment(new Seed(11), 1);
  private final ResourceFixtures fixtures = new ResourceFixtures(env);
  private final InitialSpec initialSpec;
  private JsonObject cluster;

  private Day(InitialSpec initialSpec) {
    this.initialSpec = initialSpec;
    this.cluster = initialSpec.cluster();
  }

  /** Whether the variation changes the trace. */
  static boolean differs(FieldVariation variation) {
    InitialSpec initialSpec = variation.scene();
    return new Day(changed(variation)).live() != USUAL.computeIfAbsent(initialSpec, Day::usual);
  }

  private static long usual(InitialSpec initialSpec) {
    return new Day(initialSpec).live();
  }

  private static InitialSpec changed(FieldVariation variation) {
    InitialSpec initialSpec = variation.scene();
    if (variation.leaf().kind() == CustomResourceDefinitions.CLUSTERS) {
      return new InitialSpec(
          initialSpec.name(), variation.in(initialSpec.cluster()), initialSpec.templates());
    }
    List<JsonObject> templates = new ArrayList<>(initialSpec.templates());
    templates.set(0, variation.in(templates.getFirst()));
    return new InitialSpec(initialSpec.name(), initialSpec.cluster(), templates);
  }

  private long live() {
    int size = cluster.map("spec").get("size").flatMap(JsonValue::asInteger).orElse(3);
    fixtures.begin(initialSpec);
    env.operator().start();
    env.world().run(WHILE);
    restartAllBesideAPodThatDoesNotStart(size + 1);
    env.refusals().refuse(Kinds.STATEFUL_SET, ApiFault.serverError(), MANY);
    want("spec.podSpec.metadata.labels", JsonObject.build().put("day", "second").build());
    env.world().run(LONG);
    want("spec.size", JsonValue.of(size));
    env.world().run(WHILE);
    want("spec.aerospikeConfig.service.proto-fd-max", JsonValue.of(17_000));
    env.world().run(WHILE);
    env.user().deleteCluster();
    env.world().run(WHILE);
    return env.world().trace().hash();
  }

  private void restartAllBesideAPodThatDoesNotStart(int size) {
    env.kubernetes().hosts(List.of());
    want("spec.size", JsonValue.of(size));
    env.world().run(Duration.ofMinutes(2));
    env.kubernetes().hosts(HOSTS);
    want("spec.image", JsonValue.of("aerospike:ce-8.1.1.9"));
    env.world().run(WHILE);
    env.kubernetes().cordon(HOSTS.getFirst(), false);
    env.world().run(WHILE);
  }

  private void want(String path, JsonValue value) {
    cluster = new FieldEdit(path, value).in(cluster);
    fixtures.put(cluster);
  }
}
