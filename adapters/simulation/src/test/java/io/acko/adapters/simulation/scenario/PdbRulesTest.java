package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.Restriction;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.oracle.ProblemText;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Platform rules about PDBs: policies against a closed PDB, and PDBs that others have created. */
@SimulationTest
class PdbRulesTest {
  private static final String PDB = ObjectKind.POD_DISRUPTION_BUDGET.kind();
  private static final String NEWER = "aerospike:ce-8.1.2.0";
  private static final Restriction CLOSED_DENIED = Restriction.Type.CLOSED_PDB_DENIED.on(PDB);
  private static final Duration TWO_POLLS = Duration.ofMinutes(2);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(7);
  private final ObjectStore store = cluster.env().kubernetes().store();

  @Test
  void upgradesUnderAPolicyThatDeniesTheNumberZero() {
    store.impose(Restriction.Type.PDB_ZERO_DENIED.on(PDB));
    cluster.start();

    upgrade();

    assertThat(problem(Reason.PDB_DENIED)).isEmpty();
  }

  @Test
  void newClusterReportsADenialAndThenStaysIdle() {
    store.impose(CLOSED_DENIED);
    cluster.start().advance(TWO_POLLS);

    Problem denied = problem(Reason.PDB_DENIED).orElseThrow();
    assertThat(denied.message()).contains("a PDB must allow a disruption");
    assertThat(denied.advice().action()).contains("exempted");
    assertThat(ProblemText.lastResorts(denied)).contains("spec.disablePDB", "lose records");

    long writes = cluster.apiWrites();
    store.lift(CLOSED_DENIED);
    cluster.advance(Duration.ofMinutes(10));
    assertThat(cluster.apiWrites()).isEqualTo(writes);
    assertThat(problem(Reason.PDB_DENIED)).as("a dry run would have ended it").isPresent();

    cluster.forceRetry().advance(Duration.ofSeconds(5));
    assertThat(problem(Reason.PDB_DENIED)).isEmpty();
  }

  @Test
  @Tag("full")
  void upgradeWaitsUnderALaterPolicyUntilThePdbIsDisabled() {
    cluster.start().advance(TWO_POLLS);
    List<String> pods = cluster.podUids();
    store.impose(CLOSED_DENIED);

    cluster.setImage(NEWER).advance(TWO_POLLS);
    assertThat(problem(Reason.PDB_DENIED)).isPresent();
    assertThat(cluster.podUids()).isEqualTo(pods);

    cluster.set("spec.disablePDB", true).awaitReady();
    assertThat(cluster.podUids()).doesNotContainAnyElementsOf(pods);
    assertThat(problem(Reason.PDB_DENIED)).isEmpty();
  }

  @Test
  void namesASecondPdbUntilItIsDeleted() {
    cluster.start();
    createPdb("other-team", "app.kubernetes.io/instance", "web");
    ObjectKey second = createPdb("generated", "app.kubernetes.io/instance", "demo");

    cluster.advance(TWO_POLLS);
    assertThat(problem(Reason.SEVERAL_PDBS).orElseThrow().message())
        .contains("(demo-pdb, generated)", "demo-0-0");

    store.delete(StoreWriter.USER, second, WriteCondition.ANY);
    cluster.advance(TWO_POLLS);
    assertThat(problem(Reason.SEVERAL_PDBS)).isEmpty();
  }

  @Test
  void onePdbOfTheUserMayReplaceThatOfTheOperator() {
    cluster.start().set("spec.disablePDB", true).awaitReady();
    createPdb("mine", "app.kubernetes.io/instance", "demo");

    cluster.advance(TWO_POLLS);
    assertThat(problem(Reason.SEVERAL_PDBS)).isEmpty();

    createPdb("one-pod", "statefulset.kubernetes.io/pod-name", "demo-0-1");
    cluster.advance(TWO_POLLS);
    assertThat(problem(Reason.SEVERAL_PDBS).orElseThrow().message())
        .contains("(mine, one-pod) selects demo-0-1,");
  }

  private void upgrade() {
    List<String> pods = cluster.podUids();
    cluster.setImage(NEWER).awaitReady();
    assertThat(cluster.podUids()).doesNotContainAnyElementsOf(pods);
  }

  private ObjectKey createPdb(String name, String label, String value) {
    ObjectKey key = new ObjectKey(PDB, SimulationEnvironment.CLUSTER.namespace(), name);
    JsonObject selector = JsonObject.of("matchLabels", JsonObject.of(label, value));
    JsonObject spec = JsonObject.build().put("maxUnavailable", 1).put("selector", selector).build();
    store.create(
        StoreWriter.USER,
        key,
        JsonObject.of("metadata", JsonObject.of("name", name)).with("spec", spec));
    return key;
  }

  private Optional<Problem> problem(Reason reason) {
    return cluster.status().problem(reason);
  }
}
