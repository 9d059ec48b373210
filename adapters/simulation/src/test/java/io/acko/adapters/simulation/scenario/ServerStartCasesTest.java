package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.Doc;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.StartFailures;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Starts a server with the ConfigMap and the annotations that the operator has written, for each
 * kind of storage.
 */
@Tag("full")
@SimulationTest
class ServerStartCasesTest {
  private static final String POD = "demo-0-0";
  private final WhiteBoxCluster cluster = new WhiteBoxCluster(7);

  /** What the pod did. It reports a path exactly if it waits. */
  private record Outcome(Optional<String> report, boolean startsServer) {}

  /** All pods of a cluster stop while the operator is stopped, and one pod returns. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                    | namespace test     | other    | cache | emptied | missing
          file                      | /v/one/a           |          |       |         |
          file, emptied             | /v/one/a           |          |       | one     | /v/one/a
          file, other PVC emptied   | /v/one/a           |          |       | two     |
          one of two files emptied  | /v/one/a, /v/two/a |          |       | two     | /v/two/a
          shadow                    | /v/tmp/a /v/one/a  |          |       |         |
          shadow, emptied           | /v/tmp/a /v/one/a  |          |       | one     | /v/one/a
          shadow, local PVC emptied | /v/two/a /v/one/a  |          |       | two     |
          only the shadow emptied   | /v/two/a /v/one/a  |          |       | one     | /v/one/a
          device                    | /v/raw             |          |       |         |
          device, emptied           | /v/raw             |          |       | raw     | /v/raw
          device and emptyDir       | /v/raw             | /v/tmp/b |       |         |
          file and device, emptied  | /v/one/a           | /v/raw   |       | raw     | /v/raw
          file and memory           | /v/one/a           | memory   |       |         |
          file and memory, emptied  | /v/one/a           | memory   |       | one     | /v/one/a
          cache emptied             | /v/one/a           | /v/two/b | other | two     |
          cache kept, file emptied  | /v/one/a           | /v/two/b | other | one     | /v/one/a
          only an emptyDir          | /v/tmp/a           |          |       |         |
          """)
  void podReportsAMissingFile(
      String name, String test, String other, String cache, String emptied, String missing) {
    String namespaces =
        namespace("test", test) + (other == null ? "" : ", " + namespace("other", other));
    cluster.spec().override(spec(namespaces, cache == null ? "" : cache));
    cluster.start();
    cluster.advance(Duration.ofSeconds(30)).stopOperator();
    Outcome expected =
        new Outcome(
            Optional.ofNullable(missing).map(path -> PodProblem.DATA_MISSING + " " + path),
            missing == null);

    assertThat(returnAlone(Optional.ofNullable(emptied))).isEqualTo(expected);
  }

  /**
   * The spec is edited, and the pod's server then crashes while the operator is stopped. The last
   * column has a line that the file must have afterwards, or must not have if it starts with "no".
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case           | dynamic | section   | edit                                   | line
          service          | true    | config    | service: {proto-fd-max: 20000}         | proto-fd-max 20000
          network          | true    | config    | network: {heartbeat: {interval: 200}}  | interval 200
          log level        | true    | config    | logging: [{name: console, context: [any info, hb debug]}] | context hb debug
          namespace        | true    | namespace | nsup-period: 60, default-ttl: 3600     | default-ttl 3600
          new section      | true    | namespace | geo2dsphere-within: {max-cells: 20}    | max-cells 20
          storage engine   | true    | engine    | evict-used-pct: 60                     | evict-used-pct 60
          factor           | true    | namespace | replication-factor: 3                  | replication-factor 3
          raised limit     | false   | engine    | stop-writes-used-pct: 80               | stop-writes-used-pct 80
          lowered limit    | false   | engine    | stop-writes-used-pct: 60               | no stop-writes-used-pct 60
          static setting   | true    | engine    | filesize: 2147483648                   | no filesize 2147483648
          """)
  void restartedServerGetsOnlyTheAppliedSettings(
      String name, boolean dynamic, String section, String edit, String line) {
    JsonObject spec =
        spec(namespace("test", "/v/one/a"), "")
            .overlaidBy(Doc.of("{enableDynamicConfigUpdate: %b}".formatted(dynamic)));
    cluster.spec().override(spec);
    cluster.start();
    // The other pods do not return from a restart, so the operator never restarts this one.
    cluster.env().kubernetes().delayInitContainersUnless(pod -> pod.isPreflightPod());
    cluster.edit(it -> it.override(edited(spec, section, Doc.of("{" + edit + "}"))));
    cluster.advance(Duration.ofMinutes(2)).stopOperator();

    String conf = cluster.env().aerospike().conf(pod()).orElseThrow();
    assertThat(conf.contains("\t" + line.replace("no ", "") + "\n"))
        .isEqualTo(!line.startsWith("no "));
  }

  private static JsonObject edited(JsonObject spec, String section, JsonObject edit) {
    JsonObject config = spec.map("aerospikeConfig");
    JsonObject namespace = config.list("namespaces").maps().getFirst();
    return spec.with(
        "aerospikeConfig",
        switch (section) {
          case "config" -> config.overlaidBy(edit);
          case "namespace" -> config.with("namespaces", JsonArray.of(namespace.overlaidBy(edit)));
          default ->
              config.with(
                  "namespaces",
                  JsonArray.of(namespace.overlaidBy(JsonObject.of("storage-engine", edit))));
        });
  }

  /**
   * The pod's machine goes down, and the other pods then stop. After a recovery, the ConfigMap no
   * longer lists the pod. The machine returns, and only the container restarts.
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource({"still listed, false, true", "no longer listed, true, false"})
  void outdatedPodWaitsForTheMembers(String name, boolean recovers, boolean startsServer) {
    cluster.spec().override(spec(namespace("test", "/v/one/a"), ""));
    cluster.start().advance(Duration.ofSeconds(30));
    new NodeFaults(cluster.env()).reboot(pod(), Duration.ofMinutes(5));
    if (recovers) {
      cluster.advance(Duration.ofMinutes(3));
    }
    cluster.stopOperator();
    cluster.env().kubernetes().delayInitContainersUnless(_ -> false);
    cluster.deletePod("demo-0-1").deletePod("demo-0-2").advance(Duration.ofMinutes(8));

    assertThat(cluster.env().aerospike().server(pod().key()).filter(Server::isRunning).isPresent())
        .isEqualTo(startsServer);
  }

  /** Each volume is mounted at {@code /v/NAME}. */
  private static JsonObject spec(String namespaces, String cache) {
    return Doc.of(
        """
      {size: 3, image: "aerospike:ce-8.1.1.1", lifecycle: {cacheNamespaces: [%s]},
       aerospikeConfig: {namespaces: [%s]},
       storage: {volumes: [
         {name: one, source: {persistentVolume: {size: 10Gi}}, aerospike: {path: /v/one}},
         {name: two, source: {persistentVolume: {size: 10Gi}}, aerospike: {path: /v/two}},
         {name: raw, source: {persistentVolume: {size: 10Gi, volumeMode: Block}},
          aerospike: {path: /v/raw}},
         {name: tmp, source: {emptyDir: {}}, aerospike: {path: /v/tmp}}]}}
      """
            .formatted(cache, namespaces));
  }

