package io.acko.domain.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Statuses;
import io.acko.domain.TestPod;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureKind;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.TemplateResolver;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.safety.SpecValidationPolicy;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.status.ClusterStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Without the webhook, a reconcile fails for exactly the errors that the webhook would report. */
@Tag("full")
class ReconcileValidationParityTest {
  private static final ReconcilePlanner RECONCILER =
      new ReconcilePlanner("1.0.0", CircuitBreakerConfig.DEFAULT);

  private static List<RuleExample> clusters() {
    return RuleExamples.all().stream()
        .filter(example -> example.request().kind() == ValidatedResourceKind.CLUSTER)
        .toList();
  }

  @ParameterizedTest
  @MethodSource("clusters")
  void reportsSameFindingsAsWebhook(RuleExample example) {
    JsonObject object = example.request().after();
    AdmissionRequest create =
        new AdmissionRequest(
            AdmissionOperation.CREATE,
            ValidatedResourceKind.CLUSTER,
            Optional.empty(),
            object,
            templates(example),
            Optional.empty());
    AdmissionResult admission = SpecValidator.validate(create);
    List<ValidationFinding> rejected =
        switch (admission) {
          case AdmissionResult.Allowed _ -> List.of();
          case AdmissionResult.Denied(var findings, _) -> findings;
        };
    ClusterResource resource = templated(example);
    assertThat(ValidatedSpec.of(resource).findings())
        .as("errors and warnings")
        .containsExactlyInAnyOrderElementsOf(findings(admission));
    ReconcileMode course = RECONCILER.plan(Clusters.bare(resource), Clusters.NOON).mode();
    if (rejected.isEmpty()) {
      assertThat(course).isNotInstanceOf(ReconcileMode.Invalid.class);
    } else {
      Failure failure = ((ReconcileMode.Invalid) course).failure();
      assertThat(failure).isEqualTo(new Failure.InvalidSpec(rejected));
      assertThat(failure.kind()).isEqualTo(FailureKind.PERMANENT);
    }
  }

  /** Only admission reports a missing template; a reconcile waits for it. */
  private static Map<String, ReadResult<JsonObject>> templates(RuleExample example) {
    Map<String, ReadResult<JsonObject>> templates = new TreeMap<>();
    templates.put("t", new ReadResult.Unknown<>("not listed yet"));
    example
        .request()
        .templates()
        .forEach(
            (name, reading) -> {
              if (reading.found().isPresent()) {
                templates.put(name, reading);
              }
            });
    return templates;
  }

  /** Returns the resource with its template resolved, as in a reconcile. */
  private static ClusterResource templated(RuleExample example) {
    ClusterResource raw = resource(example.request().after());
    ReadResult<JsonObject> live =
        TemplateResolver.nameIn(raw.rawSpec())
            .map(name -> templates(example).getOrDefault(name, new ReadResult.Unknown<>("none")))
            .orElseGet(() -> new ReadResult.NotFound<>());
    return raw.with(raw.templateResolver().with(live, Clusters.NOON));
  }

  private static List<ValidationFinding> findings(AdmissionResult admission) {
    return switch (admission) {
      case AdmissionResult.Allowed(var warnings) -> warnings;
      case AdmissionResult.Denied(var rejections, var warnings) ->
          Stream.concat(rejections.stream(), warnings.stream()).toList();
    };
  }

  /** A reconcile compares with the last applied spec, as admission does with the stored object. */
  @ParameterizedTest
  @MethodSource("changesOfWhatRuns")
  void reportsSameErrorsForImmutableFields(RuleExample example) {
    JsonObject before = example.request().before().orElseThrow();
    JsonObject after = example.request().after();
    List<ValidationFinding> rejected =
        switch (SpecValidator.validate(
            new AdmissionRequest(
                AdmissionOperation.UPDATE,
                ValidatedResourceKind.CLUSTER,
                Optional.of(before),
                after,
                example.request().templates(),
                Optional.empty()))) {
          case AdmissionResult.Allowed _ -> List.of();
          case AdmissionResult.Denied(var findings, _) -> findings;
        };
    // Admission tolerates errors that both specs have, but a reconcile does not.
    ClusterResource reached = resource(after, Optional.of(before.map("spec")));

    List<ValidationFinding> reported =
        ValidatedSpec.of(reached).errors(true).stream()
            .filter(one -> one.rule().equals(example.rule()))
            .toList();

    assertThat(reported).isEqualTo(rejected);
    assertThat(rejected.isEmpty()).isEqualTo(example.valid());
  }

