package io.acko.adapters.cli.output;

import io.acko.adapters.ui.file.ValidationResult;
import io.acko.application.plan.AddedSetting;
import io.acko.application.plan.ChangePreview;
import io.acko.application.plan.ChangeRisk;
import io.acko.application.plan.PlanVerdict;
import io.acko.application.plan.PlannedHold;
import io.acko.application.plan.PodImpact;
import io.acko.application.plan.RolloutForecast;
import io.acko.domain.capacity.Assessment;
import io.acko.domain.capacity.Forecast;
import io.acko.domain.capacity.Usage;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.LastResort;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.LastBackup;
import io.acko.domain.status.Problem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The JSON form of {@code acko plan}. Scripts rely on its fields, so never rename or remove a
 * field.
 */
public final class PlanDocument {
  private final List<JsonObject> clusters = new ArrayList<>();
  private final List<ValidationResult> validated = new ArrayList<>();
  private final List<String> skipped = new ArrayList<>();
  private final Set<PlanVerdict> verdicts = EnumSet.of(PlanVerdict.WOULD_PROCEED);

  /** Adds the plan of one cluster. */
  public void add(ChangePreview preview) {
    RolloutForecast forecast = preview.forecast();
    verdicts.add(preview.verdict());
    clusters.add(
        cluster(preview.key(), preview.verdict())
            .putText("error", preview.rejection().map(Failure::message))
            .put("exists", preview.observed().isPresent())
            .put("changes", array(SpecDiffPrinter.of(preview), PlanDocument::change))
            .putText(
                "lastBackup",
                preview
                    .observed()
                    .flatMap(cluster -> cluster.status().lastBackup())
                    .map(LastBackup::name))
            .put(
                "addedSettings",
                Optional.of(preview.addedSettings())
                    .filter(added -> !added.isEmpty())
                    .map(added -> array(added, PlanDocument::addedSetting)))
            .put("pods", array(preview.pods(), PlanDocument::pod))
            .put("risks", array(preview.risks(), PlanDocument::risk))
            .put("waits", array(forecast.waits(), PlanDocument::problem))
            .put(
                "stopsWrites",
                forecast
                    .steps()
                    .known()
                    .map(_ -> JsonValue.of(!forecast.stoppingWrites().isEmpty())))
            .put(
                "movedBytes",
                forecast.moved().map(moved -> JsonValue.of(Math.round(moved.bytes()))))
            .put(
                "movedRecords",
                forecast.moved().map(moved -> JsonValue.of(Math.round(moved.records()))))
            .put("holds", array(forecast.holds(), PlanDocument::hold))
            .put(
                "forecast", forecast.steps().known().map(steps -> array(steps, PlanDocument::step)))
            .putText("usageUnknown", forecast.steps().unknownReason())
            .build());
  }

  /** Adds a cluster for which there is no plan. */
  public void addError(ClusterKey key, String why) {
    verdicts.add(PlanVerdict.ERROR);
    clusters.add(cluster(key, PlanVerdict.ERROR).put("error", why).build());
  }

  /** Adds the findings for a cluster and its template. */
  public void addValidated(List<ValidationResult> results) {
    validated.addAll(results);
  }

  /** Adds objects whose changes are not planned, as {@code Kind/name}. */
  public void addSkipped(List<String> objects) {
    skipped.addAll(objects);
  }

  /** Returns the worst verdict of all clusters. */
  public PlanVerdict verdict() {
    return Collections.max(verdicts);
  }

  public JsonObject toJson() {
    return JsonObject.build()
        .put("verdict", text(verdict()))
        .put("clusters", JsonArray.of(clusters))
        .put("objects", array(validated, ValidationPrinter::objectDocument))
        .put("skipped", JsonArray.ofTexts(skipped))
        .build();
  }

  private static JsonObjectBuilder cluster(ClusterKey key, PlanVerdict verdict) {
    return JsonObject.build()
        .put("namespace", key.namespace())
        .put("name", key.name())
        .put("verdict", text(verdict));
  }

