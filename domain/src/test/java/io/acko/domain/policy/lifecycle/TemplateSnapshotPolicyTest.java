package io.acko.domain.policy.lifecycle;

import static io.acko.domain.Clusters.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.Statuses;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.TemplateResolver;
import io.acko.domain.plan.MetadataPatch;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.ReconcileResult;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.TemplateSnapshot;
import io.acko.domain.status.ClusterStatus;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TemplateSnapshotPolicyTest {
  private static final ReconcilePlanner RECONCILIATION =
      new ReconcilePlanner("1.0.0", CircuitBreakerConfig.DEFAULT);
  private static final JsonObject SMALL = Doc.of("{size: 3, image: \"aerospike:ce-8.1.1.1\"}");
  private static final JsonObject LARGE = SMALL.with("size", JsonValue.of(4));

  private static JsonObject written() {
    return Clusters.spec(3)
        .document()
        .without("size")
        .without("image")
        .with("templateRef", Doc.of("{name: small}"));
  }

  private static ReadResult<JsonObject> live(JsonObject spec) {
    return new ReadResult.Found<>(JsonObject.build().put("spec", spec).build());
  }

  private static ClusterResource resource(
      ClusterStatus status, boolean asked, ReadResult<JsonObject> live) {
    TreeMap<String, String> annotations = new TreeMap<>();
    if (asked) {
      annotations.put(TemplateResolver.RESYNC, "true");
    }
    ClusterResource raw =
        Clusters.resource(ClusterSpec.read(written()), 1, status)
            .withMetadata(Collections.emptySortedSet(), annotations);
    return raw.with(raw.templateResolver().with(live, NOON));
  }

  private static ReconcileDecision decided(ClusterResource resource) {
    return RECONCILIATION.plan(Clusters.bare(resource), NOON);
  }

  private static ReconcileResult settled(ReconcileDecision decision) {
    List<StepOutcome> done =
        Collections.nCopies(
            decision.plan().steps().size(),
            new StepOutcome.Done(decision.observed().resource().version()));
    return RECONCILIATION.complete(decision, done, NOON);
  }

  /** Regression test: the first reconcile lost the template's values. */
  @Test
  @Tag("F090")
  @Tag("F091")
  void firstReconcileUsesTemplateAndStoresSnapshot() {
    ReconcileDecision decision = decided(resource(ClusterStatus.NONE, false, live(SMALL)));

    assertThat(decision.plan().steps())
        .filteredOn(WriteStep.Apply.class::isInstance)
        .extracting(step -> ((WriteStep.Apply) step).manifest().body().at("spec", "replicas"))
        .contains(Optional.of(JsonValue.of(3)));
    ClusterStatus status = settled(decision).status().orElseThrow();
    assertThat(status.templateSnapshot().orElseThrow().spec()).isEqualTo(SMALL);
    assertThat(status.health()).isEqualTo("0/3");
    assertThat(settled(decision).events()).anyMatch(n -> n.reason().equals("TemplateApplied"));
  }

  @Test
  void waitsForMissingTemplateAndNamesIt() {
    ReconcileDecision decision =
        decided(resource(ClusterStatus.NONE, false, new ReadResult.NotFound<>()));

    assertThat(decision.plan().steps()).noneMatch(WriteStep.Apply.class::isInstance);
    assertThat(((ReconcileMode.Active) decision.mode()).waits())
        .anyMatch(one -> one.message().contains("AerospikeClusterTemplate small does not exist"));
    assertThat(settled(decision).status().orElseThrow().failedReconcileCount()).isZero();
  }

  @Test
  void reportsTemplateEditOnceWithoutApplyingIt() {
    ClusterStatus kept = keeping(SMALL, true);
    ReconcileDecision decision = decided(resource(kept, false, live(LARGE)));

    assertThat(decision.observed().resource().spec().size()).isEqualTo(3);
    ReconcileResult settlement = settled(decision);
    assertThat(settlement.events())
        .filteredOn(event -> event.reason().equals("TemplateDrifted"))
        .singleElement()
        .satisfies(event -> assertThat(event.message()).contains(TemplateResolver.RESYNC));
    ClusterStatus after = settlement.status().orElseThrow();
    assertThat(settled(decided(resource(after, false, live(LARGE)))).events())
        .noneMatch(event -> event.reason().equals("TemplateDrifted"));
  }

  @Test
  void removesResyncAnnotationAfterSnapshotIsStored() {
    ReconcileDecision first = decided(resource(keeping(SMALL, true), true, live(LARGE)));
    assertThat(first.observed().resource().spec().size()).isEqualTo(4);
    assertThat(first.plan().steps()).noneMatch(TemplateSnapshotPolicyTest::removesTheAnnotation);

    ClusterStatus status = settled(first).status().orElseThrow();
    ReconcileDecision second = decided(resource(status, true, live(LARGE)));
    assertThat(second.observed().resource().spec().size()).isEqualTo(4);
    assertThat(second.plan().steps()).anyMatch(TemplateSnapshotPolicyTest::removesTheAnnotation);
  }

  @Test
  void newSnapshotClosesOpenCircuitBreaker() {
    JsonObject broken = SMALL.with("image", JsonValue.of("not an image"));
    ReconcileDecision rejected = decided(resource(ClusterStatus.NONE, false, live(broken)));
    assertThat(rejected.mode()).isInstanceOf(ReconcileMode.Invalid.class);
    ClusterStatus open = settled(rejected).status().orElseThrow();
    assertThat(decided(resource(open, false, live(SMALL))).mode())
        .as("same snapshot")
        .isInstanceOf(ReconcileMode.BreakerBlocked.class);

    assertThat(decided(resource(open, true, live(SMALL))).mode())
        .isInstanceOf(ReconcileMode.Active.class);
  }

  private static ClusterStatus keeping(JsonObject spec, boolean synced) {
    return Statuses.withTemplateSnapshot(
        ClusterStatus.NONE, new TemplateSnapshot("small", "1", NOON, synced, spec));
  }

  private static boolean removesTheAnnotation(WriteStep step) {
    return step
            instanceof
            WriteStep.PatchMetadata(
                var _,
                MetadataPatch.RemoveAnnotation(String annotation, var _),
                var _)
        && annotation.equals(TemplateResolver.RESYNC);
  }

  @ParameterizedTest
  @ValueSource(strings = {"{size: null}", "{image: null}", "{storage: null}", "{}"})
  void waitsForTemplateWhicheverFieldsItProvides(String left) {
    JsonObject own = Clusters.specDocument(3).overlaidBy(Doc.of("{templateRef: {name: small}}"));
    for (String field : Doc.of(left).entries().keySet()) {
      own = own.without(field);
    }
    ReconcileDecision decision = decided(Clusters.resource(ClusterSpec.read(own)));

    assertThat(decision.plan().steps()).isEmpty();
    WaitReason wait = ((ReconcileMode.Active) decision.mode()).waits().getFirst();
    assertThat(wait.reason().text()).isEqualTo("TemplateUnavailable");
    assertThat(wait.message()).contains("'small'");
  }
}
