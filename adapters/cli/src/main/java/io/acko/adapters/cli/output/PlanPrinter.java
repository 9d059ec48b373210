package io.acko.adapters.cli.output;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.schema.CrdField;
import io.acko.adapters.crd.schema.SchemaFieldList;
import io.acko.adapters.ui.text.TextWriter;
import io.acko.application.plan.AddedSetting;
import io.acko.application.plan.ChangePreview;
import io.acko.application.plan.ChangeRisk;
import io.acko.application.plan.PodImpact;
import io.acko.domain.failure.Failure;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.MetadataPatch;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.Reason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Prints a change preview: the spec diff, the planned steps, the effect on pods and the risks. */
public final class PlanPrinter {
  /** The maximum number of changed fields that are listed for one updated object. */
  private static final int PATHS = 4;

  private final ChangePreview preview;
  private final String where;
  private final Optional<Instant> now;

  /** Returns a printer for the preview of a live cluster. */
  public static PlanPrinter live(ChangePreview preview, Instant now) {
    return new PlanPrinter(preview, "(live cluster)", Optional.of(now));
  }

  /** Returns a printer for the preview of a simulated cluster, whose backups are not known. */
  public static PlanPrinter simulated(ChangePreview preview) {
    return new PlanPrinter(preview, "(simulated cluster)", Optional.empty());
  }

  private PlanPrinter(ChangePreview preview, String where, Optional<Instant> now) {
    this.preview = preview;
    this.where = where;
    this.now = now;
  }

  /** Prints the verdict, the steps and the conclusion. */
  public void print(TextWriter writer) {
    printVerdict(writer);
    printChange(writer);
    printConclusion(writer);
  }

  /** Prints the verdict, which comes first because the details can fill several screens. */
  public void printVerdict(TextWriter writer) {
    new ForecastPrinter(preview).printVerdict(writer);
    writer.blank();
  }

  /** Prints what the operator would do. */
  public void printChange(TextWriter writer) {
    writer.line("plan for " + preview.key() + " " + where + "; nothing is applied");
    writer.entry("observed", seen());
    // A simulated cluster is empty, so it says nothing about the room of the real one.
    if (now.isPresent()) {
      deletes(writer);
    }
    differences(writer);
    addedSettings(writer);
    writer.section("next reconcile");
    decision(writer, preview.next());
    preview
        .then()
        .filter(then -> !isIdle(then) && !keepsWaiting(then))
        .ifPresent(
            then -> {
              writer.section("following reconcile");
              decision(writer, then);
            });
    new PodImpactPrinter(preview).print(writer);
  }

  /** Prints the forecast, the risks and the waits. */
  public void printConclusion(TextWriter writer) {
    ForecastPrinter forecast = new ForecastPrinter(preview);
    forecast.printMovedData(writer);
    forecast.printHolds(writer);
    forecast.printSteps(writer);
    risks(writer);
    forecast.printWaits(writer);
    lastBackup(writer);
    writer.blank();
    writer.flush();
  }

  /**
   * Prints the last backup of a live cluster, and the command to take a new backup. Prints nothing
   * unless the preview has a risk or the change stops a pod.
   */
  private void lastBackup(TextWriter writer) {
    boolean risky =
        !preview.risks().isEmpty() || preview.pods().stream().anyMatch(PodImpact::stops);
    if (risky && preview.observed().isPresent() && now.isPresent()) {
      ClusterKey key = preview.key();
      writer.blank();
      writer.item(
          "last backup  ",
          BackupPrinter.last(preview.observed().get().resource().status(), now.get()));
      writer.item(
          "  → ",
          "to take one now (without a schedule, add --to URL): acko backup %s -n %s --wait"
              .formatted(key.name(), key.namespace()));
    }
  }

  /** Quotes the status, because the agents admit only the operator. */
  private void deletes(TextWriter writer) {
    preview.observed().stream()
        .flatMap(cluster -> cluster.status().namespaces().entrySet().stream())
        .forEach(
            one ->
                one.getValue()
                    .deletesSummary()
                    .ifPresent(text -> writer.entry("deletes", one.getKey() + ": " + text)));
  }

  private String seen() {
    return preview
        .observed()
        .map(PlanPrinter::seen)
        .orElse("nothing: the cluster would be created");
  }

