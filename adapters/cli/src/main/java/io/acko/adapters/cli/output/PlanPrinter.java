package io.acko.adapters.cli.output;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.schema.Field;
import io.acko.adapters.crd.schema.SchemaFieldList;
import io.acko.adapters.ui.text.TextWriter;
import io.acko.application.plan.ChangePreview;
import io.acko.application.plan.ChangeRisk;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.MetadataPatch;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.WaitReason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** What a spec would do to a cluster: what differs, what is done, what waits, what is at stake. */
public final class PlanPrinter {
  private static final int COLUMN = 9;
  private static final int PATHS = 4;

  private final ChangePreview preview;
  private final String where;

  /**
   * @param where which cluster was looked at, for the first line
   */
  public PlanPrinter(ChangePreview preview, String where) {
    this.preview = preview;
    this.where = where;
  }

  /** The page. */
  public void print(TextWriter paper) {
    paper.line("plan for " + preview.key() + " " + where + "; nothing is written");
    paper.entry("  ", "seen", COLUMN, seen());
    differences(paper);
    paper.blank();
    paper.line("the next pass");
    decision(paper, preview.next());
    preview
        .then()
        .filter(then -> !isIdle(then) && !onlyGoesOnWaiting(then))
        .ifPresent(
            then -> {
              paper.blank();
              paper.line("the pass after that, once Kubernetes has taken this");
              decision(paper, then);
            });
    new PlanPods(preview).print(paper);
    dangers(paper);
  }

  private String seen() {
    return preview.seen().map(PlanPrinter::seen).orElse("nothing: the cluster would be created");
  }

  private static String seen(ObservedCluster cluster) {
    long ready = cluster.pods().stream().filter(ObservedPod::ready).count();
    long answered =
        cluster.aerospike().nodes().values().stream()
            .filter(Reading.Known.class::isInstance)
            .count();
    String servers =
        cluster.aerospike().nodes().isEmpty()
            ? "no server was asked"
            : answered + " of " + cluster.aerospike().nodes().size() + " servers answered";
    List<String> silent = new ArrayList<>();
    cluster
        .aerospike()
        .nodes()
        .forEach(
            (pod, reading) -> {
              if (reading instanceof Reading.Unknown<?>(String why)) {
                silent.add(pod + ": " + why);
              }
            });
    return cluster.pods().size()
        + " pods, "
        + ready
        + " ready; "
        + servers
        + (silent.isEmpty()
            ? ""
            : " from here, where the operator may reach them (" + String.join("; ", silent) + ")");
  }

  private void differences(TextWriter paper) {
    if (preview.seen().isEmpty()) {
      return;
    }
    List<SpecDiffPrinter.Difference> all =
        SpecDiffPrinter.between(
            preview.seen().get().resource().spec().document(), preview.wanted().document());
    paper.blank();
    if (all.isEmpty()) {
      paper.line("the spec is the stored one");
      return;
    }
    paper.line("the spec differs");
    SchemaFieldList fields = SchemaFieldList.of(CustomResourceDefinitions.CLUSTERS);
    paper.table(
        "  ",
        all.stream()
            .map(
                one ->
                    List.of(
                        one.path(), effect(fields, one.path()), one.before() + " → " + one.after()))
            .toList());
  }

  private static String effect(SchemaFieldList fields, String path) {
    Optional<Field> field = fields.find(path).or(() -> fields.openAbove(path));
    return field
        .map(one -> fields.effects(one).size() > 1 ? "by field" : one.effect().words())
        .orElse("");
  }

  private void decision(TextWriter paper, ReconcileDecision decision) {
    switch (decision.course()) {
      case ReconcileMode.Deleting _ -> paper.line("  the cluster is being deleted");
      case ReconcileMode.Paused _ -> paper.line("  does nothing: spec.paused is true");
      case ReconcileMode.BreakerBlocked(Instant until) ->
          paper.line("  does nothing: the circuit breaker is open until " + until);
      case ReconcileMode.Invalid(Failure failure) -> {
        paper.line("  does nothing and opens the circuit breaker: the spec is refused");
        paper.text("    ", failure.message());
      }
      case ReconcileMode.Active(List<WaitReason> awaited) -> pursued(paper, decision, awaited);
    }
  }

