package io.acko.domain.aerospike.validation;

import io.acko.domain.aerospike.conffile.ConfTokens;
import io.acko.domain.aerospike.parameter.ConfigParameter;
import io.acko.domain.aerospike.parameter.EnumValueType;
import io.acko.domain.aerospike.parameter.ParameterFlag;
import io.acko.domain.aerospike.parameter.ParameterTable;
import io.acko.domain.aerospike.parameter.ServerVersion;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonBoolean;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonNumber;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonString;
import io.acko.domain.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Parses and validates the values of one parameter. */
final class ConfigValueReader {
  private static final int MAX_SHOWN_LENGTH = 100;

  /**
   * The parameters whose values the preflight pod cannot test, because that pod overrides them.
   *
   * <p>A server that is newer than the parameter table may accept a value that the table rejects.
   * Such a value normally causes only a warning, and is then tested in a separate pod, the
   * preflight pod. For the parameters listed here, the value is an error instead. It is also an
   * error for a parameter with a {@link ParameterFlag}, because the operator interprets such
   * parameters itself.
   */
  private static final Set<String> NOT_IN_PREFLIGHT = Set.of("filesize", "min-cluster-size");

  private final ParameterTable table;
  private final List<ValidationFinding> findings;

  ConfigValueReader(ParameterTable table, List<ValidationFinding> findings) {
    this.table = table;
    this.findings = findings;
  }

  /** Returns the values that can be rendered, and reports the others. */
  List<ConfigValue> read(
      ConfigLocation location, String path, ConfigParameter parameter, JsonValue value) {
    if (parameter.isEnterpriseOnly()) {
      findings.add(ConfigSyntaxRules.ENTERPRISE_PARAMETER.finding(path, parameter.name()));
      return List.of();
    }
    if (!isSupported(path, parameter.name(), parameter.since())) {
      return List.of();
    }
    if (parameter.is(ParameterFlag.DEPRECATED)) {
      findings.add(ConfigSyntaxRules.DEPRECATED.finding(path, parameter.name()));
    }
    return values(location, path, parameter, value);
  }

  private List<ConfigValue> values(
      ConfigLocation location, String path, ConfigParameter parameter, JsonValue value) {
    if (!(value instanceof JsonArray(List<JsonValue> items))) {
      return one(location, path, parameter, value);
    }
    if (!parameter.isRepeatable() && items.size() > 1) {
      findings.add(ConfigSyntaxRules.REPEATED_VALUE.finding(path, items.size(), parameter.name()));
    }
    if (items.size() > parameter.maxOccurrences() && parameter.isRepeatable()) {
      findings.add(
          ConfigSyntaxRules.TOO_MANY_VALUES.finding(
              path, items.size(), parameter.maxOccurrences(), parameter.maxOccurrences()));
    }
    List<ConfigValue> entries = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      entries.addAll(one(location, path + "[" + i + "]", parameter, items.get(i)));
    }
    return entries;
  }

  private List<ConfigValue> one(
      ConfigLocation location, String path, ConfigParameter parameter, JsonValue value) {
    return switch (value) {
      case JsonString(String text) -> text(location, path, parameter, text);
      case JsonNumber number -> text(location, path, parameter, number.plain());
      case JsonBoolean(boolean flag) -> {
        boolean unquoted = unquoted(path, parameter, flag);
        yield unquoted ? List.of() : text(location, path, parameter, String.valueOf(flag));
      }
      case JsonObject _, JsonArray _ -> {
        findings.add(
            ConfigSyntaxRules.NOT_A_SCALAR.finding(path, parameter.name(), parameter.type().fix()));
        yield List.of();
      }
      case JsonNull _ -> List.of();
    };
  }

  /**
   * Reports the value {@code false} for a parameter that accepts {@code off}, because YAML reads an
   * unquoted {@code off} as false. Returns whether the value was reported.
   */
  private boolean unquoted(String path, ConfigParameter parameter, boolean flag) {
    boolean off =
        !flag && parameter.type() instanceof EnumValueType(var values) && values.contains("off");
    if (off) {
      findings.add(ConfigSyntaxRules.BARE_OFF.finding(path, parameter.name()));
    }
    return off;
  }

  private List<ConfigValue> text(
      ConfigLocation location, String path, ConfigParameter parameter, String text) {
    if (!ConfTokens.hasOnlyValidCharacters(text)) {
      findings.add(ConfigSyntaxRules.VALUE_BREAKS_LINE.finding(path, printable(text)));
      return List.of();
    }
    List<String> words = ConfTokens.of(text);
    parameter
        .type()
        .validate(words)
        .or(() -> any(parameter, words))
        .ifPresent(fault -> reportInvalid(path, parameter, words, shortened(fault)));
    int length = ConfTokens.length(location.depth(), parameter.name(), words);
    if (length > ConfTokens.MAX_LINE_BYTES) {
      findings.add(
          ConfigSyntaxRules.LINE_TOO_LONG.finding(path, length, ConfTokens.MAX_LINE_BYTES));
      return List.of();
    }
    return words.size() > ConfTokens.MAX_VALUES
        ? List.of()
        : List.of(new ConfigValue(parameter, path, words));
  }

  private void reportInvalid(
      String path, ConfigParameter parameter, List<String> words, String fault) {
    boolean renderable = !words.isEmpty() && words.size() <= ConfTokens.MAX_VALUES;
    boolean onlyForServer =
        parameter.flags().isEmpty() && !NOT_IN_PREFLIGHT.contains(parameter.name());
    if (table.mayLackValuesOf(parameter)
        && renderable
        && onlyForServer
        && !parameter.type().isObviousMisspelling(words)) {
      leaveToServer(path, parameter.name(), "the value " + fault, parameter.type().fix(words));
    } else {
      findings.add(
          ConfigSyntaxRules.INVALID_VALUE.finding(
              path, parameter.name(), fault, parameter.type().fix(words)));
    }
  }

  /**
   * Warns about a name or value that the parameter table rejects, but that a newer server may
   * accept.
   */
  void leaveToServer(String path, String name, String reason, String fix) {
    findings.add(
        ConfigSyntaxRules.LEFT_TO_SERVER.finding(path, name, table.source().text(), reason, fix));
  }

  private static Optional<String> any(ConfigParameter parameter, List<String> words) {
    return parameter.is(ParameterFlag.NOT_ANY) && words.equals(List.of("any"))
        ? Optional.of("must be an address that clients can reach, not 'any'")
        : Optional.empty();
  }

  static String printable(String text) {
    return shortened(text.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?"));
  }

  private static String shortened(String text) {
    return JsonPrinter.abbreviate(text, MAX_SHOWN_LENGTH);
  }

  /**
   * Returns whether the server knows a parameter or section. Adds a finding if the server is too
   * old.
   */
  boolean isSupported(String path, String name, Optional<ServerVersion> since) {
    if (!table.supports(since)) {
      findings.add(
          ConfigSyntaxRules.REQUIRES_NEWER_SERVER.finding(
              path, name, table.version().text(), since.orElseThrow().text()));
    }
    return table.supports(since);
  }
}
