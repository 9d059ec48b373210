package io.acko.adapters.crd.mapping;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.FrozenRelease;
import io.acko.domain.json.JsonObject;
import io.acko.domain.placement.Placements;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.NamespaceHistory;
import io.acko.domain.status.RecordedServer;
import io.acko.domain.status.Store;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the conversion of the history that version 0.1.0 has stored. A placement is written as
 * {@code 2:012}, which means two copies on the pods with the ordinals 0, 1 and 2.
 */
class FirstFormatHistoryTest {
  private static final String STABLE =
      """
      {"clusterKey": "A1", "startTime": "2026-01-01T12:00:00Z",
       "pods": {"demo-0-0": "u0", "demo-0-1": "u1", "demo-0-2": "u2"},
       "containers": {"demo-0-0": "c0", "demo-0-1": "c1", "demo-0-2": "c2"},
       "replicas": {"test": 2, "single": 1},
       "pvcs": {"data-demo-0-0": "p0", "data-demo-0-1": "emptied", "data-demo-0-2": "p2"},
       "dataFiles": {"demo-0-0/test": "test.dat", "demo-0-0/single": ""},
       "failed": ["demo-0-2"], "nodes": {"demo-0-0": "host-a"}}
      """;

  private static final String RECOVERED =
      """
      {"clusterKey": "A2", "startTime": "2026-01-01T13:00:00Z",
       "pods": {"demo-0-0": "u0", "demo-0-1": "new"}, "replicas": {"test": 2, "single": 1}}
      """;

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "pod away during migrations,2:012,",
    "pod away after the recovery,2:02,",
    "middle of a rolling restart,2:012,",
    "pod joined in a scale-up,2:0123,",
    "sources after a pod came back with an empty PVC,1:0 2:01,",
    "one of three pods came back with an empty PVC,1:02 2:012,",
    "sources after one pod grew to three,1:0 2:012,",
    "new namespace on the first pod,2:012,1:2",
    "new namespace on the second pod,2:012,1:2 2:12",
    "one of two data files renamed on the first pod,1:01 2:012,2:012",
    "one of two data files renamed on the second pod,1:02 2:012,2:012",
    "PVC marked as emptied,1:02 2:012,",
    "factor lowered from 3 to 2 after two of five pods left,3:01234,",
    "factor lowered from 3 to 2 before two of five pods left,2:01234,",
    "middle of a scale-down,2:0123,",
    "pod joined a cluster in memory,2:0123,"
  })
  void unfinishedChangeKeepsItsPlacementsAndItsMinimum(String name, String test, String other)
      throws IOException {
    JsonObject change = frozenChange(name);
    ClusterStatus status = StatusMapping.read(change.map("cluster").map("status"));
    SortedMap<String, NamespaceHistory> namespaces =
        status.operatorState().disruption().namespaces();

    assertThat(text(namespaces.get("test"))).isEqualTo(test);
    assertThat(Optional.ofNullable(namespaces.get("other")).map(FirstFormatHistoryTest::text))
        .isEqualTo(Optional.ofNullable(other));
    assertThat(namespaces.values())
        .flatMap(history -> history.stores().values())
        .allMatch(store -> store.file().isPresent());
    assertThat(StatusMapping.read(StatusMapping.write(status))).isEqualTo(status);

    Optional<String> minimum = change.text("configMap", "min-cluster-size");
    // A namespace that only one pod has needs no minimum, because no other pod serves it.
    Placements needed =
        namespaces.values().stream()
            .map(NamespaceHistory::placements)
            .filter(placements -> placements.stores().size() > 1)
            .reduce(Placements.NONE, Placements::and);
    minimum.ifPresent(size -> assertThat(needed.quorumOfAllStores().count()).hasToString(size));
  }

  @Test
  void storeHasEverythingThatTheSnapshotRecordsAboutItsPod() {
    SortedMap<String, NamespaceHistory> namespaces = convert("\"lastStable\": " + STABLE);

    NamespaceHistory test = namespaces.get("test");
    assertThat(test.clusterKey()).isEqualTo("A1");
    assertThat(test.since()).isEqualTo("2026-01-01T12:00:00Z");
    assertThat(test.stores().get("demo-0-0"))
        .isEqualTo(
            new Store(
                new RecordedServer(new Uid("u0"), Optional.of("c0"), false, Optional.of("host-a")),
                new TreeMap<>(Map.of("data-demo-0-0", new Uid("p0"))),
                Optional.of("test.dat"),
                false));
    assertThat(test.stores().get("demo-0-1").emptied()).isTrue();
    assertThat(test.stores().get("demo-0-2").server().failed()).isTrue();
    assertThat(test.stores().get("demo-0-2").file()).isEmpty();
    assertThat(namespaces.get("single").stores().get("demo-0-0").file()).contains("");
  }

  @Test
  void recoveryCountsOnlyForAReplicatedNamespace() {
    SortedMap<String, NamespaceHistory> namespaces =
        convert("\"lastStable\": " + STABLE + ", \"holders\": " + RECOVERED);

    assertThat(text(namespaces.get("test"))).isEqualTo("2:01");
    assertThat(namespaces.get("test").stores()).as("with older copies").containsKey("demo-0-2");
    assertThat(namespaces.get("test").stores().get("demo-0-1").emptied()).isFalse();
    assertThat(text(namespaces.get("single"))).isEqualTo("1:012");
    assertThat(namespaces.get("single").stores().get("demo-0-1").emptied()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "Refilling,u0,2026-01-01T12:00:00Z,true",
    "Authorized,u0,2026-01-01T12:30:00Z,false",
    "Refilling,recreated,2026-01-01T12:30:00Z,true",
    "Completed,earlier,2026-01-01T11:00:00Z,false"
  })
  void refillSinceTheSnapshotHasEmptiedTheStore(
      String stage, String previous, String start, boolean emptied) {
    String refill =
        """
        "refill": {"pod": "demo-0-0", "previousUid": "%s", "plan": {"namespaces": ["test"]},
          "startTime": "%s", "phase": "%s"}
        """
            .formatted(previous, start, stage);

    SortedMap<String, NamespaceHistory> namespaces =
        convert(refill + ", \"lastStable\": " + STABLE);

    assertThat(namespaces.get("test").stores().get("demo-0-0").emptied()).isEqualTo(emptied);
    assertThat(namespaces.get("single").stores().get("demo-0-0").emptied()).isFalse();
  }

  private static SortedMap<String, NamespaceHistory> convert(String fields) {
    JsonObject status =
        JsonConverter.parseObject("{\"internal\": {\"disruption\": {" + fields + "}}}");
    return StatusMapping.read(status).operatorState().disruption().namespaces();
  }

  private static JsonObject frozenChange(String name) throws IOException {
    return new FrozenRelease("0.1.0")
        .read("changes").stream()
            .map(JsonConverter::parseObject)
            .filter(change -> change.has("name", name))
            .findFirst()
            .orElseThrow();
  }

  private static String text(NamespaceHistory history) {
    return history.placements().all().stream()
        .map(one -> one.copies() + ":" + String.join("", one.stores()).replace("demo-0-", ""))
        .collect(Collectors.joining(" "));
  }
}
