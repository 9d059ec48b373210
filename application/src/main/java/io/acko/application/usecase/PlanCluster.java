package io.acko.application.usecase;

import io.acko.application.observer.TemplateResolvingObserver;
import io.acko.application.plan.ChangePreview;
import io.acko.application.plan.ChangeRiskAnalyzer;
import io.acko.application.plan.ConfigChangeImpact;
import io.acko.application.plan.PodImpact;
import io.acko.application.plan.PodImpactAnalyzer;
import io.acko.application.plan.PreviewResult;
import io.acko.application.plan.ProjectedClusterState;
import io.acko.application.plan.RenderedManifests;
import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.application.port.kubernetes.TemplateRepository;
import io.acko.application.port.runtime.AerospikeCommander;
import io.acko.application.port.runtime.AerospikeInfoReader;
import io.acko.application.port.runtime.TimeSource;
import io.acko.application.reconcile.RuntimeConfigReader;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.reconcile.Reconciler;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The use case: tells what a spec would do to a cluster, and does nothing. */
public final class PlanCluster {
  /** The time all servers together have for an answer. */
  private static final Duration PROBE_TIME = Duration.ofSeconds(2);

  private final Reconciler reconciliation;
  private final TemplateResolvingObserver clusters;
  private final AerospikeInfoReader probe;
  private final AerospikeCommander control;
  private final TimeSource time;

  /**
   * @param templates that clusters may refer to
   * @param control of which nothing but settings is asked
   */
  public PlanCluster(
      Reconciler reconciliation,
      ClusterObserver observer,
      TemplateRepository templates,
      AerospikeInfoReader probe,
      AerospikeCommander control,
      TimeSource time) {
    this.reconciliation = reconciliation;
    this.clusters = new TemplateResolvingObserver(observer, templates, time);
    this.probe = probe;
    this.control = control;
    this.time = time;
  }

  /** What would follow if this spec were stored in the place of the one that is. */
  public PreviewResult plan(ClusterKey key, ClusterSpec wanted) {
    return switch (clusters.observe(key)) {
      case ReadResult.Unknown(String why) -> new PreviewResult.Unavailable(why);
      case ReadResult.NotFound<ObservedCluster> _ ->
          new PreviewResult.Available(creation(key, wanted));
      case ReadResult.Found(ObservedCluster seen) ->
          new PreviewResult.Available(change(seen, wanted));
    };
  }

  private ChangePreview creation(ClusterKey key, ClusterSpec wanted) {
    Instant now = time.now();
    ClusterResource created =
        clusters.completed(RenderedManifests.fresh(key, RenderedManifests.NOT_CREATED_YET, wanted));
    ObservedCluster nothing = RenderedManifests.bare(created);
    RenderedManifests after = RenderedManifests.of(reconciliation, created, now);
    return new ChangePreview(
        key,
        Optional.empty(),
        created.spec(),
        reconciliation.decide(nothing, now),
        Optional.empty(),
        after.rejection(),
        List.of(),
        new PodImpactAnalyzer(nothing, created.spec(), after, after, List.of(), Optional.empty())
            .all(),
        List.of());
  }

  private ChangePreview change(ObservedCluster view, ClusterSpec given) {
    Instant now = time.now();
    ClusterResource stored = view.resource();
    ClusterResource desired = clusters.completed(with(stored, given));
    ClusterSpec wanted = desired.spec();
    ObservedCluster asked = asked(view.withResource(desired), now);
    ObservedCluster seen = asked.withResource(stored);
    ReconcileDecision next = reconciliation.decide(asked, now);
    RenderedManifests after = RenderedManifests.of(reconciliation, desired, now);
    List<ConfigChangeImpact> configuration = ConfigChangeImpact.of(stored, wanted, seen.pods());
    List<PodImpact> pods =
        new PodImpactAnalyzer(
                seen,
                wanted,
                RenderedManifests.of(reconciliation, stored, now),
                after,
                configuration,
                next.ledger().operation())
            .all();
    return new ChangePreview(
        stored.key(),
        Optional.of(seen),
        wanted,
        next,
        then(asked, next, now),
        after.rejection(),
        configuration,
        pods,
        new ChangeRiskAnalyzer(stored.spec(), wanted, stored.names()).of(pods, configuration));
  }

  private Optional<ReconcileDecision> then(
      ObservedCluster view, ReconcileDecision next, Instant now) {
    return next.plan().steps().isEmpty()
        ? Optional.empty()
        : ProjectedClusterState.after(view, next.plan())
            .map(taken -> settled(taken, next, now))
            .map(taken -> reconciliation.decide(consulted(taken), now));
  }

  /** The view once the status tells that every step came through. */
  private ObservedCluster settled(ObservedCluster taken, ReconcileDecision next, Instant now) {
    StepOutcome done = new StepOutcome.Done(taken.resource().version());
    List<StepOutcome> outcomes = Collections.nCopies(next.plan().steps().size(), done);
    return reconciliation
        .settle(next, outcomes, now)
        .status()
        .map(status -> taken.withResource(taken.resource().withStatus(status)))
        .orElse(taken);
  }

  private ObservedCluster asked(ObservedCluster view, Instant now) {
    List<AerospikeEndpoint> nodes = reconciliation.inquiry(view, now);
    return nodes.isEmpty() ? view : consulted(view.withNodes(probe.ask(nodes, PROBE_TIME)));
  }

  private ObservedCluster consulted(ObservedCluster view) {
    return reconciliation
        .settingsInquiry(view)
        .map(inquiry -> view.withSettings(RuntimeConfigReader.read(control, inquiry, PROBE_TIME)))
        .orElse(view);
  }

  /** The resource as the API server would store it: another spec is another generation. */
  private static ClusterResource with(ClusterResource stored, ClusterSpec wanted) {
    boolean same = stored.written().equals(wanted.document());
    return new ClusterResource(
        stored.key(),
        stored.uid(),
        stored.version(),
        same ? stored.generation() : stored.generation() + 1,
        stored.deleting(),
        stored.finalizers(),
        stored.annotations(),
        wanted,
        stored.status());
  }
}
