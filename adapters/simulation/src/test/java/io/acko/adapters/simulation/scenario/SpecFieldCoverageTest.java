package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.simulation.scenario.FieldRoundTrip.Result;
import io.acko.adapters.simulation.scenario.driver.FieldValues;
import io.acko.adapters.simulation.scenario.driver.SpecLeafField;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

/**
 * Changes and reverts every spec field of clusters and templates, and checks its documented effect.
 *
 * <p>{@code -Dleaf=podSpec} tests only the fields whose path contains that text.
 */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("nightly")
@Tag("spec-fields")
class SpecFieldCoverageTest {
  private static final String ONLY = System.getProperty("leaf", "");

  private final List<SpecLeafField> leaves =
      SpecLeafField.all().stream().filter(leaf -> leaf.name().contains(ONLY)).toList();

  private List<Result> results = List.of();

  @BeforeAll
  void runAll() {
    FieldValues fieldValues = new FieldValues();
    results =
        leaves.stream()
            .flatMap(leaf -> fieldValues.variations(leaf).stream())
            .toList()
            .parallelStream()
            .map(FieldRoundTrip::of)
            .toList();
    TreeMap<ObservedEffect, Long> seen =
        results.stream()
            .collect(Collectors.groupingBy(Result::effect, TreeMap::new, Collectors.counting()));
    System.out.printf(
        "%d of %d fields tested with %d variations: %s%n",
        walked().size(), leaves.size(), results.size(), seen);
  }

  private Set<SpecLeafField> walked() {
    return results.stream().map(one -> one.variation().leaf()).collect(Collectors.toSet());
  }

  @Test
  void coversEveryField() {
    assertThat(walked()).containsExactlyInAnyOrderElementsOf(leaves);
  }

  @Test
  void revertRestoresClusterWithoutViolations() {
    assertThat(
            results.stream()
                .filter(one -> !one.problems().isEmpty())
                .map(one -> one.variation() + " " + one.problems()))
        .isEmpty();
  }

  @Test
  @Tag("B051")
  @Tag("F011")
  @Tag("F130")
  void effectMatchesDocumentationOrKnownGap() {
    assertThat(
            undocumentedEffects()
                .filter(one -> KnownGap.ALL.stream().noneMatch(gap -> gap.covers(one)))
                .map(SpecFieldCoverageTest::describe))
        .isEmpty();
  }

  @Test
  void everyKnownGapIsStillThere() {
    assertThat(
            KnownGap.ALL.stream()
                .filter(gap -> gap.leaves().contains(ONLY))
                .filter(gap -> undocumentedEffects().noneMatch(gap::covers))
                .map(gap -> gap.leaves() + " is fixed; remove it from the known gaps"))
        .isEmpty();
  }

  @Test
  @Tag("B051")
  void fieldsWithoutEffectCauseWarnings() {
    Set<String> silent =
        results.stream()
            .filter(SpecFieldCoverageTest::isSilent)
            .map(one -> one.variation().leaf().name())
            .collect(Collectors.toSet());

    assertThat(silent).isEmpty();
  }

  /** For template fields, the warning appears on the cluster. */
  private static boolean isSilent(Result walked) {
    SpecLeafField leaf = walked.variation().leaf();
    return switch (DocumentedEffects.effect(leaf)) {
      case FIXED, NEXT_JOB -> throw new AssertionError(leaf.name() + " is not a backup field");
      case ADMISSION -> !walked.admission().changesWarnings();
      case NO_EFFECT ->
          leaf.kind() == CustomResourceDefinitions.CLUSTERS
              && !leaf.path().endsWith(".description")
              && !walked.admission().warnsOf(walked.variation().edits().getFirst().path());
      case LIVE, RESIZE, RESTART, SIZE, HIBERNATION, RACKS, PARAMETER, NEXT_POD -> false;
      case NEW_PVC, NEW_CLUSTER, IMMUTABLE, DATA_DELETION, TEMPLATE, STATUS -> false;
    };
  }

  private Stream<Result> undocumentedEffects() {
    return results.stream()
        .filter(one -> !DocumentedEffects.ofLeaf(one.variation().leaf()).contains(one.effect()));
  }

  private static String describe(Result one) {
    return one.variation()
        + " is documented as "
        + DocumentedEffects.effect(one.variation().leaf()).label()
        + " and was "
        + one.effect();
  }
}
