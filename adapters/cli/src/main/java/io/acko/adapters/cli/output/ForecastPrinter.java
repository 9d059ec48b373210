package io.acko.adapters.cli.output;

import io.acko.adapters.ui.text.TextWriter;
import io.acko.application.plan.ChangePreview;
import io.acko.application.plan.ChangeRisk;
import io.acko.application.plan.PlanVerdict;
import io.acko.application.plan.PlannedHold;
import io.acko.application.plan.PodImpact;
import io.acko.domain.capacity.Assessment;
import io.acko.domain.capacity.Limit;
import io.acko.domain.capacity.Usage;
import io.acko.domain.failure.Reading;
import io.acko.domain.status.ChangeProgress;
import io.acko.domain.status.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Prints the capacity forecast, the waits and the verdict of a change. */
final class ForecastPrinter {
  /** A limit that is at least 80% used is shown, even if another limit would be reached first. */
  private static final double NEAR = 0.8;

  private final ChangePreview preview;

  ForecastPrinter(ChangePreview preview) {
    this.preview = preview;
  }

  void printMovedData(TextWriter writer) {
    preview
        .forecast()
        .moved()
        .filter(moved -> moved.records() >= 1)
        .ifPresent(
            moved -> {
              writer.section("migrations");
              writer.text("  ", "the change moves about " + moved.text() + " between the pods");
            });
  }

  void printSteps(TextWriter writer) {
    switch (preview.forecast().steps()) {
      case Reading.Unknown<List<Assessment>>(String why) -> {
        writer.section("capacity forecast");
        writer.text("  ", "the usage is unknown: " + why);
      }
      case Reading.Known<List<Assessment>>(List<Assessment> steps) -> {
        if (!steps.isEmpty()) {
          writer.section("capacity forecast (fullest node; ! marks a limit that is reached)");
        }
        Map<List<?>, Long> highest = new HashMap<>();
        steps.forEach(step -> printStep(writer, step, highest));
      }
    }
  }

  /**
   * Prints the forecast for one step. The steps of a rollout are similar, so a usage is printed
   * again only if it is higher than in the earlier steps.
   *
   * @param highest the highest percentage printed so far for each kind of step and limit. This
   *     method updates the map
   */
  private static void printStep(TextWriter writer, Assessment step, Map<List<?>, Long> highest) {
    List<Usage> peaks = step.expected().peaks();
    List<Usage> shown = new ArrayList<>();
    for (Usage usage : peaks) {
      List<?> subject =
          List.of(
              step.change(),
              step.isHeld(),
              usage.namespace(),
              usage.set(),
              usage.limit(),
              usage.isReached());
      boolean matters =
          usage.ratio() >= NEAR || usage.limit() == Limit.USED || isNearest(usage, peaks);
      if (matters && usage.percent() > highest.getOrDefault(subject, -1L)) {
        highest.put(subject, usage.percent());
        shown.add(usage);
      }
    }
    if (shown.isEmpty()) {
      return;
    }
    writer.text(
        "  ",
        step.situation()
            + (step.isHeld() ? " (a copy of its records would not fit, so it is not made)" : ""));
    for (Usage usage : shown) {
      writer.item(
          usage.isReached() ? "  !  " : "     ",
          "namespace " + usage.namespace() + " would " + usage.describe());
    }
  }

  /**
   * Returns whether no other limit of the same Aerospike namespace is closer to being reached.
   * Limits that evict records and limits that stop writes are compared separately.
   */
  private static boolean isNearest(Usage usage, List<Usage> all) {
    return all.stream()
        .filter(
            other ->
                other.namespace().equals(usage.namespace()) && other.evicts() == usage.evicts())
        .noneMatch(other -> other.ratio() > usage.ratio());
  }

  /**
   * Prints the restarts that need a hold. While a pod is away, the other Aerospike nodes normally
   * copy its records. If the copies would not fit, the nodes hold (pause) migrations instead.
   */
  void printHolds(TextWriter writer) {
    List<PlannedHold> holds = preview.forecast().holds();
    if (holds.isEmpty()) {
      return;
    }
    String pods = holds.stream().map(PlannedHold::pod).collect(Collectors.joining(", "));

    writer.section("migrations are held");
    writer.text(
        "  ",
        "during the restart of %s, because the other nodes have too little room to copy a pod's records"
            .formatted(pods));
    holds.stream()
        .flatMap(hold -> hold.namespaces().stream())
        .distinct()
        .forEach(namespace -> writer.item("  !  ", describe(namespace)));
    preview
        .forecast()
        .holdDeadline()
        .ifPresent(deadline -> writer.item("  !  ", afterDeadline(deadline)));
  }