  private static String namespace(String name, String paths) {
    String engine =
        switch (paths) {
          case "memory" -> "type: memory, data-size: 1073741824";
          case "/v/raw" -> "type: device, device: /v/raw";
          default -> "type: device, filesize: 1073741824, file: [" + paths + "]";
        };
    return "{name: %s, replication-factor: 2, storage-engine: {%s}}".formatted(name, engine);
  }

  private Outcome returnAlone(Optional<String> emptied) {
    SimulationEnvironment env = cluster.env();
    env.kubernetes().delayInitContainersUnless(_ -> false);
    cluster.pods().forEach(pod -> cluster.deletePod(pod.name()));
    cluster.await(() -> env.aerospike().mesh().running().isEmpty());
    emptied
        .map(volume -> pod().key().sibling(Kinds.PVC, volume + "-" + POD))
        .flatMap(env.kubernetes().store()::get)
        .ifPresent(pvc -> env.aerospike().mesh().wipe(pvc.uid().text()));
    env.kubernetes().delayInitContainersUnless(pod -> pod.key().name().equals(POD));
    cluster.advance(Duration.ofMinutes(3));
    return new Outcome(
        pod().pod().lastTermination().map(end -> end.message()),
        env.aerospike().server(pod().key()).isPresent());
  }

  private StoredObject pod() {
    return cluster.env().user().pods().stream()
        .filter(pod -> pod.key().name().equals(POD))
        .findFirst()
        .orElseThrow();
  }

  /** The volume {@code shared} of the pod leads to the directory in which another server runs. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case              | namespace test     | shared | in use
          file                | /v/one/a           | one    | /v/one/a
          other volume shared | /v/one/a           | two    |
          one of two files    | /v/one/a, /v/two/a | two    | /v/two/a
          shadow              | /v/tmp/a /v/one/a  | one    | /v/one/a
          device              | /v/raw             | raw    |
          """)
  void noServerStartsOnAFileInUse(String name, String test, String shared, String inUse) {
    cluster.spec().override(spec(namespace("test", test), ""));
    cluster.start();
    cluster.advance(Duration.ofSeconds(30)).stopOperator();
    Optional<String> expected =
        Optional.ofNullable(inUse).map(path -> StartFailures.FILE_IN_USE + " " + path);

    SharedDirectoryTest.share(cluster, shared + "-" + POD, shared + "-demo-0-1");
    cluster.deletePod(POD);
    cluster.advance(Duration.ofMinutes(3));
    assertThat(pod().pod().lastTermination().map(end -> end.message())).isEqualTo(expected);

    assertThat(cluster.env().aerospike().server(pod().key()).isEmpty())
        .isEqualTo(expected.isPresent());
  }
}
