package io.acko.adapters.cli.output;

import io.acko.adapters.ui.text.TextWriter;
import io.acko.application.plan.ChangePreview;
import io.acko.application.plan.ConfigChangeImpact;
import io.acko.application.plan.PodImpact;
import io.acko.domain.aerospike.diff.ChangeImpact;
import io.acko.domain.aerospike.diff.ConfigChangeSet;
import io.acko.domain.aerospike.diff.ParameterChange;
import io.acko.domain.aerospike.info.SetConfigCommand;
import io.acko.domain.state.dynamicconfig.ConfigUpdate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Prints the effect of a change on each pod and on the Aerospike configuration. */
record PodImpactPrinter(ChangePreview preview) {

  void print(TextWriter writer) {
    writer.section("effect on pods");
    // Pods with the same action and reasons share a row. The key is the action, followed by the
    // reasons.
    Map<List<String>, List<String>> groups = new LinkedHashMap<>();
    for (PodImpact pod : preview.pods()) {
      List<String> what = new ArrayList<>(List.of(label(pod.action())));
      what.addAll(pod.why());
      groups.computeIfAbsent(what, _ -> new ArrayList<>()).add(pod.pod());
    }
    List<List<String>> rows = new ArrayList<>();
    groups.forEach(
        (what, pods) ->
            rows.add(
                List.of(
                    what.getFirst(),
                    String.join(" ", pods),
                    String.join("; ", what.subList(1, what.size())))));
    writer.table("  ", rows);
    preview.configuration().forEach(one -> configuration(writer, one));
  }

  private void configuration(TextWriter writer, ConfigChangeImpact impact) {
    writer.section(
        "configuration of rack " + impact.rack() + " (" + String.join(" ", impact.pods()) + ")");
    impact
        .change()
        .ifPresentOrElse(
            change -> change(writer, change, impact.avoidsRestart()),
            () ->
                writer.text(
                    "  ",
                    "the diff is unknown: these pods run neither the stored spec nor the last "
                        + "applied one"));
  }

  /**
   * Prints the changed parameters and the commands that can apply them to a running server.
   *
   * @param sent whether the operator would send these commands instead of restarting the pods
   */
  private void change(TextWriter writer, ConfigChangeSet change, boolean sent) {
    for (ParameterChange one : change.changes()) {
      writer.item(
          "  ",
          one.path() + ": " + difference(one) + ", " + label(one.impact()) + ": " + one.reason());
    }
    if (change.changes().isEmpty()) {
      writer.line("  no effective change");
    }
    if (!change.commands().isEmpty()) {
      writer.line(
          sent
              ? "  commands sent to each running Aerospike node, in order"
              : ConfigUpdate.isDynamic(change) && !isEnabled(preview)
                  ? "  with spec.enableDynamicConfigUpdate: true, these commands would replace "
                      + "the restart"
                  : "  these changes are dynamic, but they are applied with the restart");
      change.commands().stream()
          .map(SetConfigCommand::text)
          .forEach(text -> writer.line("    " + text));
      change.followUpCommands().forEach(last -> writer.line("    then once: " + last.text()));
    }
  }

  private static String difference(ParameterChange change) {
    String before = change.before().orElse("(default)");
    String after = change.after().orElse("(default)");
    if (before.equals(ParameterChange.SECTION)) {
      return "removed";
    }
    return after.equals(ParameterChange.SECTION) ? "added" : before + " → " + after;
  }

  private static String label(ChangeImpact kind) {
    return switch (kind) {
      case NONE -> "no effect";
      case DYNAMIC -> "dynamic";
      case RESTART -> "restart";
      case NEW_VOLUME_OR_WIPE -> "LOSES DATA";
      case FORBIDDEN -> "FORBIDDEN";
    };
  }

  private static String label(PodImpact.Action action) {
    return switch (action) {
      case UNCHANGED -> "unchanged";
      case CREATE -> "create";
      case RECONFIGURE -> "reconfigure";
      case HIBERNATE -> "stop";
      case RESTART -> "restart";
      case REMOVE -> "REMOVED";
    };
  }

  private static boolean isEnabled(ChangePreview preview) {
    return preview.desired().updatesDynamically(preview.next().observed().names().defaults());
  }
}
