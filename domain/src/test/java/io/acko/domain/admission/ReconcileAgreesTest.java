package io.acko.domain.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Statuses;
import io.acko.domain.admission.rules.ResourceKind;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureKind;
import io.acko.domain.failure.Finding;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.TemplateResolver;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.reconcile.Reconciler;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A cluster that came past the webhook fails for just what the webhook would have refused. */
class ReconcileAgreesTest {
  private static final Reconciler RECONCILIATION =
      new Reconciler("1.0.0", CircuitBreakerConfig.DEFAULT);

  private static List<Example> clusters() {
    return Examples.all().stream()
        .filter(example -> example.request().kind() == ResourceKind.CLUSTER)
        .toList();
  }

  @ParameterizedTest
  @MethodSource("clusters")
  void withTheSameFindings(Example example) {
    JsonObject object = example.request().after();
    AdmissionRequest create =
        new AdmissionRequest(
            AdmissionOperation.CREATE,
            ResourceKind.CLUSTER,
            Optional.empty(),
            object,
            templates(example));
    AdmissionResult admission = SpecValidator.judge(create);
    List<Finding> refused =
        switch (admission) {
          case AdmissionResult.Allowed _ -> List.of();
          case AdmissionResult.Denied(var findings, _) -> findings;
        };
    ClusterResource resource = templated(example);
    assertThat(ValidatedSpec.of(resource).findings())
        .as("warnings too")
        .containsExactlyInAnyOrderElementsOf(findings(admission));
    ReconcileMode course = RECONCILIATION.decide(Clusters.bare(resource), Clusters.NOON).course();
    if (refused.isEmpty()) {
      assertThat(course).isNotInstanceOf(ReconcileMode.Invalid.class);
    } else {
      Failure failure = ((ReconcileMode.Invalid) course).failure();
      assertThat(failure).isEqualTo(new Failure.InvalidSpec(refused));
      assertThat(failure.kind()).isEqualTo(FailureKind.PERMANENT);
    }
  }

  /** That a template does not exist is admission's to tell, and a pass's to wait for. */
  private static Map<String, ReadResult<JsonObject>> templates(Example example) {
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

  /** The resource as a pass sees it, with its template. */
  private static ClusterResource templated(Example example) {
    ClusterResource raw = resource(example.request().after());
    ReadResult<JsonObject> live =
        TemplateResolver.nameIn(raw.written())
            .map(name -> templates(example).getOrDefault(name, new ReadResult.Unknown<>("none")))
            .orElseGet(() -> new ReadResult.NotFound<>());
    return raw.with(raw.templateChoice().with(live, Clusters.NOON));
  }

  private static List<Finding> findings(AdmissionResult admission) {
    return switch (admission) {
      case AdmissionResult.Allowed(var warnings) -> warnings;
      case AdmissionResult.Denied(var refusals, var warnings) ->
          Stream.concat(refusals.stream(), warnings.stream()).toList();
    };
  }

  /** What a cluster has reached once is compared with by a pass as a stored object by admission. */
  @ParameterizedTest
  @MethodSource("changesOfWhatRuns")
  void withTheSameFindingsOnAChangeOfWhatRuns(Example example) {
    JsonObject before = example.request().before().orElseThrow();
    JsonObject after = example.request().after();
    List<Finding> refused =
        switch (SpecValidator.judge(
            new AdmissionRequest(
                AdmissionOperation.UPDATE,
                ResourceKind.CLUSTER,
                Optional.of(before),
                after,
                example.request().templates()))) {
          case AdmissionResult.Allowed _ -> List.of();
          case AdmissionResult.Denied(var findings, _) -> findings;
        };
    // What both specs have broken is admission's to tolerate, and a pass's to refuse.
    ClusterResource reached = resource(after, Optional.of(before.map("spec")));

    List<Finding> told =
        ValidatedSpec.of(reached).violations(true).stream()
            .filter(one -> one.rule().equals(example.rule()))
            .toList();

    assertThat(told).isEqualTo(refused);
    assertThat(refused.isEmpty()).isEqualTo(example.fine());
  }

  private static List<Example> changesOfWhatRuns() {
    return clusters().stream()
        .filter(example -> example.request().before().isPresent())
        .filter(
            example ->
                Set.of(
                        "claim-changed",
                        "server-cluster-name-changed",
                        "heartbeat-port-changed",
                        "pod-management-changed")
                    .contains(example.rule()))
        .toList();
  }

  /** Two edits, each of them allowed, are no more together: the first rack may not be full yet. */
  @Test
  void whatOnlyOneEditMayNotDoIsNotAskedOfManyEdits() {
    ClusterResource reached =
        resource(
            Example.of("", true, "{rackConfig: {racks: [{id: 2}, {id: 3}]}}").request().after(),
            Optional.of(
                Example.of("", true, "{rackConfig: {racks: [{id: 1}, {id: 2}]}}")
                    .request()
                    .after()
                    .map("spec")));

    assertThat(ValidatedSpec.of(reached).violations(true)).isEmpty();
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
