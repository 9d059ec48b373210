package io.acko.application.reconcile;

import io.acko.application.port.ClusterObserver.Gone;
import io.acko.application.port.ClusterObserver.Seen;
import io.acko.application.port.ClusterObserver.Sighting;
import io.acko.application.port.ClusterObserver.Unclear;
import io.acko.application.port.PassJournal.PassReport;
import io.acko.domain.breaker.RetryToken;
import io.acko.domain.cluster.ClusterKey;
import io.acko.domain.cluster.ObjectRef;
import io.acko.domain.cluster.ResourceVersion;
import io.acko.domain.decision.Amendment;
import io.acko.domain.decision.Decision;
import io.acko.domain.decision.Requeue;
import io.acko.domain.decision.Settlement;
import io.acko.domain.decision.Step;
import io.acko.domain.decision.StepOutcome;
import io.acko.domain.failure.Failure;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.NodeAddress;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.Watermark;
import io.acko.domain.reconciliation.Reconciliation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One pass over one cluster: {@code next()} says what to ask of the world, {@code feed} takes the
 * answer, until {@link Call.Finish}.
 *
 * <p>Order within a pass: observe, ask the servers, decide, rehearse, make sure of the view, run
 * the steps, tell the notices, write the status, and then what may only follow it.
 */
public final class ReconcilePass {
  private final ClusterKey key;
  private final Reconciliation reconciliation;
  private final Instant began;
  private final Agenda ahead = new Agenda();
  private final StepRuns runs = new StepRuns();

  private PassMemory memory;
  private Instant now;
  private Look look;
  private boolean hindered;
  private Optional<ObservedCluster> observed = Optional.empty();
  private Optional<Decision> decision = Optional.empty();
  private Optional<Settlement> settlement = Optional.empty();
  private Optional<StepOutcome> published = Optional.empty();

  /** A pass that begins at {@code began} with what the last one left. */
  public ReconcilePass(
      ClusterKey key, Reconciliation reconciliation, PassMemory memory, Instant began) {
    this.key = key;
    this.reconciliation = reconciliation;
    this.memory = memory;
    this.began = began;
    this.now = began;
    this.look = Look.at(began);
    ahead.add(new Call.Observe());
  }

  /** What the world is to do; the same until it is answered. */
  public Call next() {
    return ahead.next();
  }

  /** Takes the answer to the last call, given at {@code at}. */
  public void feed(Answer answer, Instant at) {
    Call asked = ahead.take();
    now = runs.timed(asked, now, at);
    switch (answer) {
      case Answer.Sighted(Sighting sighting) -> sighted(sighting);
      case Answer.Probed(var nodes) -> consult(seen().withNodes(nodes));
      case Answer.Consulted(var settings) -> decide(seen().withSettings(settings));
      case Answer.Rehearsed(var refusals) -> after(Preliminary.rehearsed(refusals));
      case Answer.Rechecked(var latest) -> after(Preliminary.rechecked(seen(), latest));
      case Answer.Told _ -> {}
      case Answer.Ran(StepOutcome outcome) -> ran(asked, outcome);
    }
  }

  /** What this pass leaves to the next. */
  public PassMemory memory() {
    return memory;
  }

  /** Ends the pass where it is, because the operator itself made a mistake in it. */
  public PassEnd broken(String mistake, Instant at) {
    now = at;
    ahead.clear();
    finish(Untold.broken(memory, now, key, mistake));
    return new PassEnd((Call.Finish) ahead.next(), memory);
  }

  private void sighted(Sighting sighting) {
    switch (sighting) {
      case Gone _ -> finish(Requeue.ON_CHANGE, "the resource is gone, or another operator's");
      case Unclear(String why) -> finish(Requeue.at(now.plus(PassTimes.CATCHING_UP)), why);
      case Seen(ObservedCluster cluster) -> {
        Watermark watermark = memory.watermark().forgettingWhatIsSeenBy(cluster);
        memory = memory.with(watermark).forgettingWhatIsPast(cluster.resource(), now);
        observed = Optional.of(cluster.withResource(memory.withoutHandled(cluster.resource())));
        watermark
            .unseenBy(cluster)
            .ifPresentOrElse(
                ref ->
                    finish(
                        Requeue.at(now.plus(PassTimes.CATCHING_UP)),
                        "the view is older than our write of " + ref),
                () -> inquire(seen()));
      }
    }
  }

  private void inquire(ObservedCluster cluster) {
    List<NodeAddress> nodes = reconciliation.inquiry(cluster, now);
    if (memory.patience().isPresent()) {
      finish(Requeue.at(memory.patience().get().until()), "the API server asked to be left alone");
    } else if (nodes.isEmpty()) {
      // What was seen may be as old as the pass, or as new as now.
      look = look.answeredAt(now);
      decide(cluster);
    } else {
      look = Look.at(now);
      ahead.add(new Call.Probe(nodes, PassTimes.PROBE_TIME));
    }
  }

  private void consult(ObservedCluster cluster) {
    look = look.answeredAt(now);
    observed = Optional.of(cluster);
    reconciliation
        .settingsInquiry(cluster)
        .ifPresentOrElse(
            inquiry -> ahead.add(new Call.Consult(inquiry, PassTimes.PROBE_TIME)),
            () -> decide(cluster));
  }

