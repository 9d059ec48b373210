package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.domain.aerospike.parameter.ConfNumberParser;
import io.acko.domain.json.JsonObject;
import io.acko.domain.status.Category;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Problem;
import java.math.BigInteger;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks that the status never asks for an edit that the spec already has.
 *
 * <p>The oracle reads the advice as a user does, and compares it with the JSON of the resource.
 * Advice with a number is repeated if the spec has at least that number. Advice without a number is
 * repeated if the spec has a higher value than the last spec that was rolled out.
 */
public final class RepeatedAdviceOracle implements Oracle {
  /** Matches advice to raise a setting. The groups are the setting, a number and its unit. */
  private static final Pattern EDIT =
      Pattern.compile(
          "(?:raise|set|and) (spec\\.size|filesize|data-size|indexes-memory-budget|stop-writes-used-pct"
              + "|evict-used-pct|evict-indexes-memory-pct|proto-fd-max|max-record-size)(?! is )(?: to (\\d+)(M?))?");

  private final OracleViolations violations;

  public RepeatedAdviceOracle(OracleViolations violations) {
    this.violations = violations;
  }

  @Override
  public void changed(StoreChange change) {
    if (!change.isOf(Kinds.CLUSTER) || change.isRemoved()) {
      return;
    }
    ClusterStatus status = change.after().clusterStatus();
    // A status from before the edit cannot know it.
    if (status.observedGeneration() != change.after().generation()) {
      return;
    }
    JsonObject spec = change.after().written().map("spec");
    for (Problem problem : status.problems()) {
      String text = ProblemText.of(problem);
      if (!problem.is(Category.SPEC_WARNING)
          && !problem.is(Category.BREAKER_OPEN)
          && repeats(text, spec, status.appliedSpec().orElse(spec))) {
        violations.reportNonBlocking(
            this,
            "%s asks for an edit that the spec already has: %s"
                .formatted(problem.reason().text(), text));
      }
    }
  }

  /** Ignores advice that starts with a revert, because it refers to the spec before the edit. */
  static boolean repeats(String text, JsonObject spec, JsonObject applied) {
    return EDIT.matcher(text.replaceAll("revert the edit, .*?then repeat the edit", ""))
        .results()
        .anyMatch(edit -> has(edit, spec, applied));
  }

  private static boolean has(MatchResult edit, JsonObject spec, JsonObject applied) {
    String setting = edit.group(1);
    Optional<Long> least =
        edit.group(2) == null
            ? value(applied, setting).map(before -> before + 1)
            : Optional.of(Long.parseLong(edit.group(2)) << (edit.group(3).isEmpty() ? 0 : 20));
    return least.flatMap(asked -> value(spec, setting).filter(value -> value >= asked)).isPresent();
  }

  /** Returns the lowest value of the setting in any Aerospike namespace or other section. */
  private static Optional<Long> value(JsonObject spec, String setting) {
    return Stream.concat(
            Stream.of(spec, spec.map("aerospikeConfig").map("service")),
            spec.objects("aerospikeConfig", "namespaces")
                .flatMap(namespace -> Stream.of(namespace, namespace.map("storage-engine"))))
        .flatMap(section -> section.get(setting.replace("spec.", "")).stream())
        .flatMap(value -> value.asText().flatMap(ConfNumberParser::size).stream())
        .map(BigInteger::longValue)
        .min(Long::compare);
  }
}