  private String afterDeadline(Duration deadline) {
    return "if a pod is not back after %s (spec.lifecycle.maxMigrationHold), the other nodes copy its records%s"
        .formatted(
            ChangeProgress.text(deadline),
            preview.forecast().heldCopyStopsWrites() ? ", and writes stop" : "");
  }

  private static String describe(PlannedHold.Namespace namespace) {
    return "namespace %s: until the pod is back, some records have %s%s%s"
        .formatted(
            namespace.name(),
            namespace.runningCopies() == 1
                ? "one running copy"
                : namespace.runningCopies() + " running copies",
            namespace.onlyInMemory() ? ", only in memory" : "",
            namespace.refilled()
                ? "; the refill empties the pod's volume, so that is no further copy"
                : "");
  }

  void printWaits(TextWriter writer) {
    List<Problem> waits = preview.forecast().waits();
    if (!waits.isEmpty()) {
      writer.section("WOULD WAIT");
    }
    for (Problem wait : waits) {
      writer.item("  !  ", wait.message() + " [" + wait.reason().text() + "]");
      AdvicePrinter.print(wait, writer);
    }
  }

  void printVerdict(TextWriter writer) {
    List<String> clauses = new ArrayList<>();
    clauses.add(headline(preview.verdict()));
    List<String> reasons =
        preview.forecast().waits().stream().map(wait -> wait.reason().text()).toList();
    if (!reasons.isEmpty()) {
      clauses.add("the operator would need a person (" + String.join(", ", reasons) + ")");
    }
    if (preview.forecast().steps().known().isEmpty()) {
      clauses.add("without the usage, a wait for room or an eviction cannot be ruled out");
    }
    if (preview.verdict() == PlanVerdict.WOULD_PROCEED && schedulesPods()) {
      clauses.add("scheduling and quotas were not checked");
    }
    if (!preview.forecast().holds().isEmpty()) {
      clauses.add("migrations are held, so some records lack a replica while a pod is away");
    }
    if (preview.forecast().heldCopyStopsWrites()) {
      preview
          .forecast()
          .holdDeadline()
          .map(ChangeProgress::text)
          .ifPresent(time -> clauses.add("writes stop if a pod is away for more than " + time));
    }
    if (has(ChangeRisk.Type.DOWNTIME)) {
      clauses.add("it causes downtime");
    }
    if (has(ChangeRisk.Type.DELETED_RECORDS)) {
      clauses.add("deleted records could return");
    }
    writer.item("verdict: ", String.join("; ", clauses));
    writer.flush();
  }

  private String headline(PlanVerdict verdict) {
    return switch (verdict) {
      case WOULD_PROCEED -> proceeding() + "; no risk of data loss found";
      case UNKNOWN -> "UNKNOWN";
      case WOULD_WAIT -> "WOULD WAIT";
      case COULD_LOSE_DATA -> "COULD LOSE DATA";
      case ERROR -> "WOULD BE REJECTED";
    };
  }

  /**
   * Returns the verdict for a change that would not wait. The operator normally waits if a change
   * would reach a capacity limit, but it may proceed in the following cases. The verdict then names
   * the limit.
   *
   * <ul>
   *   <li>The restart adds capacity.
   *   <li>The user has consented.
   *   <li>The Aerospike namespace is a cache, and evicts records.
   *   <li>The limit is also reached without the change.
   * </ul>
   */
  private String proceeding() {
    List<Usage> stopping = preview.forecast().stoppingWrites();
    if (!stopping.isEmpty()) {
      return "WOULD STOP WRITES at " + limits(stopping) + ", and the operator would not wait";
    }
    List<Usage> reached = preview.forecast().reached();
    if (!reached.isEmpty()) {
      return "would proceed, although the forecast reaches " + limits(reached);
    }
    return "would proceed";
  }

  private static String limits(List<Usage> usages) {
    return usages.stream()
        .map(usage -> usage.limit().setting() + " of namespace " + usage.namespace())
        .distinct()
        .collect(Collectors.joining(" and "));
  }

  private boolean schedulesPods() {
    return preview.pods().stream()
        .map(PodImpact::action)
        .anyMatch(
            action -> action == PodImpact.Action.CREATE || action == PodImpact.Action.RESTART);
  }

  private boolean has(ChangeRisk.Type type) {
    return preview.risks().stream().anyMatch(risk -> risk.type() == type);
  }
}
