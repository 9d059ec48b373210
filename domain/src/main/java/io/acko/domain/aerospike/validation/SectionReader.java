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

/**
 * Parses the sections of {@code aerospikeConfig}. The user writes a section in one of three forms:
 *
 * <ul>
 *   <li>A plain section, such as {@code service}, is a map.
 *   <li>A typed section, such as {@code storage-engine}, is a map with the key {@code type}.
 *   <li>Named sections, such as {@code namespaces}, are a list of maps with the key {@code name}.
 * </ul>
 *
 * <p>The type or name can also be part of the section's key, as in {@code namespace test}. That
 * part of the key is called the label.
 */
final class SectionReader {
  private static final String NAME = "name";
  private static final int MAX_PATH_LENGTH = 1000;

  private final ConfigStanzaReader reader;
  private final ParameterTable table;
  private final List<ValidationFinding> findings;

  SectionReader(ConfigStanzaReader reader, ParameterTable table, List<ValidationFinding> findings) {
    this.reader = reader;
    this.table = table;
    this.findings = findings;
  }

  List<ParsedConfigSection> read(
      ConfigLocation location,
      String path,
      ConfigSectionDefinition section,
      List<String> label,
      JsonValue value) {
    if (section.isEnterpriseOnly()) {
      findings.add(ConfigSyntaxRules.ENTERPRISE_SECTION.finding(path, section.name()));
      return List.of();
    }
    if (!new ConfigValueReader(table, findings)
        .isSupported(path, section.name(), section.since())) {
      return List.of();
    }
    if (location.context().isEmpty() && section.name().equals("logging")) {
      return logging(location, path, section, value);
    }
    return switch (section.kind()) {
      case ConfigSectionDefinition.Ignored _ -> List.of();
      case ConfigSectionDefinition.Plain _ -> plain(location, path, section, value);
      case ConfigSectionDefinition.Typed(List<String> types) when !label.isEmpty() ->
          value instanceof JsonObject map
              ? typed(location, path, section, types, String.join(" ", label), map)
              : notAMap(path, section.name());
      case ConfigSectionDefinition.Typed(List<String> types) ->
          StorageEngine.isReadable(value)
              ? typed(
                  location,
                  path,
                  section,
                  types,
                  StorageEngine.type(value),
                  value.asMap().without("type"))
              : notAMap(path, section.name());
      case ConfigSectionDefinition.Named named when !label.isEmpty() ->
          value instanceof JsonObject map
              ? named(location, path, section, named, String.join(" ", label), map)
              : notAMap(path, section.name());
      case ConfigSectionDefinition.Named named -> list(location, path, section, named, value);
    };
  }

  private List<ParsedConfigSection> plain(
      ConfigLocation location, String path, ConfigSectionDefinition section, JsonValue value) {
    return value instanceof JsonObject map
        ? List.of(
            reader.block(location, path, section.innerContext(), section.name(), List.of(), map))
        : notAMap(path, section.name());
  }

  private List<ParsedConfigSection> typed(
      ConfigLocation location,
      String path,
      ConfigSectionDefinition section,
      List<String> types,
      String type,
      JsonObject map) {
    List<String> allowed = types.stream().filter(one -> !isEnterprise(section, one)).toList();
    if (!allowed.contains(type)) {
      findings.add(
          ConfigSyntaxRules.SECTION_TYPE.finding(
              path + ".type",
              types.contains(type)
                  ? "'%s %s' is Enterprise-only".formatted(section.name(), type)
                  : section.name()
                      + " has unknown value '"
                      + ConfigValueReader.printable(type)
                      + "'",
              String.join(" or ", allowed)));
      return List.of();
    }
    return List.of(
        reader.block(
            location, path, section.innerContext(type), section.name(), List.of(type), map));
  }

  private boolean isEnterprise(ConfigSectionDefinition section, String type) {
    return table.section(section.context(), section.name() + "-" + type).stream()
        .anyMatch(ConfigSectionDefinition::isEnterpriseOnly);
  }

  private List<ParsedConfigSection> list(
      ConfigLocation location,
      String path,
      ConfigSectionDefinition section,
      ConfigSectionDefinition.Named named,
      JsonValue value) {
    if (!(value instanceof JsonArray(List<JsonValue> items))) {
      findings.add(
          ConfigSyntaxRules.NOT_A_LIST.finding(
              path, section.plural().orElse(section.name() + " sections"), section.name()));
      return List.of();
    }
    List<ParsedConfigSection> stanzas = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      String here = path + "[" + i + "]";
      if (items.get(i) instanceof JsonObject map) {
        String name = map.text(NAME).orElse("");
        stanzas.addAll(named(location, here, section, named, name, map.without(NAME)));
      } else {
        notAMap(here, section.name());
      }
    }
    return stanzas;
  }

  private List<ParsedConfigSection> named(
      ConfigLocation location,
      String path,
      ConfigSectionDefinition section,
      ConfigSectionDefinition.Named named,
      String name,
      JsonObject map) {
    int length = ConfTokens.bytes(name);
    boolean fits = length >= named.minLength() && length <= named.maxLength();
    if (!fits || !ConfTokens.isToken(name)) {
      findings.add(
          ConfigSyntaxRules.SECTION_NAME.finding(
              path + "." + NAME,
              name.isEmpty()
                  ? section.name() + " has no name"
                  : "'%s' is not a valid %s name"
                      .formatted(ConfigValueReader.printable(name), section.name()),
              named.minLength(),
              named.maxLength()));
      return List.of();
    }
    return List.of(
        reader.block(location, path, section.innerContext(), section.name(), List.of(name), map));
  }

  private List<ParsedConfigSection> notAMap(String path, String name) {
    findings.add(ConfigSyntaxRules.NOT_A_MAP.finding(path, name));
    return List.of();
  }

  /**
   * Parses {@code logging}: a list of sinks. The name of each sink is console, syslog or a file
   * path.
   */
  private List<ParsedConfigSection> logging(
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
