package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.domain.Doc;
import io.acko.domain.aerospike.config.ConflictResolution;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterDefaults;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A cluster from the Go operator gets conflict resolution by time and the minimum. */
@SimulationTest
class TakeoverDefaultsScenarioTest {
  private static final String POD = "demo-0-0";
  private static final List<String> PODS = List.of(POD, "demo-0-1", "demo-0-2");
  private static final String BOTH = "last-update-time 2";

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(3);
  private final SpecBuilder spec = cluster.spec().size(3).pvcs(true);

  @Test
  void operatorSetsBothAgainAfterACrash() {
    start(/* withScripts= */ false);
    List<String> pods = cluster.podUids();
    assertThat(PODS).map(this::settings).containsOnly(BOTH);

    crash();
    assertThat(settings(POD)).isEqualTo("generation 1");
    cluster.advance(Duration.ofMinutes(2)).awaitReady();

    assertThat(PODS).map(this::settings).containsOnly(BOTH);
    assertThat(cluster.podUids()).isEqualTo(pods);
  }

  @Test
  void podWithTheStartScriptKeepsBothWithoutTheOperator() {
    start(/* withScripts= */ true);
    cluster.stopOperator();

    crash();

    assertThat(settings(POD)).isEqualTo(BOTH);
  }

  @Test
  void editOfTheMinimumRestartsNoPod() {
    start(/* withScripts= */ false);
    List<String> pods = cluster.podUids();

    preferAvailability();
    cluster.advance(Duration.ofMinutes(5)).awaitReady();

    assertThat(PODS).map(this::settings).containsOnly("last-update-time 1");
    assertThat(cluster.podUids()).isEqualTo(pods);
  }

  @Test
  void editOfTheMinimumEndsAnOutage() {
    start(/* withScripts= */ false);
    Server survivor = server(POD).orElseThrow();
    for (String pod : PODS.subList(1, 3)) {
      new NodeFaults(cluster.env())
          .reboot(
              cluster.env().kubernetes().store().get(key(pod)).orElseThrow(),
              Duration.ofMinutes(10));
    }
    cluster.advance(Duration.ofMinutes(2));
    assertThat(survivor.clusterView().isMember()).isFalse();

    preferAvailability();
    cluster.advance(Duration.ofMinutes(2));
    assertThat(survivor.clusterView().isMember()).isTrue();

    cluster.advance(Duration.ofMinutes(15));
    assertThat(server(POD)).contains(survivor);
  }

  private void preferAvailability() {
    JsonObject edited =
        spec.build().overlaidBy(Doc.of("{aerospikeConfig: {service: {min-cluster-size: 1}}}"));
    cluster.edit(_ -> spec.override(edited));
  }

  /** Objects without a recorded version have the defaults of the Go operator. */
  private void start(boolean withScripts) {
    cluster
        .env()
        .kubernetes()
        .store()
        .mutate(
            (key, object) ->
                key.kind().equals(Kinds.POD)
                    ? (withScripts ? object : OlderPods.withoutScripts(object))
                    : withoutVersion(object));
    cluster.start();
    cluster.advance(Duration.ofMinutes(3));
  }

  private static JsonObject withoutVersion(JsonObject object) {
    JsonObject metadata = object.map("metadata");
    JsonObject annotations = metadata.map("annotations");
    return annotations.has(ClusterDefaults.ANNOTATION)
        ? object.with(
            "metadata",
            metadata.with("annotations", annotations.without(ClusterDefaults.ANNOTATION)))
        : object;
  }

  /** Kills the server, and returns at the moment at which the next one starts. */
  private void crash() {
    Server before = server(POD).orElseThrow();
    cluster.crashPod(POD).await(() -> server(POD).filter(now -> !now.equals(before)).isPresent());
  }

  private String settings(String pod) {
    Server server = server(pod).orElseThrow();
    return server
            .settings()
            .namespace("test")
            .orElseThrow()
            .get(ConflictResolution.SETTING)
            .orElseThrow()
        + " "
        + server.minClusterSize();
  }

  private Optional<Server> server(String pod) {
    return cluster.env().aerospike().server(key(pod));
  }

  private ObjectKey key(String pod) {
    return cluster.env().user().cluster().orElseThrow().key().sibling(Kinds.POD, pod);
  }
}
