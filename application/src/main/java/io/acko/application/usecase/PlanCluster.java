package io.acko.application.usecase;

import io.acko.application.observer.TemplateResolvingObserver;
import io.acko.application.plan.ChangePreview;
import io.acko.application.plan.ChangeRisk;
import io.acko.application.plan.ChangeRiskAnalyzer;
import io.acko.application.plan.ConfigChangeImpact;
import io.acko.application.plan.DeletedRecordRisks;
import io.acko.application.plan.PodImpact;
import io.acko.application.plan.PodImpactAnalyzer;
import io.acko.application.plan.ProjectedClusterState;
import io.acko.application.plan.RenderedManifests;
import io.acko.application.plan.ResumeImpact;
import io.acko.application.plan.RolloutForecast;
import io.acko.application.plan.RolloutForecaster;
import io.acko.application.plan.TemplateChange;
import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.application.port.kubernetes.TemplateRepository;
import io.acko.application.port.runtime.AerospikeCommander;
import io.acko.application.port.runtime.AerospikeInfoReader;
import io.acko.application.port.runtime.TimeSource;
import io.acko.application.reconcile.ReconcileTimeouts;
import io.acko.application.reconcile.RuntimeConfigReader;
import io.acko.domain.admission.ValidatedSpec;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.policy.resize.InPlaceChange;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Use case: previews the effect of a spec on a cluster, without changing anything. */
public final class PlanCluster {

  private final ReconcilePlanner planner;
  private final TemplateResolvingObserver clusters;
  private final AerospikeInfoReader infoReader;
  private final AerospikeCommander commander;
  private final TimeSource time;
  private final TemplateRepository templates;

  /**
   * Creates the use case.
   *
   * @param commander used only to read the runtime configuration
   */
  public PlanCluster(
      ReconcilePlanner planner,
      ClusterObserver observer,
      TemplateRepository templates,
      AerospikeInfoReader infoReader,
      AerospikeCommander commander,
      TimeSource time) {
    this.planner = planner;
    this.clusters = new TemplateResolvingObserver(observer, templates, time);
    this.infoReader = infoReader;
    this.commander = commander;
    this.time = time;
    this.templates = templates;
  }

  /** Returns what would happen if this spec replaced the stored one. */
  public Reading<ChangePreview> plan(ClusterKey key, ClusterSpec desiredSpec) {
    return plan(key, desiredSpec, TemplateChange.NONE);
  }

  /** Returns what would happen if this spec and these templates replaced the stored ones. */
  public Reading<ChangePreview> plan(ClusterKey key, ClusterSpec desiredSpec, TemplateChange edit) {
    return plan(key, desiredSpec, edit, /* simulated= */ false);
  }

  /** Previews a change on a simulated cluster, whose statistics do not apply to the real one. */
  public Reading<ChangePreview> planSimulated(
      ClusterKey key, ClusterSpec desiredSpec, TemplateChange edit) {
    return plan(key, desiredSpec, edit, /* simulated= */ true);
  }

  private Reading<ChangePreview> plan(
      ClusterKey key, ClusterSpec desiredSpec, TemplateChange edit, boolean simulated) {
    return switch (clusters.observe(key)) {
      case ReadResult.Unknown(String why) -> new Reading.Unknown<>(why);
      case ReadResult.NotFound<ObservedCluster> _ ->
          new Reading.Known<>(creation(key, desiredSpec, edit));
      case ReadResult.Found(ObservedCluster observed) ->
          new Reading.Known<>(change(observed, desiredSpec, edit, simulated));
    };
  }

  private ChangePreview creation(ClusterKey key, ClusterSpec desiredSpec, TemplateChange edit) {
    Instant now = time.now();
    ClusterResource created =
        edit.resolve(
            RenderedManifests.fresh(key, RenderedManifests.NOT_CREATED_YET, desiredSpec),
            templates,
            now);
    ObservedCluster nothing = RenderedManifests.withoutObjects(created);
    RenderedManifests after = RenderedManifests.of(planner, created, now);
    ReconcileDecision next = planner.plan(nothing, now);
    var pods =
        new PodImpactAnalyzer(
            nothing,
            created.spec(),
            /* before= */ after,
            after,
            /* configuration= */ List.of(),
            /* operation= */ Optional.empty(),
            /* inPlace= */ Map.of());
    return new ChangePreview(
        key,
        /* observed= */ Optional.empty(),
        created.spec(),
        next,
        /* then= */ Optional.empty(),
        after.rejection(),
        /* configuration= */ List.of(),
        pods.all(),
        /* risks= */ List.of(),
        RolloutForecaster.withoutSteps(next));
  }

