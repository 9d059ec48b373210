package io.acko.domain.aerospike.validation;

import io.acko.domain.aerospike.conffile.ConfTokens;
import io.acko.domain.aerospike.parameter.ConfigSectionDefinition;
import io.acko.domain.aerospike.parameter.ParameterTable;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.ArrayList;
import java.util.List;

/** Parses {@code logging}: a list of sinks, each named console, syslog or by a file path. */
final class LogSinkReader {
  private static final int MAX_PATH_LENGTH = 1000;

  private final ConfigStanzaReader reader;
  private final ParameterTable table;
  private final List<ValidationFinding> findings;

  LogSinkReader(ConfigStanzaReader reader, ParameterTable table, List<ValidationFinding> findings) {
    this.reader = reader;
    this.table = table;
    this.findings = findings;
  }

  List<ParsedConfigSection> read(
      ConfigLocation location, String path, ConfigSectionDefinition logging, JsonValue value) {
    if (!(value instanceof JsonArray(List<JsonValue> items))) {
      findings.add(ConfigSyntaxRules.LOGGING_NOT_A_LIST.finding(path));
      return List.of();
    }
    ConfigLocation inside = location.inside(logging.innerContext(), path);
    List<ConfigElement> sinks = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      sinks.addAll(sink(inside, path + "[" + i + "]", items.get(i).asMap()));
    }
    return List.of(
        new ParsedConfigSection(logging.innerContext(), logging.name(), List.of(), path, sinks));
  }

  private List<ParsedConfigSection> sink(ConfigLocation location, String path, JsonObject sink) {
    String name = sink.text("name").orElse("");
    if (!ConfTokens.isToken(name) || ConfTokens.bytes(name) > MAX_PATH_LENGTH) {
      findings.add(
          ConfigSyntaxRules.SINK_NAME.finding(
              path + ".name",
              name.isEmpty()
                  ? "the sink has no name"
                  : "'" + ConfigValueReader.printable(name) + "' is not a valid sink name"));
      return List.of();
    }
    String kind =
        switch (name) {
          case "console", "stderr" -> "console";
          case "syslog" -> "syslog";
          default -> "file";
        };
    List<String> label = kind.equals("file") ? List.of(name) : List.of();
    return table.section(location.context(), kind).stream()
        .map(
            section ->
                reader.block(
                    location, path, section.innerContext(), kind, label, sink.without("name")))
        .toList();
  }
}
