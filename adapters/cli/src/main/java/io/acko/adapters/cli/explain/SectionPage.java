package io.acko.adapters.cli.explain;

import io.acko.adapters.ui.text.TextWriter;
import io.acko.domain.aerospike.parameter.ConfigSection;
import java.util.List;

/** What is in one section of the server's configuration. */
final class SectionPage {
  private final ServerNames names;
  private final ConfigSection section;

  SectionPage(ServerNames names, ConfigSection section) {
    this.names = names;
    this.section = section;
  }

  void print(TextWriter paper) {
    paper.line(
        String.join(".", names.written(section.context(), section.name()))
            + section.plural().map(plural -> " (listed as " + plural + ")").orElse(""));
    paper.text("  ", "a section of the server's configuration" + kind());
    if (section.isEnterpriseOnly()) {
      paper.text("  ", "Enterprise-only: a Community server with it refuses to start");
      return;
    }
    switch (section.kind()) {
      case ConfigSection.Typed(List<String> types) ->
          types.forEach(type -> inside(paper, type, section.inside(type)));
      case ConfigSection.Plain _, ConfigSection.Named _, ConfigSection.Ignored _ ->
          inside(paper, "inside", section.inside());
    }
  }

  private String kind() {
    return switch (section.kind()) {
      case ConfigSection.Plain _ -> "";
      case ConfigSection.Named(int shortest, int longest) ->
          ", with a name of " + shortest + " to " + longest + " characters";
      case ConfigSection.Typed(List<String> types) -> ", of a type: " + String.join(", ", types);
      case ConfigSection.Ignored _ -> ", which servers read over";
    };
  }

  private void inside(TextWriter paper, String title, String context) {
    List<String> inside = names.inside(context);
    if (!inside.isEmpty()) {
      paper.blank();
      paper.line("  " + title);
      paper.text("    ", String.join(", ", inside).replace(" {}", "\u00a0{}"));
    }
  }
}
