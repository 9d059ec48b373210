package io.acko.domain.aerospike.validation;

import io.acko.domain.aerospike.conffile.ConfTokens;
import io.acko.domain.aerospike.parameter.ConfigSection;
import io.acko.domain.aerospike.parameter.ParameterLookup;
import io.acko.domain.aerospike.parameter.ParameterTable;
import io.acko.domain.failure.Finding;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads a configuration as the sections and parameters of the table.
 *
 * <p>Names come in ascending order, so that equal configurations give equal files; lists keep
 * theirs. A map is a block, and a list of scalars repeats the name.
 */
final class ConfigStanzaReader {
  private final ParameterTable table;
  private final List<Finding> findings;
  private final ConfigValueReader entries;
  private final SectionReader sections;
  private final UnknownParameterHints unknown;

  ConfigStanzaReader(ParameterTable table, List<Finding> findings) {
    this.table = table;
    this.findings = findings;
    this.entries = new ConfigValueReader(table, findings);
    this.sections = new SectionReader(this, table, findings);
    this.unknown = new UnknownParameterHints(table, findings);
  }

  ConfigStanza read(JsonObject document) {
    return new ConfigStanza("", "", List.of(), "", inside(ConfigLocation.TOP, document));
  }

  private List<ConfigElement> inside(ConfigLocation place, JsonObject map) {
    List<ConfigElement> nodes = new ArrayList<>();
    map.entries().forEach((key, value) -> nodes.addAll(key(place, map, key, value)));
    return nodes;
  }

  private List<? extends ConfigElement> key(
      ConfigLocation place, JsonObject map, String key, JsonValue value) {
    String path = place.path(key);
    List<String> words = ConfTokens.of(key);
    if (!ConfTokens.staysInLine(key) || words.isEmpty()) {
      String printable = ConfigValueReader.printable(key);
      findings.add(ConfigSyntaxRules.NAME_BREAKS_LINE.finding(place.path(printable), printable));
      return List.of();
    }
    if (value instanceof JsonNull) {
      return List.of();
    }
    Optional<String> meant = meant(place, map, key, words);
    if (meant.isPresent()) {
      unknown.tell(place, key, meant.stream().toList(), List.of());
      return List.of();
    }
    List<String> label = words.subList(1, words.size());
    return switch (table.lookup(place.context(), words.getFirst())) {
      case ParameterLookup.Found(var parameter) when label.isEmpty() ->
          entries.read(place, path, parameter, value);
      case ParameterLookup.Found(var parameter) -> {
        findings.add(
            ConfigSyntaxRules.UNKNOWN_NAME.finding(
                path, key, place.words(), "write " + parameter.name()));
        yield List.of();
      }
      case ParameterLookup.Block(ConfigSection section) ->
          sections.read(place, path, section, label, value);
      case ParameterLookup.Removed(var obsolete) -> {
        findings.add(ConfigSyntaxRules.OBSOLETE_NAME.finding(path, key, obsolete.hint()));
        yield List.of();
      }
      case ParameterLookup.Unknown(var similar, var elsewhere) -> {
        unknown.tell(place, key, similar, elsewhere);
        yield List.of();
      }
    };
  }

  /**
   * What a key means that is not as it should be written; nothing if it is. A section that stands
   * once would be there twice with it, or get past what looks for it by its name.
   */
  private Optional<String> meant(
      ConfigLocation place, JsonObject map, String key, List<String> words) {
    String name = words.getFirst();
    String tidy = String.join(" ", words);
    if (!key.equals(tidy)) {
      return Optional.of(tidy);
    }
    if (words.size() == 1
        || !(table.lookup(place.context(), name) instanceof ParameterLookup.Block block)) {
      return Optional.empty();
    }
    return switch (block.section().kind()) {
      case ConfigSection.Named _ -> Optional.empty();
      case ConfigSection.Plain _, ConfigSection.Ignored _ -> Optional.of(name);
      case ConfigSection.Typed _ -> first(map, name).filter(one -> !one.equals(key));
    };
  }

  /** The first key of this name that has something, with or without a word behind it. */
  private static Optional<String> first(JsonObject map, String name) {
    return map.entries().entrySet().stream()
        .filter(one -> !(one.getValue() instanceof JsonNull))
        .map(Map.Entry::getKey)
        .filter(key -> key.equals(name) || key.startsWith(name + " "))
        .findFirst();
  }

  /** The block of a section whose name and label are known. */
  ConfigStanza block(
      ConfigLocation place,
      String path,
      String context,
      String name,
      List<String> label,
      JsonObject map) {
    return new ConfigStanza(context, name, label, path, inside(place.inside(context, path), map));
  }
}
