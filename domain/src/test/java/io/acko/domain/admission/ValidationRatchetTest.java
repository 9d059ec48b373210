package io.acko.domain.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Existing errors become warnings; errors that an update introduces are denied. */
class ValidationRatchetTest {
  private static List<RuleExample> rejected() {
    return RuleExamples.all().stream()
        .filter(example -> example.request().before().isEmpty())
        .filter(
            example -> SpecValidator.validate(example.request()) instanceof AdmissionResult.Denied)
        .toList();
  }

  private static AdmissionResult update(RuleExample example, JsonObject before, JsonObject after) {
    return SpecValidator.validate(
        new AdmissionRequest(
            AdmissionOperation.UPDATE,
            example.request().kind(),
            Optional.of(before),
            after,
            example.request().templates(),
            example.request().cronError()));
  }

  private static AdmissionResult update(JsonObject before, JsonObject after) {
    return SpecValidator.validate(
        AdmissionRequest.of(
            AdmissionOperation.UPDATE, ValidatedResourceKind.CLUSTER, Optional.of(before), after));
  }

  private static JsonObject cluster(String change) {
    return JsonObject.build()
        .put("metadata", Doc.of("{name: demo, namespace: data}"))
        .put("spec", RuleExample.SPEC.overlaidBy(Doc.of(change)))
        .build();
  }

  @ParameterizedTest
  @MethodSource("rejected")
  @Tag("full")
  void allowsFinalizerRemovalOnInvalidResource(RuleExample example) {
    JsonObject stored = example.request().after();
    JsonObject held =
        stored.with(
            "metadata",
            stored
                .map("metadata")
                .with("finalizers", JsonArray.ofTexts(List.of("acko.io/storage-finalizer"))));
    AdmissionResult admission = update(example, held, stored);
    assertThat(admission).isInstanceOf(AdmissionResult.Allowed.class);
    assertThat(admission.warnings())
        .extracting(ValidationFinding::rule)
        .as("the error is still reported as a warning")
        .contains(firstError(example));
  }

  private static String firstError(RuleExample example) {
    return ((AdmissionResult.Denied) SpecValidator.validate(example.request()))
        .findings()
        .getFirst()
        .rule();
  }

  @ParameterizedTest
  @MethodSource("rejected")
  @Tag("full")
  void allowsUnrelatedUpdateOfInvalidResource(RuleExample example) {
    JsonObject stored = example.request().after();
    JsonObject changed = stored.with("spec", stored.map("spec").with("paused", JsonValue.of(true)));
    assertThat(update(example, stored, changed)).isInstanceOf(AdmissionResult.Allowed.class);
  }

  @ParameterizedTest
  @MethodSource("rejected")
  void allowsDeletionOfInvalidResource(RuleExample example) {
    JsonObject stored = example.request().after();
    assertThat(
            SpecValidator.validate(
                AdmissionRequest.of(
                    AdmissionOperation.DELETE,
                    example.request().kind(),
                    Optional.of(stored),
                    stored)))
        .isEqualTo(new AdmissionResult.Allowed(List.of()));
    JsonObject terminating =
        stored.with(
            "metadata",
            stored.map("metadata").with("deletionTimestamp", JsonValue.of("2026-06-01T12:00:00Z")));
    assertThat(update(example, stored, terminating))
        .isEqualTo(new AdmissionResult.Allowed(List.of()));
  }

  @ParameterizedTest
  @MethodSource("rejected")
  @Tag("full")
  void deniesUpdateThatIntroducesAnError(RuleExample example) {
    JsonObject fine =
        example.request().kind() == ValidatedResourceKind.CLUSTER
            ? JsonObject.build()
                .put("metadata", example.request().after().map("metadata"))
                .put("spec", RuleExample.SPEC)
                .build()
            : Doc.of("{metadata: {name: t}, spec: {}}");
    AdmissionResult admission = update(example, fine, example.request().after());
    boolean ofTheName = firstError(example).startsWith("cluster-name");
    assertThat(admission instanceof AdmissionResult.Denied).isNotEqualTo(ofTheName);
  }

  @Test
  void deniesChangeToAnotherInvalidValue() {
    assertThat(update(cluster("{size: 9}"), cluster("{size: 10}")))
        .isInstanceOf(AdmissionResult.Denied.class);
    assertThat(update(cluster("{size: 9}"), cluster("{size: 8}")))
        .isInstanceOf(AdmissionResult.Allowed.class);
  }

  @Test
  void allowsInvalidListItemToMove() {
    String bad = "{name: bad, source: {}}";
    JsonObject both =
        cluster("{storage: {volumes: [{name: a, source: {emptyDir: {}}}, " + bad + "]}}");
    JsonObject one = cluster("{storage: {volumes: [" + bad + "]}}");
    assertThat(update(both, one)).isInstanceOf(AdmissionResult.Allowed.class);
    JsonObject twice = cluster("{storage: {volumes: [" + bad + ", {name: worse, source: {}}]}}");
    assertThat(update(both, twice)).isInstanceOf(AdmissionResult.Denied.class);
  }

  /** G003: an autoscaler may have reduced the size below the replication factor. */
  @Test
  void sizeBelowReplicationFactorDeniesOnlyFurtherScaleDown() {
    JsonObject three =
        cluster("{size: 3, aerospikeConfig: {namespaces: [%s]}}".formatted(factor(3)));
    JsonObject two = cluster("{size: 2, aerospikeConfig: {namespaces: [%s]}}".formatted(factor(3)));
    JsonObject one = cluster("{size: 1, aerospikeConfig: {namespaces: [%s]}}".formatted(factor(3)));
    assertThat(update(three, two)).isInstanceOf(AdmissionResult.Denied.class);
    assertThat(update(two, two)).isInstanceOf(AdmissionResult.Allowed.class);
    assertThat(update(two, three)).isInstanceOf(AdmissionResult.Allowed.class);
    assertThat(update(two, one)).isInstanceOf(AdmissionResult.Denied.class);
  }

  private static String factor(int factor) {
    return "{name: test, replication-factor: %d, storage-engine: {type: memory, data-size: 1G}}"
        .formatted(factor);
  }

  @ParameterizedTest
  @MethodSource("rejected")
  void validatesNewResourceWithDeletionTimestamp(RuleExample example) {
    JsonObject made = example.request().after();
    JsonObject copied =
        made.with(
            "metadata",
            made.map("metadata").with("deletionTimestamp", JsonValue.of("2026-06-01T12:00:00Z")));
    assertThat(SpecValidator.validate(example.request().withAfter(copied)))
        .isInstanceOf(AdmissionResult.Denied.class);
  }
}