  private static String seen(ObservedCluster cluster) {
    long ready = cluster.pods().stream().filter(ObservedPod::ready).count();
    var nodes = cluster.aerospike().nodes();
    List<String> unreachable = new ArrayList<>();
    nodes.forEach(
        (pod, node) -> node.unknownReason().ifPresent(why -> unreachable.add(pod + ": " + why)));
    int answered = nodes.size() - unreachable.size();
    String servers =
        nodes.isEmpty()
            ? "no Aerospike node was queried"
            : answered
                + " of "
                + ValidationPrinter.counted(nodes.size(), "Aerospike node")
                + " responded";
    return ValidationPrinter.counted(cluster.pods().size(), "pod")
        + ", "
        + ready
        + " ready; "
        + servers
        + (unreachable.isEmpty()
            ? ""
            : " from this machine; the operator may still reach the others ("
                + String.join("; ", unreachable)
                + ")");
  }

  private void addedSettings(TextWriter writer) {
    List<AddedSetting> added = preview.addedSettings();
    if (!added.isEmpty()) {
      writer.section("settings that the operator adds without a restart");
      added.forEach(setting -> writer.item("  +  ", setting.where() + ": " + setting.what()));
    }
  }

  private void differences(TextWriter writer) {
    if (preview.observed().isEmpty()) {
      return;
    }
    List<SpecDiffPrinter.Difference> all = SpecDiffPrinter.of(preview);
    writer.blank();
    if (all.isEmpty()) {
      writer.line("no spec changes");
      return;
    }
    writer.line("spec changes");
    SchemaFieldList fields = SchemaFieldList.of(CustomResourceDefinitions.CLUSTERS);
    writer.table(
        "  ",
        all.stream()
            .map(
                one ->
                    List.of(
                        one.path(), effect(fields, one.path()), one.before() + " → " + one.after()))
            .toList());
  }

  /**
   * Returns the label for the effect of changing a field. The label is "varies" if the field and
   * its nested fields do not all have the same effect.
   */
  private static String effect(SchemaFieldList fields, String path) {
    Optional<CrdField> field = fields.find(path).or(() -> fields.enclosingFreeFormField(path));
    return field
        .map(one -> fields.effects(one).size() > 1 ? "varies" : one.effect().label())
        .orElse("");
  }

  private void decision(TextWriter writer, ReconcileDecision decision) {
    switch (decision.mode()) {
      case ReconcileMode.Deleting _ -> writer.line("  the cluster is being deleted");
      case ReconcileMode.Paused _ -> writer.line("  does nothing: spec.paused is true");
      case ReconcileMode.BreakerBlocked(Instant until) ->
          writer.line("  does nothing: the circuit breaker is open until " + until);
      case ReconcileMode.Invalid(Failure failure) -> {
        writer.line("  does nothing and opens the circuit breaker: the spec is invalid");
        writer.text("    ", failure.message());
      }
      case ReconcileMode.Active(List<WaitReason> awaited) -> printSteps(writer, decision, awaited);
    }
  }

  private void printSteps(TextWriter writer, ReconcileDecision decision, List<WaitReason> awaited) {
    List<WriteStep> steps = decision.plan().steps();
    for (int i = 0; i < steps.size(); i++) {
      writer.item("  " + (i + 1) + "  ", text(steps.get(i)));
    }
    if (steps.isEmpty() && awaited.isEmpty()) {
      writer.line("  has nothing to do");
    }
    // After every spec change, the operator waits until it has recorded the new generation in the
    // status. This is routine, so it is not printed as a wait.
    List<WaitReason> shown =
        awaited.stream().filter(one -> one.reason() != Reason.GENERATION_NOT_OBSERVED).toList();
    if (steps.isEmpty() && shown.size() < awaited.size()) {
      writer.line("  records the new generation in the status");
    }
    for (WaitReason one : shown) {
      boolean isInConclusion =
          preview.forecast().waits().stream().anyMatch(one.problem()::isSameAs);
      String message = isInConclusion ? "as described below" : one.message();
      writer.item("  waits  ", message + " [" + one.reason().text() + "]");
      if (!isInConclusion) {
        AdvicePrinter.print(one.problem(), writer);
      }
    }
  }

  private static boolean isIdle(ReconcileDecision decision) {
    return decision.plan().steps().isEmpty()
        && decision.mode() instanceof ReconcileMode.Active(List<WaitReason> awaited)
        && awaited.isEmpty();
  }

