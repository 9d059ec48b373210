package io.acko.domain.policy.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.TestCluster;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.status.DeleteHistory;
import io.acko.domain.status.Truncation;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which truncations are applied again after a server has started from old files. */
class TruncationPolicyTest {
  private static final String POD = "demo-0-1";
  private static final String STORED = "smd-show:module=truncate";
  private static final String SETS = "sets/test";
  private static final Truncation TRUNCATION = new Truncation("test", "a", 500);

  private final TestCluster cluster =
      TestCluster.stable(Clusters.persistent(3))
          .withPvcs()
          .reporting("namespace/test/storage-engine.file[0]", "f");

  @Test
  void truncationIsStoredBeforeItIsUndoneAndUntilItIsInEffect() {
    truncations("test|a=500", 500);

    cluster.pod(POD).restartContainer();
    assertThat(truncations("test|a=500", 0)).isEmpty();
    assertThat(history().pendingTruncations()).containsExactly(TRUNCATION);

    assertThat(truncations("test|a=500", 0)).isEqualTo(replayOf(TRUNCATION));
    assertThat(truncations("<empty>", 0))
        .as("after the undo alone")
        .isEqualTo(replayOf(TRUNCATION));
    assertThat(truncations("test|a=500", 500)).isEmpty();
    assertThat(history().pendingTruncations()).isEmpty();
  }

  @Test
  void memberWithoutTheSetNeedNotApplyItsTruncation() {
    truncations("test|a=500", 500);
    cluster.pod(POD).restartContainer();
    truncations("test|a=500", 0);
    assertThat(history().pendingTruncations()).containsExactly(TRUNCATION);

    cluster.reporting(SETS, "ns=test:set=a:truncate_lut=500;");
    cluster.pod("demo-0-2").responses().set(SETS, "ns=test:set=b:truncate_lut=0;");
    cluster.reconcile();

    assertThat(history().pendingTruncations()).isEmpty();
  }

  @Test
  void newerTruncationOfAClientIsNeverReplacedByTheOlderOne() {
    truncations("test|a=500", 500);
    cluster.pod(POD).restartContainer();
    truncations("test|a=500", 0);

    assertThat(truncations("test|a=700", 0)).isEmpty();
    assertThat(truncations("test|a=700", 0)).isEqualTo(replayOf(new Truncation("test", "a", 700)));
  }

  @Test
  void truncationFromBeforeTheFirstObservedOneIsNotRepeated() {
    truncations("test=499;test|a=500;other=600", 500);

    cluster.pod(POD).restartContainer();
    truncations("test=499;test|a=500;other=600", 0);

    assertThat(history().pendingTruncations()).containsExactly(TRUNCATION);
  }

  @Test
  void truncationThatOnlyTheReturningServerListsIsNotRepeated() {
    truncations("test|a=500", 500);
    cluster.reporting(STORED, "<empty>").reporting(SETS, "ns=test:set=a:truncate_lut=0;");

    cluster.pod(POD).restartContainer().responses().set(STORED, "test|a=500");
    cluster.reconcile();
    truncations("<empty>", 0);

    assertThat(history().pendingTruncations()).isEmpty();
    assertThat(truncations("<empty>", 0)).isEmpty();
  }

  @Test
  void truncationIsNotRepeatedIfAnOldCopyCanWinOverANewRecord() {
    cluster.reporting("config/test/conflict-resolution-policy", "generation");
    truncations("test|a=500", 500);

    cluster.pod(POD).restartContainer();
    truncations("test|a=500", 0);

    assertThat(truncations("test|a=500", 0)).isEmpty();
    assertThat(history().report()).isPresent();
  }

  /** Lets every server report this state, and returns the commands of the next reconcile. */
  private List<AdminCommand> truncations(String stored, long inEffect) {
    cluster
        .reporting(STORED, stored)
        .reporting(SETS, "ns=test:set=a:truncate_lut=" + inEffect + ";");
    return cluster.reconcile().plan().steps().stream()
        .filter(WriteStep.SendInfoCommands.class::isInstance)
        .flatMap(step -> ((WriteStep.SendInfoCommands) step).commands().stream())
        .filter(command -> command.command().text().startsWith("truncate"))
        .toList();
  }

  private static List<AdminCommand> replayOf(Truncation truncation) {
    return List.of(
        new AdminCommand.UndoTruncation(truncation), new AdminCommand.Truncate(truncation));
  }

  private DeleteHistory history() {
    return cluster.operatorState().disruption().deletes();
  }
}
