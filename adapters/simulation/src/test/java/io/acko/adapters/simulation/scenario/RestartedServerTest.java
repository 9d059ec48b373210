package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.domain.Doc;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server whose container restarts keeps the settings that the operator has applied to it. */
@SimulationTest
class RestartedServerTest {
  private static final String POD = "demo-0-0";
  private static final String THRESHOLD = "storage-engine.evict-used-pct";

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(3);
  private final SpecBuilder spec = cluster.spec().size(3).pvcs(true).dynamicConfig(true);

  @ParameterizedTest(name = "the operator runs: {0}")
  @ValueSource(booleans = {true, false})
  void crashKeepsADynamicChange(boolean operatorRuns) {
    setThreshold(40);
    cluster.start();
    List<String> pods = cluster.podUids();
    cluster.edit(_ -> setThreshold(60).logLevels(List.of("any warning"))).awaitReady();
    cluster.advance(Duration.ofSeconds(5));
    if (!operatorRuns) {
      cluster.stopOperator();
    }

    crash();

    assertThat(threshold()).contains("60");
    cluster.await(() -> server().orElseThrow().isOpen());
    assertThat(cluster.env().aerospike().info(key(), "log/0/hb")).contains("hb:WARNING");
    if (!operatorRuns) {
      cluster.startOperator();
    }
    cluster.advance(Duration.ofMinutes(5)).awaitReady();
    assertThat(cluster.podUids()).isEqualTo(pods);
  }

  @Test
  void crashKeepsALimitThatWasRaisedAheadOfARestart() {
    raiseThresholdAheadOfRestart();
    cluster.stopOperator();

    crash();

    assertThat(threshold()).contains("60");
    assertThat(server().orElseThrow().settings().service().get("batch-max-requests"))
        .as("a setting that waits for the restart")
        .contains("0");
  }

  @ParameterizedTest(name = "reverted: {0}")
  @ValueSource(booleans = {false, true})
  void serverThatWasDownDuringTheChangeStartsWithTheLatestValue(boolean reverted) {
    spec.protoFdMax(15_000);
    cluster.start();
    Server before = server().orElseThrow();
    new NodeFaults(cluster.env())
        .reboot(cluster.env().kubernetes().store().get(key()).orElseThrow(), Duration.ofMinutes(4));
    cluster.advance(Duration.ofMinutes(1));
    cluster.edit(_ -> spec.protoFdMax(20_000)).advance(Duration.ofMinutes(1));
    if (reverted) {
      cluster.edit(_ -> spec.protoFdMax(15_000)).advance(Duration.ofMinutes(1));
    }
    cluster.stopOperator();

    cluster.await(() -> server().filter(now -> !now.equals(before)).isPresent());

    assertThat(server().orElseThrow().settings().service().get("proto-fd-max"))
        .contains(reverted ? "15000" : "20000");
  }

  @Test
  void crashDoesNotBringBackALimitThatWasReverted() {
    raiseThresholdAheadOfRestart();
    cluster.edit(_ -> spec.override(onPvc(40, ""))).awaitReady();
    cluster.advance(Duration.ofSeconds(30)).stopOperator();

    crash();

    assertThat(threshold()).contains("40");
  }

  @Test
  void operatorSendsTheValuesToAPodWithoutTheStartScript() {
    cluster
        .env()
        .kubernetes()
        .store()
        .mutate((key, pod) -> key.kind().equals(Kinds.POD) ? OlderPods.withoutScripts(pod) : pod);
    setThreshold(40);
    cluster.start();
    List<String> pods = cluster.podUids();
    cluster.edit(_ -> setThreshold(60)).awaitReady().advance(Duration.ofSeconds(5));

    crash();
    assertThat(threshold()).contains("40");
    cluster.advance(Duration.ofSeconds(30));
    assertThat(threshold()).contains("60");

    cluster.advance(Duration.ofMinutes(5)).awaitReady();
    assertThat(cluster.podUids()).isEqualTo(pods);
  }

  /** Dynamic updates are off, and the pod is the last one that the edit restarts. */
  private void raiseThresholdAheadOfRestart() {
    spec.override(onPvc(40, ""));
    cluster.start();
    cluster.edit(_ -> spec.override(onPvc(60, "batch-max-requests: 5000")));
    cluster.await(() -> threshold().equals(Optional.of("60"))).advance(Duration.ofSeconds(10));
  }

  private static JsonObject onPvc(int threshold, String service) {
    return Doc.of(
        """
        {size: 3, image: "aerospike:ce-8.1.1.1", enableDynamicConfigUpdate: false,
         aerospikeConfig: {service: {%s}, namespaces: [{name: test, replication-factor: 2,
           storage-engine: {type: device, file: /data/test.dat, filesize: 1073741824,
             evict-used-pct: %d}}]},
         storage: {volumes: [
           {name: data, source: {persistentVolume: {size: 10Gi}}, aerospike: {path: /data}}]}}
        """
            .formatted(service, threshold));
  }

  private SpecBuilder setThreshold(int percent) {
    return spec.storageEngine(JsonObject.of("evict-used-pct", JsonValue.of(percent)));
  }

  /** Kills the server, and returns at the moment at which the next one starts. */
  private void crash() {
    Server before = server().orElseThrow();
    cluster.crashPod(POD).await(() -> server().filter(now -> !now.equals(before)).isPresent());
  }

  private Optional<String> threshold() {
    return server()
        .flatMap(server -> server.settings().namespace("test"))
        .flatMap(settings -> settings.get(THRESHOLD));
  }

  private Optional<Server> server() {
    return cluster.env().aerospike().server(key());
  }

  private ObjectKey key() {
    return cluster.env().user().cluster().orElseThrow().key().sibling(Kinds.POD, POD);
  }
}