  /** Whether the second reconcile only waits for the same things as the first. */
  private boolean keepsWaiting(ReconcileDecision then) {
    return then.plan().steps().isEmpty() && then.mode().equals(preview.next().mode());
  }

  private String text(WriteStep step) {
    return switch (step) {
      case WriteStep.Apply(Manifest manifest, var _, var _) -> applied(manifest);
      case WriteStep.PatchMetadata(var target, MetadataPatch patch, _) -> text(patch) + target;
      case WriteStep.Delete(var target, _, String why) -> "delete " + target + ": " + why;
      case WriteStep.Scale(var target, int from, int replicas, _, String why) ->
          "scale " + target + " from " + from + " to " + replicas + ": " + why;
      case WriteStep.RecordSettings(String pod, _, _, boolean avoidsRestart, _) ->
          avoidsRestart
              ? "record that pod " + pod + " runs with the new configuration"
              : "record the settings that pod " + pod + " gets at each start of its server";
      case WriteStep.Annotate(var target, String annotation, String value, _) ->
          "annotate " + target + ": " + annotation + "=" + value;
      case WriteStep.ResizePod resize -> "resize pod " + resize.pod();
      case WriteStep.MergeMetadata patch ->
          "update the labels and annotations of " + patch.target();
      case WriteStep.SetReadinessGate(String pod, boolean holds, _, _, _, _) ->
          "set the readiness gate of pod " + pod + (holds ? " to True" : " to False");
      case WriteStep.SendInfoCommands(_, var nodes, var orders) ->
          "send to "
              + nodes.stream().map(AerospikeEndpoint::pod).collect(Collectors.joining(", "))
              + ": "
              + orders.stream()
                  .map(order -> order.command().text())
                  .collect(Collectors.joining(", "));
      case WriteStep.RestartPod(String pod, _, String why, _) -> "restart pod " + pod + ": " + why;
    };
  }

  private static String text(MetadataPatch patch) {
    return switch (patch) {
      case MetadataPatch.AddFinalizer(String finalizer) -> "add finalizer " + finalizer + " to ";
      case MetadataPatch.RemoveFinalizer(String finalizer) ->
          "remove finalizer " + finalizer + " from ";

      case MetadataPatch.RemoveAnnotation(String annotation, _) ->
          "remove annotation " + annotation + " from ";
    };
  }

  private String applied(Manifest manifest) {
    Optional<JsonValue> there =
        preview
            .observed()
            .flatMap(cluster -> cluster.object(manifest.ref()))
            .map(ObservedObject::body);
    if (there.isEmpty()) {
      return "create "
          + manifest.ref()
          + (ObjectNames.isPreflightPod(manifest.ref())
              ? ": the preflight; the change is applied only if this pod starts"
              : "");
    }
    List<String> paths =
        new ArrayList<>(SpecDiffPrinter.changedPaths(there.get(), manifest.body()));
    there.get().asMap().map("data").entries().keySet().stream()
        .filter(key -> !manifest.body().map("data").has(key))
        .forEach(key -> paths.add("remove data." + key));
    if (paths.isEmpty()) {
      // Only the digest differs, which happens when the manifest has lost a field.
      return "update " + manifest.ref() + ": remove the fields that the spec no longer needs";
    }
    return "update "
        + manifest.ref()
        + ": "
        + String.join(", ", paths.stream().limit(PATHS).toList())
        + (paths.size() > PATHS ? " and " + (paths.size() - PATHS) + " more" : "");
  }

  private void risks(TextWriter writer) {
    risks(writer, ChangeRisk.Type.EXISTING, "risks that the cluster already has");
    risks(
        writer,
        ChangeRisk.Type.NEEDS_CONSENT,
        "record evictions that the operator prevents by waiting, unless you allow data loss");
    risks(writer, ChangeRisk.Type.DOWNTIME, "CAUSES DOWNTIME");
    risks(writer, ChangeRisk.Type.DELETED_RECORDS, "COULD BRING DELETED RECORDS BACK");
    risks(writer, ChangeRisk.Type.DATA_LOSS, "COULD LOSE DATA");
  }

  private void risks(TextWriter writer, ChangeRisk.Type type, String heading) {
    List<ChangeRisk> found = preview.risks().stream().filter(risk -> risk.type() == type).toList();
    if (!found.isEmpty()) {
      writer.section(heading);
      found.forEach(risk -> writer.item("  !  ", risk.where() + ": " + risk.what()));
    }
  }
}