  private void pursued(TextWriter paper, ReconcileDecision decision, List<WaitReason> awaited) {
    List<Step> steps = decision.plan().steps();
    for (int i = 0; i < steps.size(); i++) {
      paper.item("  " + (i + 1) + "  ", text(steps.get(i)));
    }
    if (steps.isEmpty() && awaited.isEmpty()) {
      paper.line("  has nothing to do");
    }
    for (WaitReason one : awaited) {
      paper.item("  waits  ", one.message() + " [" + one.reason() + "]");
    }
  }

  private static boolean isIdle(ReconcileDecision decision) {
    return decision.plan().steps().isEmpty()
        && decision.course() instanceof ReconcileMode.Active(List<WaitReason> awaited)
        && awaited.isEmpty();
  }

  /** Whether it does nothing but wait for what the first pass waits for already. */
  private boolean onlyGoesOnWaiting(ReconcileDecision then) {
    return then.plan().steps().isEmpty() && then.course().equals(preview.next().course());
  }

  private String text(Step step) {
    return switch (step) {
      case Step.Apply(Manifest manifest, var _, var _) -> applied(manifest);
      case Step.PatchMetadata(var target, MetadataPatch amendment, _) -> text(amendment) + target;
      case Step.Delete(var target, _, String why) -> "delete " + target + ": " + why;
      case Step.Scale(var target, int from, int replicas, _, String why) ->
          "scale " + target + " from " + from + " to " + replicas + ": " + why;
      case Step.RecordConfigHash(String pod, _, _, _) ->
          "record that pod " + pod + " runs with the new configuration";
      case Step.Annotate(var target, String annotation, String value, _) ->
          "annotate " + target + ": " + annotation + "=" + value;
      case Step.SetReadinessGate(String pod, boolean holds, _, _, _, _) ->
          "say that pod " + pod + (holds ? " may be called ready" : " is not to be called ready");
      case Step.SendInfoCommands(_, var nodes, var orders) ->
          "tell "
              + nodes.stream().map(AerospikeEndpoint::pod).collect(Collectors.joining(", "))
              + ": "
              + orders.stream()
                  .map(order -> order.command().text())
                  .collect(Collectors.joining(", "));
      case Step.RestartPod(String pod, _, String why, _) -> "restart pod " + pod + ": " + why;
    };
  }

  private static String text(MetadataPatch amendment) {
    return switch (amendment) {
      case MetadataPatch.AddFinalizer(String finalizer) ->
          "put the finalizer " + finalizer + " on ";
      case MetadataPatch.RemoveFinalizer(String finalizer) ->
          "take the finalizer " + finalizer + " off ";

      case MetadataPatch.RemoveAnnotation(String annotation, _) ->
          "take the annotation " + annotation + " off ";
    };
  }

  private String applied(Manifest manifest) {
    Optional<JsonValue> there =
        preview.seen().flatMap(cluster -> cluster.object(manifest.ref())).map(ObservedObject::body);
    if (there.isEmpty()) {
      return "create " + manifest.ref();
    }
    List<String> paths = SpecDiffPrinter.toApply(there.get(), manifest.body());
    return "change "
        + manifest.ref()
        + ": "
        + String.join(", ", paths.stream().limit(PATHS).toList())
        + (paths.size() > PATHS ? " and " + (paths.size() - PATHS) + " more" : "");
  }

  private void dangers(TextWriter paper) {
    dangers(paper, ChangeRisk.Type.SERVICE, "STOPS THE SERVICE");
    if (!dangers(paper, ChangeRisk.Type.RECORDS, "COULD LOSE DATA")) {
      paper.blank();
      paper.line("could lose data: nothing found");
    }
  }

  private boolean dangers(TextWriter paper, ChangeRisk.Type harm, String heading) {
    List<ChangeRisk> found =
        preview.dangers().stream().filter(danger -> danger.harm() == harm).toList();
    if (!found.isEmpty()) {
      paper.blank();
      paper.line(heading);
      found.forEach(danger -> paper.item("  !  ", danger.where() + ": " + danger.what()));
    }
    return !found.isEmpty();
  }
}