  private void decide(ObservedCluster cluster) {
    Decision decided = reconciliation.decide(cluster, look.answered());
    observed = Optional.of(cluster);
    decision = Optional.of(decided);

    ClusterResource owner = cluster.resource();
    List<Step> steps = decided.plan().steps();
    if (look.isTooOldFor(steps)) {
      finish(Requeue.at(now.plus(PassTimes.UNSURE)), "the answers of the servers came too late");
      return;
    }
    List<Step.Apply> objects = Rehearsal.of(steps);
    if (!objects.isEmpty()) {
      ahead.add(new Call.Rehearse(owner, objects));
    }
    boolean doubted = memory.watermark().hasGoneBack(cluster);
    if (steps.stream().anyMatch(step -> doubted || Preliminary.isNeededFor(step, cluster))) {
      ahead.add(Call.Recheck.of(cluster));
      reassure(owner);
    }
    steps.forEach(step -> ahead.add(Call.of(owner, step)));
    if (ahead.isEmpty()) {
      settle(runs.outcomes());
    }
  }

  private void after(Preliminary found) {
    switch (found) {
      case Preliminary.Clear _ -> {}
      case Preliminary.Stale(ObjectRef ref) -> {
        ahead.clear();
        finish(Requeue.at(now.plus(PassTimes.UNSURE)), "the view of " + ref + " is old");
      }
      case Preliminary.Hindered(Failure why) -> {
        ahead.clear();
        hindered = true;
        settle(List.of(new StepOutcome.Failed(why)));
      }
    }
  }

  private void ran(Call asked, StepOutcome outcome) {
    switch (asked) {
      case Call.Write(var _, Step.OnObject step) -> ran(step, outcome);
      case Call.Instruct(Step.Instruct step, var _) -> ran(step, outcome);

      case Call.Publish publish -> afterPublish(publish, outcome);
      case Call.Observe _,
          Call.Probe _,
          Call.Consult _,
          Call.Rehearse _,
          Call.Recheck _,
          Call.Tell _,
          Call.Finish _ ->
          throw new IllegalStateException(asked + " is not answered by an outcome");
    }
  }

  private void ran(Step step, StepOutcome result) {
    StepOutcome outcome = Aside.outcome(step, result);
    memory = memory.after(step, outcome);
    runs.add(step, outcome);
    if (settlement.isEmpty()) {
      afterStep(step, outcome);
    } else {
      afterEpilogue(step, outcome);
    }
  }

  private void afterStep(Step step, StepOutcome outcome) {
    if (Aside.endsPlan(step, outcome)) {
      ahead.clear();
    }
    if (ahead.isEmpty()) {
      settle(runs.outcomes());
    }
  }

  private void settle(List<StepOutcome> outcomes) {
    ClusterResource resource = seen().resource();
    Settlement settled = reconciliation.settle(decision.orElseThrow(), outcomes, now);
    settlement = Optional.of(settled);
    settled.deeds().forEach(notice -> ahead.add(new Call.Tell(resource, notice)));
    if (!settled.news().isEmpty()) {
      reassure(resource);
    }
    settled.news().forEach(notice -> ahead.add(new Call.Tell(resource, notice)));
    settled
        .status()
        .filter(status -> !status.equals(resource.status()))
        .ifPresentOrElse(
            status -> ahead.add(new Call.Publish(resource, runs.version(resource), status)),
            () -> conclude(settled));
  }

  /**
   * A status write that failed may have been done, a cache have gone back, or no read have
   * confirmed it: then this view may be older, and what it says of announced disruptions and of
   * nodes that left is not to be acted on, nor is what it does not say yet told again. The same
   * status, written on condition that it still stands, tells.
   */
  private void reassure(ClusterResource resource) {
    if (hindered || memory.unpublished() > 0 || memory.watermark().hasGoneBack(seen())) {
      ahead.add(new Call.Publish(resource, runs.version(resource), resource.status()));
    }
  }

  /** A status that was only confirmed lets the pass go on; a new one is the end of it. */
  private void afterPublish(Call.Publish publish, StepOutcome outcome) {
    boolean isNew = !publish.status().equals(publish.resource().status());
    if (isNew) {
      published = Optional.of(outcome);
    }
    switch (outcome) {
      case StepOutcome.Done(ResourceVersion version) -> {
        memory = memory.told(publish.resource(), version);
        runs.leaveAt(version);
      }
      case StepOutcome.Unchanged _ -> memory = memory.unpublished(0);
      case StepOutcome.Superseded _, StepOutcome.Postponed _, StepOutcome.Failed _ -> {
        ahead.clear();
        finish(Untold.after(publish, outcome, runs, memory, now));
        return;
      }
    }
    if (isNew) {
      conclude(settlement.orElseThrow());
    }
  }

  private void conclude(Settlement settled) {
    ClusterResource owner = seen().resource();
    memory = memory.heeding(runs.outcomes(), now, owner);
    Stream.concat(settled.epilogue().stream(), memory.takeAway(owner).stream())
        .forEach(step -> ahead.add(Call.of(owner, step)));
    finish(settled.requeue(), "");
  }

  /** A force that had its trial and cannot be taken away must not bring another at every pass. */
  private void afterEpilogue(Step step, StepOutcome outcome) {
    if (step instanceof Step.Amend(var _, Amendment.RemoveAnnotation(var key, var value), var _)) {
      boolean stays = outcome instanceof StepOutcome.Failed;
      memory = memory.handled(new RetryToken(key, value), stays);
      if (stays) {
        ClusterResource without = memory.withoutHandled(seen().resource());
        memory =
            memory.waiting(Patience.askedBy(List.of(outcome), now, without).or(memory::patience));
        ahead.comeBackBy(now.plus(PassTimes.TAKE_AWAY_AGAIN));
      }
    }
  }

  private void finish(Untold end) {
    memory = end.memory();
    finish(Requeue.at(end.again()), end.remark());
  }

  private void finish(Requeue requeue, String remark) {
    PassReport report =
        runs.report(key, decision, settlement, published, remark, Duration.between(began, now));
    ahead.add(new Call.Finish(requeue, report));
  }

  private ObservedCluster seen() {
    return observed.orElseThrow();
  }
}
