package io.acko.adapters.testkit.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.aerospike.conf.HostEnvironment;
import io.acko.adapters.simulation.aerospike.conf.HostWithMissingResource;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.PodState;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.spec.ObjectKind;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Runs the contract against the virtual-time kubelet. */
class VirtualStartupFailureTest extends StartupFailureContract {
  private static final ObjectKey POD = new ObjectKey(Kinds.POD, "lab", "db-0-0");

  private final SimulationEngine engine = new SimulationEngine(new Seed(3));
  private final SimulatedKubernetes kubernetes = new SimulatedKubernetes(engine);
  private final SimulatedAerospike aerospike = new SimulatedAerospike(engine, kubernetes.store());

  @Override
  protected String node(int index) {
    return index == 0 ? "host-a" : "host-b";
  }

  @Override
  protected Optional<End> run(
      Function<String, HostEnvironment> machines, String node, Optional<String> conf) {
    kubernetes.setStartupCheck(aerospike::startupFailure);
    aerospike.setHosts(machines);
    var _ = kubernetes.store().delete(StoreWriter.USER, POD, WriteCondition.ANY);
    engine.run(Duration.ofMinutes(2));
    JsonObjectBuilder data = JsonObject.build();
    conf.ifPresent(text -> data.put("aerospike.conf", text));
    put(POD.sibling(ObjectKind.CONFIG_MAP.kind(), "conf"), "data", data);
    put(POD, "spec", spec());
    bind(node);
    engine.run(Duration.ofMinutes(1));
    assertThat(state().node()).isEqualTo(node);
    assertThat(state().running()).isNotEqualTo(state().lastTermination().isPresent());
    return state().lastTermination().map(end -> new End(end.exitCode(), end.message()));
  }

  private void put(ObjectKey key, String part, JsonObjectBuilder content) {
    JsonObject body = JsonObject.build().put(part, content.build()).build();
    var _ =
        kubernetes.store().get(key).isPresent()
            ? kubernetes.store().edit(StoreWriter.USER, key, WriteCondition.ANY, _ -> body)
            : kubernetes.store().create(StoreWriter.USER, key, body);
  }

  private static JsonObjectBuilder spec() {
    JsonObject source = JsonObject.build().put("name", "conf").build();
    return JsonObject.build()
        .put("containers", JsonArray.of(JsonObject.build().put("name", "aerospike-server").build()))
        .put(
            "volumes",
            JsonArray.of(JsonObject.build().put("name", "conf").put("configMap", source).build()));
  }

  /** Binds the pod before the scheduler does. */
  private void bind(String node) {
    PodState bound = new PodState(node, "", false, false, false, false, Optional.empty(), "");
    var _ = kubernetes.store().updateStatus(StoreWriter.SCHEDULER, POD, WriteCondition.ANY, bound);
  }

  private PodState state() {
    return kubernetes.store().get(POD).orElseThrow().pod();
  }

  @Test
  void podCrashLoopsUntilHostIsFixed() {
    var _ = run(_ -> new HostWithMissingResource("/opt/aerospike"), node(0), Optional.of(GOOD));
    assertThat(state().waitingReason())
        .matches("CrashLoopBackOff: aerospike-server, exit code 1: back-off [0-9]+s restarting");

    aerospike.setHosts(_ -> HostEnvironment.GOOD);
    engine.run(Duration.ofMinutes(6));

    assertThat(state().running()).isTrue();
    assertThat(state().waitingReason()).isEmpty();
    assertThat(state().lastTermination()).as("last termination state").isPresent();
  }
}