  /** Covers every rule: each denied example is applied as an update of a running cluster. */
  @ParameterizedTest
  @MethodSource("deniedUpdates")
  void rejectsEveryUpdateThatTheWebhookDenies(RuleExample example) {
    ClusterResource updated =
        templated(example)
            .withStatus(
                ClusterStatus.NONE.toBuilder()
                    .observedGeneration(templated(example).generation() - 1)
                    .acceptedSpec(Optional.of(stored(example).map("spec")))
                    .build());

    ObservedPod.Network scheduled =
        new ObservedPod.Network(
            Optional.of("node"),
            Optional.empty(),
            Optional.empty(),
            3000,
            Optional.empty(),
            false,
            Optional.empty());
    List<ObservedPod> pods = List.of(TestPod.named("demo-0-0").network(scheduled).build());

    ReconcileContext context =
        new ReconcileContext(
            ObservedCluster.of(updated, new TreeMap<>(), pods, Map.of()), Clusters.NOON);
    assertThat(context.validation().errors(/* running= */ true))
        .extracting(ValidationFinding::rule)
        .contains(example.rule());
    PolicyResult result = new SpecValidationPolicy().evaluate(context);

    assertThat(result)
        .isInstanceOfSatisfying(
            PolicyResult.Fail.class,
            fail ->
                assertThat(((Failure.InvalidSpec) fail.failure()).violations())
                    .extracting(ValidationFinding::rule)
                    .contains(example.rule()));
  }

  private static JsonObject stored(RuleExample example) {
    return example
        .request()
        .before()
        .orElseGet(() -> RuleExample.of("", true, "{}").request().after());
  }

  /**
   * Hibernation waits at a safety check instead, which an annotation can lift without an update.
   */
  private static List<RuleExample> deniedUpdates() {
    return clusters().stream()
        .filter(example -> !example.rule().equals("hibernation-loses-data"))
        .filter(
            example ->
                SpecValidator.validate(
                            new AdmissionRequest(
                                AdmissionOperation.UPDATE,
                                ValidatedResourceKind.CLUSTER,
                                Optional.of(stored(example)),
                                example.request().after(),
                                templates(example),
                                Optional.empty()))
                        instanceof AdmissionResult.Denied(var errors, _)
                    && errors.stream().anyMatch(one -> one.rule().equals(example.rule())))
        .toList();
  }

  @Test
  void runningClusterKeepsAnErrorThatItAlreadyHad() {
    RuleExample example =
        deniedUpdates().stream()
            .filter(one -> one.rule().equals("rack-namespace-mismatch"))
            .findFirst()
            .orElseThrow();
    JsonObject after = example.request().after();
    JsonObject before = after.map("spec").with("paused", JsonValue.of(true));

    assertThat(ValidatedSpec.of(resource(after, Optional.of(before))).errors(true)).isEmpty();
  }

  private static List<RuleExample> changesOfWhatRuns() {
    return clusters().stream()
        .filter(example -> example.request().before().isPresent())
        .filter(
            example ->
                Set.of(
                        "claim-changed",
                        "storage-of-other-namespace",
                        "storage-filesize-reduced",
                        "storage-partly-removed",
                        "metadata-lost",
                        "downgrade-not-allowed",
                        "server-cluster-name-changed",
                        "heartbeat-port-changed",
                        "pod-management-changed")
                    .contains(example.rule()))
        .toList();
  }

  private static ClusterResource resource(JsonObject object) {
    return resource(object, Optional.empty());
  }

  private static ClusterResource resource(JsonObject object, Optional<JsonObject> reached) {
    return new ClusterResource(
        new ClusterKey("data", object.text("metadata", "name").orElse("")),
        Clusters.UID,
        new ResourceVersion("100"),
        1,
        false,
        new TreeSet<>(List.of("acko.io/storage-finalizer")),
        new TreeMap<>(),
        ClusterSpec.read(object.map("spec")),
        reached.map(spec -> Statuses.applied(ClusterStatus.NONE, spec)).orElse(ClusterStatus.NONE));
  }
}
