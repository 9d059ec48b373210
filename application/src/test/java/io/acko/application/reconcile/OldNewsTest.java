package io.acko.application.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.ClusterObserver;
import io.acko.application.port.LatestVersions.Stored;
import io.acko.application.port.LatestVersions.Unread;
import io.acko.domain.Clusters;
import io.acko.domain.SmallWorld;
import io.acko.domain.breaker.BreakerPolicy;
import io.acko.domain.cluster.ResourceVersion;
import io.acko.domain.decision.StepOutcome;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.Versions;
import io.acko.domain.observation.Watermark;
import io.acko.domain.reconciliation.Reconciliation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What is news to an old view may have been told on the true one. */
class OldNewsTest {
  private final SmallWorld world = SmallWorld.calm(3);
  private final Reconciliation reconciliation = new Reconciliation("test", BreakerPolicy.DEFAULT);
  private PassMemory memory = PassMemory.EMPTY;
  private boolean readable = true;

  @BeforeEach
  void aWaitBecomesOverdue() {
    world.wanting(SmallWorld.changed(world.spec())).pass();
    world.later(Duration.ofSeconds(1)).pass(); // closes the budget
    world.later(Duration.ofMinutes(31));
  }

  @Test
  void noneAreToldAfterACacheHasGoneBack() {
    ObservedCluster old = world.view();
    assertThat(told(old)).contains("DisruptionOverdue");
    memory =
        memory.with(Watermark.NONE.forgettingWhatIsSeenBy(old.withResource(newer(old.resource()))));

    assertThat(told(old)).doesNotContain("DisruptionOverdue");
  }

  @Test
  void noneAreToldOfAViewThatCouldNotBeConfirmed() {
    ObservedCluster old = world.view();
    assertThat(told(old)).contains("DisruptionOverdue");
    readable = false;

    assertThat(told(old)).doesNotContain("DisruptionOverdue");
  }

  private static ClusterResource newer(ClusterResource old) {
    return new ClusterResource(
        old.key(),
        old.uid(),
        new ResourceVersion("999"),
        old.generation(),
        old.deleting(),
        old.finalizers(),
        old.annotations(),
        old.spec(),
        old.status());
  }

  /** The reasons told by a pass whose view is too old for any status to be written. */
  private List<String> told(ObservedCluster view) {
    List<String> told = new ArrayList<>();
    ReconcilePass pass = new ReconcilePass(Clusters.KEY, reconciliation, memory, world.now());
    for (Call call = pass.next(); !(call instanceof Call.Finish); call = pass.next()) {
      if (call instanceof Call.Tell tell) {
        told.add(tell.notice().reason());
      }
      pass.feed(answer(call, view), world.now());
    }
    return told;
  }

  private Answer answer(Call call, ObservedCluster view) {
    return switch (call) {
      case Call.Observe _ -> new Answer.Sighted(new ClusterObserver.Seen(view));
      case Call.Probe _ -> new Answer.Probed(view.nodes());
      case Call.Rehearse _ -> new Answer.Rehearsed(List.of());
      case Call.Recheck _ ->
          new Answer.Rechecked(
              readable
                  ? new Stored(Versions.of(view))
                  : new Unread(new Failure.NoAnswer(FailureReason.TIMEOUT, "slow")));
      case Call.Write _, Call.Publish _ -> new Answer.Ran(new StepOutcome.Superseded("409"));
      case Call.Tell _ -> new Answer.Told();
      case Call.Consult _, Call.Instruct _, Call.Finish _ ->
          throw new IllegalStateException(call.toString());
    };
  }
}
