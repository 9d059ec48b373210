package io.acko.adapters.cli.explain;

import io.acko.adapters.ui.text.TextWriter;
import io.acko.domain.aerospike.parameter.ConfigSection;
import java.util.List;

/** Prints the contents of a section of {@code aerospike.conf}. */
final class SectionPrinter {
  private final ParameterIndex names;
  private final ConfigSection section;

  SectionPrinter(ParameterIndex names, ConfigSection section) {
    this.names = names;
    this.section = section;
  }

  void print(TextWriter writer) {
    writer.line(
        String.join(".", names.specPath(section.context(), section.name()))
            + section.plural().map(plural -> " (listed as " + plural + ")").orElse(""));
    writer.text("  ", "an Aerospike configuration section" + kind());
    if (section.isEnterpriseOnly()) {
      writer.text("  ", "Enterprise-only: Community Edition does not start with it");
      return;
    }
    switch (section.kind()) {
      case ConfigSection.Typed(List<String> types) ->
          types.forEach(type -> inside(writer, type, section.innerContext(type)));
      case ConfigSection.Plain _, ConfigSection.Named _, ConfigSection.Ignored _ ->
          inside(writer, "inside", section.innerContext());
    }
  }

  private String kind() {
    return switch (section.kind()) {
      case ConfigSection.Plain _ -> "";
      case ConfigSection.Named(int shortest, int longest) ->
          ", with a name of " + shortest + " to " + longest + " characters";
      case ConfigSection.Typed(List<String> types) ->
          ", with one of the types " + String.join(", ", types);
      case ConfigSection.Ignored _ -> ", ignored by the server";
    };
  }

  private void inside(TextWriter writer, String title, String context) {
    List<String> inside = names.inside(context);
    if (!inside.isEmpty()) {
      writer.blank();
      writer.line("  " + title);
      writer.text("    ", String.join(", ", inside).replace(" {}", "\u00a0{}"));
    }
  }
}
