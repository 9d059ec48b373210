package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.oracle.NoDisruptionOnUnknownOracle;
import io.acko.adapters.simulation.oracle.OracleViolation;
import io.acko.adapters.simulation.oracle.OracleViolations;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ObjectKind;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A member refuses the operator's connection, and the operator restarts its pod. */
class NoDisruptionOnUnknownOracleTest {
  private static final String POD = "demo-0-1";

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(5);
  private final SimulationEnvironment env = cluster.env();

  @Test
  void reportsTheRestartIfTheOperatorQueriedAWrongPort() {
    ObservedCluster observed = start();

    assertThat(restartAfterQueryingPort(4000, observed))
        .singleElement()
        .asString()
        .contains(POD + ": " + AerospikeEndpoint.CONNECTION_REFUSED);
  }

  @Test
  void acceptsTheRestartIfTheServerListensOnAnotherPort() {
    ObservedCluster observed = start();
    // The pod declares the old port, and its server reads the new port from the ConfigMap.
    cluster.stopOperator();
    ObjectKey configMap =
        env.user().pods().getLast().key().sibling(ObjectKind.CONFIG_MAP.kind(), "demo-0-config");
    env.kubernetes()
        .store()
        .edit(
            StoreWriter.USER,
            configMap,
            WriteCondition.ANY,
            NoDisruptionOnUnknownOracleTest::withPort4000);
    cluster.deletePod(POD).advance(Duration.ofMinutes(2));

    assertThat(restartAfterQueryingPort(3000, observed)).isEmpty();
  }

  private static JsonObject withPort4000(JsonObject configMap) {
    JsonObject data = configMap.map("data");
    String conf = data.text("aerospike.conf").orElseThrow().replace("port 3000", "port 4000");
    return configMap.with("data", data.with("aerospike.conf", JsonValue.of(conf)));
  }

  private ObservedCluster start() {
    cluster.spec().size(2);
    cluster.start();
    return cluster.reconcile().report().decision().orElseThrow().observed();
  }

  private List<OracleViolation> restartAfterQueryingPort(int port, ObservedCluster observed) {
    OracleViolations violations = new OracleViolations(env.engine());
    NoDisruptionOnUnknownOracle oracle =
        new NoDisruptionOnUnknownOracle(env.kubernetes().store(), env.aerospike(), violations);
    List<AerospikeEndpoint> nodes =
        env.user().pods().stream()
            .map(
                pod ->
                    new AerospikeEndpoint(
                        pod.key().name(),
                        pod.pod().address(),
                        pod.key().name().equals(POD) ? port : 3000))
            .toList();
    Duration timeout = Duration.ofSeconds(1);
    StoredObject pod = env.user().pods().getLast();
    WriteStep.RestartPod restart =
        new WriteStep.RestartPod(
            POD,
            new WritePrecondition(pod.uid(), pod.resourceVersion()),
            "outdated",
            WriteStep.RemovalMethod.DELETE);

    oracle.onResponse(
        SimulationEnvironment.CLUSTER,
        new IoRequest.ReadNodes(nodes, timeout),
        new IoResponse.NodesRead(env.aerospike().nodes().read(nodes, timeout)));
    oracle.onResponse(
        SimulationEnvironment.CLUSTER,
        new IoRequest.Write(observed.resource(), restart),
        new IoResponse.Executed(new StepOutcome.Unchanged()));
    return violations.all();
  }
}
