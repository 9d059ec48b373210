package io.acko.adapters.simulation.aerospike.info;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.TestMesh;
import java.io.IOException;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks recorded responses that depend on the server's state. */
class StateDependentInfoTest {
  /** Sets up each state and returns the server to query. */
  private static final TreeMap<String, Function<TestMesh, String>> STATES = new TreeMap<>();

  static {
    STATES.put("fresh", lab -> asked(lab.start("A1").reconcileRun(300), "A1"));
    STATES.put("alone", lab -> asked(lab.start("A1").reconcileRun(3_000), "A1"));
    STATES.put("principal", lab -> asked(three(lab), "A3"));
    STATES.put("departed", lab -> asked(three(lab).stop("A3").reconcileRun(3_500), "A1"));
    STATES.put("moving", lab -> asked(three(lab).stop("A1").reconcileRun(2_600), "A2"));
    STATES.put("conflict", StateDependentInfoTest::conflict);
    STATES.put("orphan", StateDependentInfoTest::orphan);
    STATES.put("twin", StateDependentInfoTest::duplicateNodeId);
    STATES.put("elsewhere", StateDependentInfoTest::elsewhere);
  }

  private static String asked(TestMesh lab, String id) {
    assertThat(lab.server(id).isRunning()).isTrue();
    return id;
  }

  private static TestMesh three(TestMesh lab) {
    return lab.start("A1", "A2", "A3").reconcileRun(3_000);
  }

  private static String conflict(TestMesh lab) {
    lab.start("A1", "A2").reconcileRun(3_000);
    lab.startWith("A3", TestMesh.conf("A3", 3, "memory"));
    return asked(lab.reconcileRun(10_000), "A3");
  }

  private static String orphan(TestMesh lab) {
    for (String id : new String[] {"A1", "A2"}) {
      String conf = TestMesh.conf(id, 2, "memory");
      lab.startWith(id, conf.replace("name lab", "name lab\n  min-cluster-size 2"));
    }
    return asked(lab.reconcileRun(4_000).stop("A2").reconcileRun(12_000), "A1");
  }

  private static String duplicateNodeId(TestMesh lab) {
    lab.start("A1").reconcileRun(3_000);
    lab.startAs("A2", TestMesh.conf("A1", 2, "memory"), "other");
    return asked(lab.reconcileRun(1_000), "A1");
  }

  private static String elsewhere(TestMesh lab) {
    String access =
        "port 3100\n    access-port 3100\n    alternate-access-address 127.0.0.22\n"
            + "    alternate-access-port 3200";
    for (String id : new String[] {"A1", "A2"}) {
      String conf =
          TestMesh.conf(id, 2, "device").replace("file /data/test.dat", "device /dev/sda");
      lab.startWith(id, conf.replace("port 3000", access).replaceAll("filesize .*", ""));
    }
    return asked(lab.reconcileRun(4_000), "A1");
  }

  static Stream<String> states() {
    return STATES.keySet().stream();
  }

  @ParameterizedTest
  @MethodSource("states")
  void responsesMatchRecordingsInEachState(String state) throws IOException {
    TestMesh lab = TestMesh.measured(11);
    String id = STATES.get(state).apply(lab);

    assertThat(Examples.byState("scenes.txt").get(state).differences(lab, id)).isEmpty();
  }

  @Test
  void everyRecordedStateIsTested() throws IOException {
    assertThat(Examples.byState("scenes.txt")).containsOnlyKeys(STATES.keySet());
  }
}