  private ChangePreview change(
      ObservedCluster cluster, ClusterSpec given, TemplateChange edit, boolean simulated) {
    Instant now = time.now();
    ClusterResource stored = cluster.resource();
    ClusterResource desired = edit.resolve(with(stored, given), templates, now);
    ClusterSpec desiredSpec = desired.spec();
    ObservedCluster withNodeInfo = withNodeInfo(cluster.withResource(desired));
    ObservedCluster observed = withNodeInfo.withResource(stored);
    ReconcileDecision next = planner.plan(withNodeInfo, now);
    RenderedManifests after = RenderedManifests.of(planner, desired, now);
    // A hibernated cluster first resumes with the spec with which it stopped. Most edits are
    // applied only afterwards.
    boolean resumesFirst = next.observed().resource().hasStoppedForHibernation();
    ResumeImpact resume = new ResumeImpact(next.observed(), desiredSpec);
    ClusterSpec before = resumesFirst ? next.observed().spec() : stored.spec();
    List<ConfigChangeImpact> configuration =
        resumesFirst
            ? resume.configuration()
            : ConfigChangeImpact.of(stored, desiredSpec, observed.pods());
    List<PodImpact> pods =
        resumesFirst
            ? resume.pods()
            : new PodImpactAnalyzer(
                    observed,
                    desiredSpec,
                    RenderedManifests.of(planner, stored, now),
                    after,
                    configuration,
                    next.stateAlways().operation(),
                    inPlace(withNodeInfo, now))
                .all();
    Optional<ReconcileDecision> then = then(withNodeInfo, next, now);
    Optional<Failure> rejection =
        next.mode() instanceof ReconcileMode.Invalid(Failure failure)
            ? Optional.of(failure)
            : after.rejection().or(() -> rejectionAfterResume(next.observed().resource()));
    RolloutForecast forecast =
        rejection.isPresent()
            ? RolloutForecaster.withoutSteps(next)
            : new RolloutForecaster(
                    Stream.concat(Stream.of(next), then.stream()).toList(), pods, configuration)
                .from(before, simulated);
    List<ChangeRisk> risks =
        new ArrayList<>(
            new ChangeRiskAnalyzer(before, desiredSpec, withNodeInfo.names())
                .of(pods, configuration));
    DeletedRecordRisks.of(observed, before, withNodeInfo, pods, next.stateAlways(), simulated, now)
        .forEach(risks::add);
    risks.addAll(forecast.risks());
    return new ChangePreview(
        stored.key(),
        Optional.of(observed),
        desiredSpec,
        next,
        then,
        rejection,
        configuration,
        pods,
        risks,
        forecast);
  }

  private static Map<String, InPlaceChange> inPlace(ObservedCluster edited, Instant now) {
    return edited.pods().stream()
        .flatMap(pod -> InPlaceChange.of(edited, pod, now).stream())
        .collect(Collectors.toMap(change -> change.pod().name(), change -> change));
  }

  /**
   * Validates an edit of a hibernated cluster. The operator does not validate it while the cluster
   * resumes, so the previewed reconciles would miss the error.
   */
  private static Optional<Failure> rejectionAfterResume(ClusterResource inEffect) {
    if (!inEffect.hasStoppedForHibernation()) {
      return Optional.empty();
    }
    List<ValidationFinding> errors =
        ValidatedSpec.of(inEffect.asRequested()).errors(/* running= */ true);
    return errors.isEmpty() ? Optional.empty() : Optional.of(new Failure.InvalidSpec(errors));
  }

  /**
   * Predicts the second reconcile, assuming that every step of the first reconcile ({@code next})
   * succeeds. The result is empty if the first has no steps, or if their effect cannot be
   * predicted.
   */
  private Optional<ReconcileDecision> then(
      ObservedCluster cluster, ReconcileDecision next, Instant now) {
    return next.plan().steps().isEmpty()
        ? Optional.empty()
        : ProjectedClusterState.after(cluster, next.plan())
            .map(projected -> withStatusAfter(projected, next, now))
            .map(projected -> planner.plan(withRuntimeConfig(projected), now));
  }

  /** Returns the state with the status that follows if every step succeeds. */
  private ObservedCluster withStatusAfter(
      ObservedCluster projected, ReconcileDecision next, Instant now) {
    StepOutcome done = new StepOutcome.Done(projected.resource().version());
    List<StepOutcome> outcomes = Collections.nCopies(next.plan().steps().size(), done);
    return planner
        .complete(next, outcomes, now)
        .status()
        .map(status -> projected.withResource(projected.resource().withStatus(status)))
        .orElse(projected);
  }

  private ObservedCluster withNodeInfo(ObservedCluster cluster) {
    List<AerospikeEndpoint> nodes = planner.nodesToQuery(cluster);
    return nodes.isEmpty()
        ? cluster
        : withRuntimeConfig(
            withAgents(cluster).withNodes(infoReader.read(nodes, ReconcileTimeouts.NODE_REQUEST)));
  }

  private ObservedCluster withAgents(ObservedCluster cluster) {
    return cluster.withAgents(
        infoReader.readAgents(planner.agentsToQuery(cluster), ReconcileTimeouts.AGENT_REQUEST));
  }

  private ObservedCluster withRuntimeConfig(ObservedCluster cluster) {
    return planner
        .runtimeConfigQuery(cluster, time.now())
        .map(
            query ->
                cluster.withSettings(
                    RuntimeConfigReader.read(commander, query, ReconcileTimeouts.NODE_REQUEST)))
        .orElse(cluster);
  }

  /**
   * Returns the resource as the API server would store it: a new spec increments the generation.
   */
  private static ClusterResource with(ClusterResource stored, ClusterSpec desiredSpec) {
    boolean same = stored.rawSpec().equals(desiredSpec.document());
    return new ClusterResource(
            stored.key(),
            stored.uid(),
            stored.version(),
            same ? stored.generation() : stored.generation() + 1,
            stored.deleting(),
            stored.finalizers(),
            stored.annotations(),
            desiredSpec,
            stored.status())
        .withDefaults(stored.defaults());
  }
}
