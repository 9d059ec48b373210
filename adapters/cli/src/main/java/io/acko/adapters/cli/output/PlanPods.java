package io.acko.adapters.cli.output;

import io.acko.adapters.ui.text.TextWriter;
import io.acko.application.plan.ChangePreview;
import io.acko.application.plan.ConfigChangeImpact;
import io.acko.application.plan.PodImpact;
import io.acko.domain.aerospike.diff.ChangeImpact;
import io.acko.domain.aerospike.diff.ConfigChangeSet;
import io.acko.domain.aerospike.diff.ParameterChange;
import io.acko.domain.aerospike.diff.SetConfigCommand;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What becomes of the pods in the end, and of the configuration of those that run. */
final class PlanPods {
  private final ChangePreview preview;

  PlanPods(ChangePreview preview) {
    this.preview = preview;
  }

  void print(TextWriter paper) {
    paper.blank();
    paper.line("the pods in the end");
    Map<List<String>, List<String>> groups = new LinkedHashMap<>();
    for (PodImpact pod : preview.pods()) {
      List<String> what = new ArrayList<>(List.of(word(pod.fate())));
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
    paper.table("  ", rows);
    preview.configuration().forEach(one -> configuration(paper, one));
  }

  private void configuration(TextWriter paper, ConfigChangeImpact outlook) {
    paper.blank();
    paper.line(
        "the configuration of rack "
            + outlook.rack()
            + " ("
            + String.join(" ", outlook.pods())
            + ")");
    outlook
        .change()
        .ifPresentOrElse(
            change -> change(paper, change),
            () ->
                paper.text(
                    "  ",
                    "what these pods run is neither the stored spec nor the one last reached, so"
                        + " what differs cannot be told"));
  }

  private void change(TextWriter paper, ConfigChangeSet change) {
    for (ParameterChange one : change.changes()) {
      paper.item(
          "  ", one.where() + ": " + difference(one) + ", " + word(one.kind()) + ": " + one.why());
    }
    if (change.changes().isEmpty()) {
      paper.line("  servers behave the same");
    }
    boolean sent = change.kind() == ChangeImpact.LIVE && preview.isDynamic();
    if (!change.commands().isEmpty()) {
      paper.line(
          sent
              ? "  sent to each running server, in this order"
              : change.kind() == ChangeImpact.LIVE
                  ? "  could be sent instead of restarts, with spec.enableDynamicConfigUpdate: true"
                  : "  alone these could be sent live; the rest needs more");
      change.commands().stream()
          .map(SetConfigCommand::text)
          .forEach(text -> paper.line("    " + text));
      change.afterwards().forEach(last -> paper.line("    and then once: " + last.text()));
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

  private static String word(ChangeImpact kind) {
    return switch (kind) {
      case NONE -> "no effect";
      case LIVE -> "live";
      case RESTART -> "restart";
      case NEW_VOLUME_OR_WIPE -> "LOSES DATA";
      case FORBIDDEN -> "FORBIDDEN";
    };
  }

  private static String word(PodImpact.Action fate) {
    return switch (fate) {
      case STAYS -> "stay";
      case MADE -> "made";
      case LIVE -> "live";
      case SLEEPS -> "stop";
      case RESTART -> "restart";
      case REMOVED -> "REMOVED";
    };
  }
}
