package io.acko.domain.policy.preflight;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.TestPod;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.manifest.SchedulingConstraints;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.PodSelector;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileResult;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A completed cluster whose preflight pods a test controls. */
final class PreflightFixture {
  static final String NEW_IMAGE = "{image: \"aerospike:ce-8.1.2.0\"}";
  static final PodProblem REJECTED =
      PodProblem.terminated(
          "aerospike-server",
          "Error",
          1,
          PodProblem.NEVER_STARTED
              + "\nCRITICAL (config): (cfg.c:1665) line 9 :: mode has unknown value 'bad'");
  static final PodProblem NO_IMAGE =
      PodProblem.waiting("aerospike-server", "absent:1", "ErrImagePull", "").orElseThrow();

  final TestCluster cluster;
  private final ClusterSpec original;
  private List<ObservedPod> pods = List.of();
  private final Map<String, Failure> rejections = new TreeMap<>();
  private final Map<ObjectKind, Reading<List<PodSelector>>> selectors = new TreeMap<>();

  PreflightFixture(String settings) {
    original = ClusterSpec.read(Clusters.specDocument(3).overlaidBy(Doc.of(settings)));
    cluster = TestCluster.stable(original);
    cluster.status(cluster.status().withAppliedSpec(original.document()));
  }

  /** Returns a cluster with an unapplied new image. */
  static PreflightFixture upgrading() {
    return new PreflightFixture("{}").change(NEW_IMAGE);
  }

  /** Sets the spec to the original one with these changes. */
  PreflightFixture change(String change) {
    cluster.withUnappliedSpec(ClusterSpec.read(original.document().overlaidBy(Doc.of(change))));
    return this;
  }

  List<Preflight> preflights() {
    return Preflight.of(observed(), cluster.cache());
  }

  PreflightFixture withoutPod() {
    pods = List.of();
    return this;
  }

  PreflightFixture withPod(boolean ready) {
    pods = List.of(pod().ready(ready).build());
    return this;
  }

  PreflightFixture withPod(PodProblem problem) {
    return withPod(problem, ServerContainerState.ENDED);
  }

  PreflightFixture withPod(PodProblem problem, ServerContainerState server) {
    Optional<String> none = Optional.empty();
    Optional<String> node = Optional.of("node").filter(_ -> !problem.container().isEmpty());
    pods =
        List.of(
            pod()
                .ready(false)
                .creationTime(Optional.of(cluster.now()))
                .network(
                    new ObservedPod.Network(node, none, none, 3000, Optional.empty(), false, none))
                .containers(
                    new ObservedPod.Containers(
                        server,
                        Optional.of(problem),
                        none,
                        Optional.empty(),
                        /* reportedMissingData= */ false,
                        /* hasSurplusScript= */ true,
                        /* awaitsResponse= */ true,
                        /* hasRoomForAgent= */ true,
                        /* restarts= */ 0))
                .build());
    return this;
  }

  /** Adds a ready pod beside one that has found no room. */
  PreflightFixture withReadySmallPod() {
    String name = preflights().getFirst().nextPod().orElseThrow().ref().name();
    pods = List.of(pods.getFirst(), TestPod.named(name).ready(true).build());
    return this;
  }

  /** Rejects the dry run of each size in turn, until one is admitted or none is left. */
  PreflightFixture rejecting(FailureReason reason, Predicate<SchedulingConstraints> refuses) {
    for (Manifest pod : preflights().getFirst().sizes().inOrder()) {
      if (!refuses.test(SchedulingConstraints.read(pod.body().map("spec")))) {
        break;
      }
      rejections.put(pod.ref().name(), new Failure.Rejected(reason, "refused by admission"));
    }
    return this;
  }

  PreflightFixture withoutRejections() {
    rejections.clear();
    return this;
  }

  /** Lists the objects of a kind, one for each selector. */
  PreflightFixture withSelectors(ObjectKind kind, String... all) {
    ObjectRef ref = new ObjectRef(kind, "own");
    selectors.put(
        kind,
        new Reading.Known<>(Stream.of(all).map(one -> new PodSelector(ref, Doc.of(one))).toList()));
    return this;
  }

  PreflightFixture withPodImage(String image) {
    pods = List.of(TestPod.from(pods.getFirst()).revision("", image, "", "").build());
    return this;
  }

  PreflightFixture withMirroredStatefulSet() {
    ObservedObject set =
        observed().object(observed().resource().names().statefulSet(0)).orElseThrow();
    JsonObject mirrored =
        Doc.of(
            "{spec: {template: {spec: {containers: [{name: aerospike-server, image: \"mirror/%s\"}]}}}}"
                .formatted(original.image()));
    cluster.withObject(
        new ObservedObject(
            set.ref(),
            set.uid(),
            set.version(),
            set.owner(),
            false,
            set.body().overlaidBy(mirrored)));
    return this;
  }

  private TestPod pod() {
    return TestPod.named(preflights().getFirst().name());
  }

  ObservedCluster observed() {
    ObservedCluster observed =
        cluster.observed().withPreflightPods(pods).withPreflightRejections(rejections);
    for (var kind : selectors.entrySet()) {
      observed =
          observed.withUnwatched(
              observed.unwatched().withSelectors(kind.getKey(), kind.getValue()));
    }
    return observed;
  }

  /**
   * Returns the next reconcile's steps, such as {@code Apply Pod}, apart from those for the PDB.
   */
  List<String> steps() {
    return plan().plan().steps().stream()
        .map(step -> step.getClass().getSimpleName() + " " + step.target().kind().kind())
        .filter(step -> !step.endsWith("PodDisruptionBudget"))
        .toList();
  }

  /** Runs a reconcile whose steps succeed, and stores only its status. */
  ReconcileResult reconcile() {
    ReconcileDecision decision = plan();
    StepOutcome done = new StepOutcome.Done(new ResourceVersion("900"));
    ReconcileResult result =
        planner()
            .complete(
                decision, Collections.nCopies(decision.plan().steps().size(), done), cluster.now());
    result.status().ifPresent(cluster::status);
    return result;
  }

  private ReconcileDecision plan() {
    return planner().plan(observed(), cluster.now());
  }

  private static ReconcilePlanner planner() {
    return new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT);
  }
}
