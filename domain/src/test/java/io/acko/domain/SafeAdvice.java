package io.acko.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.plan.ReconcileResult;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Headline;
import java.util.regex.Pattern;

/** Recognizes destructive advice by its words, whether or not it is marked as a last resort. */
public final class SafeAdvice {
  public static final Pattern DESTRUCTIVE =
      Pattern.compile(
          "(?<!not |may )[Dd]elet(e|ing) (the |its |that )?(failed |pod's )?(PVC|pod)|kubectl (delete|taint)|--force|or delete records"
              + "|allow-data-loss|accept (the|its) (data )?loss|skip-bootstrap(?! has ended)|skipWorkDirValidate|reuse-pvcs"
              + "|(?<!not )set spec.lifecycle.preflight|disablePDB to|min-cluster-size(\":| to )1"
              + "|(raising|with) spec.rackConfig.maxIgnorablePods|list \\w+ in spec.lifecycle.cacheN|Last resort");

  private SafeAdvice() {}

  /** Fails if an event, a condition or the headline has destructive advice. */
  static void check(ReconcileResult result) {
    result.events().stream()
        .filter(event -> !event.reason().equals("ValidationWarning"))
        .forEach(event -> check(event.message()));
    result.status().ifPresent(SafeAdvice::check);
  }

  private static void check(ClusterStatus status) {
    check(status.phaseReason());
    check(Headline.of(status).text());
    // A validation warning explains fields of the spec, and is no advice for an incident.
    status.conditionList().stream()
        .filter(condition -> condition.type() != ConditionType.SPEC_WARNINGS)
        .forEach(condition -> check(condition.message()));
  }

  private static void check(String text) {
    assertThat(text).doesNotContainPattern(DESTRUCTIVE);
  }
}
