package io.acko.domain.aerospike.validation;

import io.acko.domain.aerospike.conffile.ConfTokens;
import io.acko.domain.aerospike.parameter.ConfigParameter;
import io.acko.domain.aerospike.parameter.ConfigSectionDefinition;
import io.acko.domain.aerospike.parameter.ParameterLookup;
import io.acko.domain.aerospike.parameter.ParameterTable;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Parses {@code aerospikeConfig} into the sections and parameters of the parameter table.
 *
 * <p>Keys are sorted, so that equal configurations render equal files; lists keep their order. A
 * map becomes a section, and a list of scalars repeats the parameter.
 */
final class ConfigStanzaReader {
  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,99}");

  private final ParameterTable table;
  private final List<ValidationFinding> findings;
  private final ConfigValueReader entries;
  private final SectionReader sections;
  private final UnknownParameterHints unknown;

  ConfigStanzaReader(ParameterTable table, List<ValidationFinding> findings) {
    this.table = table;
    this.findings = findings;
    this.entries = new ConfigValueReader(table, findings);
    this.sections = new SectionReader(this, table, findings);
    this.unknown = new UnknownParameterHints(table, findings);
  }

  UnknownParameterHints hints() {
    return unknown;
  }

  ParsedConfigSection read(JsonObject document) {
    return new ParsedConfigSection(
        /* context= */ "",
        /* name= */ "",
        /* label= */ List.of(),
        /* path= */ "",
        inside(ConfigLocation.TOP, document));
  }

  private List<ConfigElement> inside(ConfigLocation location, JsonObject map) {
    List<ConfigElement> nodes = new ArrayList<>();
    map.entries().forEach((key, value) -> nodes.addAll(key(location, map, key, value)));
    return nodes;
  }

  private List<? extends ConfigElement> key(
      ConfigLocation location, JsonObject map, String key, JsonValue value) {
    String path = location.path(key);
    List<String> words = ConfTokens.of(key);
    if (!ConfTokens.hasOnlyValidCharacters(key) || words.isEmpty()) {
      String printable = ConfigValueReader.printable(key);
      findings.add(ConfigSyntaxRules.NAME_BREAKS_LINE.finding(location.path(printable), printable));
      return List.of();
    }
    if (value instanceof JsonNull) {
      return List.of();
    }
    Optional<String> corrected = corrected(location, map, key, words);
    if (corrected.isPresent()) {
      unknown.report(location, key, corrected.stream().toList(), List.of());
      return List.of();
    }
    List<String> label = words.subList(1, words.size());
    return switch (table.lookup(location.context(), words.getFirst())) {
      case ParameterLookup.Found(var parameter) when label.isEmpty() ->
          entries.read(location, path, parameter, value);
      case ParameterLookup.Found(var parameter) -> {
        findings.add(
            ConfigSyntaxRules.UNKNOWN_NAME.finding(
                path, key, location.description(), "use " + parameter.name()));
        yield List.of();
      }
      case ParameterLookup.Block(ConfigSectionDefinition section) ->
          sections.read(location, path, section, label, value);
      case ParameterLookup.Unknown(var similar, var elsewhere)
          when isLeftToServer(location, words, value) ->
          unchecked(location, key, value, unknown.fix(location, key, similar, elsewhere));
      case ParameterLookup.Removed(var obsolete) -> {
        findings.add(ConfigSyntaxRules.OBSOLETE_NAME.finding(path, key, obsolete.advice()));
        yield List.of();
      }
      case ParameterLookup.Unknown(var similar, var elsewhere) -> {
        unknown.report(location, key, similar, elsewhere);
        yield List.of();
      }
    };
  }

  /**
   * Returns whether an unknown name is passed on to the server instead of being rejected. A server
   * that is newer than the parameter table may know names that the table lacks.
   */
  private boolean isLeftToServer(ConfigLocation location, List<String> words, JsonValue value) {
    String name = words.getFirst();
    boolean wellFormed =
        NAME.matcher(name).matches()
            && (words.size() == 1 || (words.size() == 2 && value instanceof JsonObject));
    // The table lists the section "storage-engine memory" under the internal name
    // storage-engine-memory. If a user's section with such a name were passed on, ConfigDiff would
    // mistake its contents for those of the real storage engine.
    boolean isTableKey = table.section(location.context(), name).isPresent();
    return table.mayLackSettings()
        && wellFormed
        && !isTableKey
        && !table.isEnterpriseName(name)
        && !table.isObviousMisspelling(location.context(), name)
        && !isNetworkAddress(location, name, value);
  }

  /**
   * Returns whether a setting is a network address. Unknown settings are tested in a separate
   * preflight pod. That pod omits seeds, addresses and placeholders such as {@code MY_POD_IP}, so
   * it cannot test an unknown address setting.
   */
  private static boolean isNetworkAddress(ConfigLocation location, String name, JsonValue value) {
    return location.path(name).startsWith("network.")
        && (name.endsWith("address")
            || name.endsWith("address-port")
            || value.toString().contains("MY_"));
  }

  /** Reads a setting that the table does not know, and warns that the server may reject it. */
  private List<? extends ConfigElement> unchecked(
      ConfigLocation location, String key, JsonValue value, String fix) {
    String path = location.path(key);
    List<String> words = ConfTokens.of(key);
    String name = words.getFirst();
    entries.leaveToServer(path, name, "it is unknown", fix);
    if (value instanceof JsonObject map) {
      // Everything inside an unknown section must count as unknown too. The leading slash ensures
      // this, because no path in the table starts with a slash.
      return List.of(block(location, path, "/" + name, name, words.subList(1, words.size()), map));
    }
    return entries.read(location, path, ConfigParameter.unknown(location.context(), name), value);
  }

  /**
   * Returns the key that the user should write instead of this one; empty if no correction is
   * needed. A key is corrected in three cases:
   *
   * <ul>
   *   <li>It has extra spaces.
   *   <li>It adds a label to a section that takes none, as in {@code service main}.
   *   <li>It repeats a typed section, as {@code storage-engine memory} does after {@code
   *       storage-engine}.
   * </ul>
   *
   * <p>Such a key would duplicate a section, or bypass the rules that look up the section by name.
   */
  private Optional<String> corrected(
      ConfigLocation location, JsonObject map, String key, List<String> words) {
    String name = words.getFirst();
    String normalized = String.join(" ", words);
    if (!key.equals(normalized)) {
      return Optional.of(normalized);
    }
    if (words.size() == 1
        || !(table.lookup(location.context(), name) instanceof ParameterLookup.Block block)) {
      return Optional.empty();
    }
    return switch (block.section().kind()) {
      case ConfigSectionDefinition.Named _ -> Optional.empty();
      case ConfigSectionDefinition.Plain _, ConfigSectionDefinition.Ignored _ -> Optional.of(name);
      case ConfigSectionDefinition.Typed _ -> first(map, name).filter(one -> !one.equals(key));
    };
  }

  /** Returns the first key with this name and a non-null value, with or without a label. */
  private static Optional<String> first(JsonObject map, String name) {
    return map.entries().entrySet().stream()
        .filter(one -> !(one.getValue() instanceof JsonNull))
        .map(Map.Entry::getKey)
        .filter(key -> key.equals(name) || key.startsWith(name + " "))
        .findFirst();
  }

  /** Reads the contents of a section whose name and label are known. */
  ParsedConfigSection block(
      ConfigLocation location,
      String path,
      String context,
      String name,
      List<String> label,
      JsonObject map) {
    return new ParsedConfigSection(
        context, name, label, path, inside(location.inside(context, path), map));
  }
}
