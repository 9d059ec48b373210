package io.acko.adapters.cli.explain;

import io.acko.adapters.ui.text.TextWriter;
import io.acko.domain.aerospike.parameter.ConfigSectionDefinition;
import java.util.List;

/** Prints the contents of a section of {@code aerospike.conf}. */
record SectionPrinter(ParameterIndex names, ConfigSectionDefinition section) {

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
      case ConfigSectionDefinition.Typed(List<String> types) ->
          types.forEach(type -> inside(writer, type, section.innerContext(type)));
      case ConfigSectionDefinition.Plain _,
          ConfigSectionDefinition.Named _,
          ConfigSectionDefinition.Ignored _ ->
          inside(writer, "inside", section.innerContext());
    }
  }

  private String kind() {
    return switch (section.kind()) {
      case ConfigSectionDefinition.Plain _ -> "";
      case ConfigSectionDefinition.Named(int shortest, int longest) ->
          ", with a name of " + shortest + " to " + longest + " characters";
      case ConfigSectionDefinition.Typed(List<String> types) ->
          ", with one of the types " + String.join(", ", types);
      case ConfigSectionDefinition.Ignored _ -> ", ignored by the server";
    };
  }

  private void inside(TextWriter writer, String title, String context) {
    List<String> inside = names.inside(context);
    if (!inside.isEmpty()) {
      writer.section("  " + title);
      writer.text("    ", String.join(", ", inside).replace(" {}", "\u00a0{}"));
    }
  }
}
