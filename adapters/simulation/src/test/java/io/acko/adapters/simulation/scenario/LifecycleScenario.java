package io.acko.adapters.simulation.scenario;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.scenario.driver.FieldEdit;
import io.acko.adapters.simulation.scenario.driver.FieldVariation;
import io.acko.adapters.simulation.scenario.driver.InitialSpec;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A fixed sequence of restarts, failures, scaling and deletion. Two clusters that differ in one
 * field have the same trace unless the operator reads that field.
 */
final class LifecycleScenario {
  private static final Duration SETTLING = Duration.ofMinutes(3);
  private static final Duration WHILE = Duration.ofMinutes(15);

  /** Longer than two failed trials of a default breaker. */
  private static final Duration LONG = Duration.ofHours(4);

  /** Enough failures to open a default breaker and fail its trials. */
  private static final int MANY = 13;

  private static final List<String> HOSTS =
      List.of("host-a", "host-b", "host-c", "host-d", "host-e", "host-f", "host-g", "host-h");

  private static final Map<InitialSpec, Long> USUAL = new ConcurrentHashMap<>();

  private final SimulationEnvironment env;
  private final ResourceFixtures fixtures;
  private final InitialSpec initialSpec;
  private JsonObject cluster;

  private LifecycleScenario(InitialSpec initialSpec) {
    this.env =
        new SimulationEnvironment(
            new Seed(11), 1, isHalfFull(initialSpec) ? MeshSettings.loaded() : MeshSettings.fast());
    this.fixtures = new ResourceFixtures(env);
    this.initialSpec = initialSpec;
    this.cluster = initialSpec.cluster();
  }

  /** Whether the variation changes the trace. */
  static boolean differs(FieldVariation variation) {
    InitialSpec initialSpec = variation.initialSpec();
    return new LifecycleScenario(changed(variation)).live()
            != USUAL.computeIfAbsent(initialSpec, LifecycleScenario::usual)
        || new LifecycleScenario(changed(variation)).crashWithRecords()
            != new LifecycleScenario(initialSpec).crashWithRecords();
  }

  private static boolean isHalfFull(InitialSpec initialSpec) {
    return initialSpec.name().equals("half-full");
  }

  private static long usual(InitialSpec initialSpec) {
    return new LifecycleScenario(initialSpec).live();
  }

  private static InitialSpec changed(FieldVariation variation) {
    InitialSpec initialSpec = variation.initialSpec();
    if (variation.leaf().kind() == CustomResourceDefinitions.CLUSTERS) {
      return new InitialSpec(
          initialSpec.name(), variation.applyTo(initialSpec.cluster()), initialSpec.templates());
    }
    List<JsonObject> templates = new ArrayList<>(initialSpec.templates());
    templates.set(0, variation.applyTo(templates.getFirst()));
    return new InitialSpec(initialSpec.name(), initialSpec.cluster(), templates);
  }

  private long live() {
    int size = cluster.map("spec").get("size").flatMap(JsonValue::asInteger).orElse(3);
    fixtures.begin(initialSpec);
    env.operator().start();
    env.engine().run(WHILE);
    if (isHalfFull(initialSpec)) {
      upgradeAndDrainHalfFull();
      return env.engine().trace().hash();
    }
    restartAllBesideAPodThatDoesNotStart(size + 1);
    env.writeRejections().reject(Kinds.STATEFUL_SET, ApiFault.serverError(), MANY);
    want("spec.podSpec.metadata.labels", JsonObject.build().put("day", "second").build());
    env.engine().run(LONG);
    want("spec.size", JsonValue.of(ClusterSpec.MAX_SIZE + 1));
    env.engine().run(LONG);
    want("spec.size", JsonValue.of(size));
    env.engine().run(WHILE);
    want("spec.aerospikeConfig.service.proto-fd-max", JsonValue.of(17_000));
    env.engine().run(WHILE);
    env.user().pods().stream().findFirst().ifPresent(this::loseNodeOf);
    env.user().deleteCluster();
    env.engine().run(WHILE);
    return env.engine().trace().hash();
  }

  /** Some fields, such as the list of caches, matter only when records are lost. */
  private long crashWithRecords() {
    fixtures.begin(initialSpec);
    env.operator().start();
    env.engine().run(SETTLING);
    BulkFill.to(env, 5);
    env.engine().run(SETTLING);
    for (StoredObject pod : env.user().pods()) {
      env.aerospike().kill(pod.key());
      env.kubernetes().crash(pod.key());
    }
    env.engine().run(SETTLING);
    return env.engine().trace().hash();
  }

  private void restartAllBesideAPodThatDoesNotStart(int size) {
    env.kubernetes().setNodes(List.of());
    want("spec.size", JsonValue.of(size));
    env.engine().run(Duration.ofMinutes(2));
    env.kubernetes().setNodes(HOSTS);
    want("spec.image", JsonValue.of("aerospike:ce-8.1.1.9"));
    env.engine().run(WHILE);
    env.kubernetes().cordon(HOSTS.getFirst(), false);
    env.engine().run(WHILE);
  }

  /** The drained pod stays away for longer than the tested limit of a hold, 30 minutes. */
  private void upgradeAndDrainHalfFull() {
    BulkFill.to(env, 55);
    want("spec.image", JsonValue.of("aerospike:ce-8.1.1.9"));
    env.engine().run(WHILE);
    env.kubernetes().setNodes(List.of());
    new NodeFaults(env).drain(env.user().pods().getFirst());
    env.engine().run(Duration.ofHours(1));
  }

  private void loseNodeOf(StoredObject pod) {
    env.aerospike().kill(pod.key());
    env.kubernetes().failNodeOf(pod.key(), Duration.ofMinutes(3));
    env.engine().run(WHILE);
  }

  private void want(String path, JsonValue value) {
    cluster = new FieldEdit(path, value).applyTo(cluster);
    fixtures.put(cluster);
  }
}