  private static String text(PlanVerdict verdict) {
    return switch (verdict) {
      case WOULD_PROCEED -> "WouldProceed";
      case UNKNOWN -> "Unknown";
      case WOULD_WAIT -> "WouldWait";
      case COULD_LOSE_DATA -> "CouldLoseData";
      case ERROR -> "Error";
    };
  }

  private static JsonObject change(SpecDiffPrinter.Difference change) {
    return JsonObject.build()
        .put("path", change.path())
        .put("before", change.before())
        .put("after", change.after())
        .build();
  }

  private static JsonObject pod(PodImpact pod) {
    String action =
        switch (pod.action()) {
          case UNCHANGED -> "Unchanged";
          case CREATE -> "Create";
          case RECONFIGURE -> "Reconfigure";
          case HIBERNATE -> "Hibernate";
          case RESTART -> "Restart";
          case REMOVE -> "Remove";
        };
    return JsonObject.build().put("name", pod.pod()).put("action", action).build();
  }

  private static JsonObject addedSetting(AddedSetting setting) {
    return JsonObject.build().put("where", setting.where()).put("what", setting.what()).build();
  }

  private static JsonObject risk(ChangeRisk risk) {
    String type =
        switch (risk.type()) {
          case DOWNTIME -> "Downtime";
          case DATA_LOSS -> "DataLoss";
          case NEEDS_CONSENT -> "NeedsConsent";
          case DELETED_RECORDS -> "DeletedRecords";
          case EXISTING -> "Existing";
        };
    return JsonObject.build()
        .put("type", type)
        .put("message", risk.where() + ": " + risk.what())
        .build();
  }

  private static JsonObject problem(Problem wait) {
    return JsonObject.build()
        .put("reason", wait.reason().text())
        .put("message", wait.message())
        .put("action", wait.advice().text())
        .put(
            "lastResorts",
            JsonArray.of(
                wait.advice().lastResorts().stream().map(PlanDocument::lastResort).toList()))
        .build();
  }

  private static JsonObject lastResort(LastResort one) {
    return JsonObject.build()
        .put("step", one.step())
        .put("command", one.command().orElse(""))
        .put("cost", one.cost())
        .build();
  }

  /** Describes a hold: the other Aerospike nodes pause migrations while one pod restarts. */
  private static JsonObject hold(PlannedHold hold) {
    return JsonObject.build()
        .put("pod", hold.pod())
        .put("deadlineSeconds", hold.deadline().map(deadline -> JsonValue.of(deadline.toSeconds())))
        .put("namespaces", array(hold.namespaces(), PlanDocument::copies))
        .build();
  }

  private static JsonObject copies(PlannedHold.Namespace namespace) {
    return JsonObject.build()
        .put("name", namespace.name())
        .put("runningCopies", namespace.runningCopies())
        .put("onlyInMemory", namespace.onlyInMemory())
        .put("refilled", namespace.refilled())
        .build();
  }

  private static JsonObject step(Assessment step) {
    Forecast forecast = step.expected();
    return JsonObject.build()
        .put("step", step.situation())
        .put("held", step.isHeld())
        .put("limits", array(forecast.peaks(), peak -> usage(peak, forecast.podsAt(peak))))
        .build();
  }

  private static JsonObject usage(Usage usage, List<String> pods) {
    return JsonObject.build()
        .put("pods", JsonArray.ofTexts(pods))
        .put("namespace", usage.namespace())
        .put("set", usage.set())
        .put("setting", usage.limit().setting())
        .put("outcome", usage.evicts() ? "Evicts" : "StopsWrites")
        .put("expected", Math.round(usage.expected()))
        .put("allowed", Math.round(usage.allowed()))
        .put("reached", usage.isReached())
        .put("message", "would " + usage.describe())
        .build();
  }

  private static <T> JsonArray array(List<T> items, Function<T, JsonObject> toJson) {
    return JsonArray.of(items.stream().map(toJson).toList());
  }
}
