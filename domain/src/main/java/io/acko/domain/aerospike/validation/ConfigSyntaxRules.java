package io.acko.domain.aerospike.validation;

import io.acko.domain.failure.RuleDescriptor;
import io.acko.domain.failure.Severity;

/** Messages about a single name or value that the Aerospike server would reject. */
enum ConfigSyntaxRules implements ConfigRule {
  ENTERPRISE_PARAMETER(
      "config-enterprise-parameter",
      "'{}' is Enterprise-only, and a Community Edition server fails to start with "
          + "any value of it",
      "remove it"),
  ENTERPRISE_SECTION(
      "config-enterprise-section",
      "'{}' is Enterprise-only, and a Community Edition server fails to start with it",
      "remove it"),
  REQUIRES_NEWER_SERVER(
      "config-not-yet-known",
      "'{}' is not supported by Aerospike {}",
      "upgrade to version {} or later, or remove it"),
  DEPRECATED(
      Severity.WARNING,
      "config-deprecated",
      "**",
      "'{}' is deprecated",
      "see the Aerospike configuration reference for its replacement"),
  REPEATED_VALUE(
      "config-repeated-value",
      "has {} values, but the server uses only the last value of '{}'",
      "use a single value"),
  TOO_MANY_VALUES(
      "config-too-many-values", "has {} values, more than the limit of {}", "use at most {}"),
  NOT_A_SCALAR(
      "config-no-single-value", "'{}' must be a single value, not a map or nested list", "{}"),
  BARE_OFF(
      "config-bare-off",
      "{} has unknown value 'false', because YAML reads an unquoted off as false",
      "use \"off\" in quotes"),
  VALUE_BREAKS_LINE(
      "config-value-breaks-line",
      "value '{}' contains a character that aerospike.conf does not allow",
      "remove line breaks, control characters, '#', '{' and '}'"),
  NAME_BREAKS_LINE(
      "config-name-breaks-line",
      "name '{}' contains a character that aerospike.conf does not allow",
      "remove line breaks, control characters, '#', '{' and '}'"),
  INVALID_VALUE("config-value-invalid", "{} {}", "{}"),
  LINE_TOO_LONG(
      "config-line-too-long",
      "produces a line of {} characters in aerospike.conf, but the limit is {}",
      "use a shorter value"),
  OBSOLETE_NAME(
      "config-obsolete-name", "'{}' is obsolete, and the server fails to start with it", "{}"),
  UNKNOWN_NAME("config-unknown-name", "unknown config parameter name '{}' in {}", "{}"),
  LEFT_TO_SERVER(
      Severity.WARNING,
      "config-left-to-server",
      "**",
      "'{}' is not valid in Aerospike {} ({}), so the server may fail to start",
      "keep it only if your newer version supports it, otherwise: {}"),
  SECTION_TYPE("config-section-type", "**.type", "{}", "use {}"),
  NOT_A_LIST("config-no-list", "must be a list of {}", "use one list item with a name for each {}"),
  SECTION_NAME(
      "config-section-name",
      "**.name",
      "{}",
      "use {} to {} characters without spaces, '#', '{' or '}'"),
  NOT_A_MAP("config-no-map", "'{}' must be a map", "nest its parameters under it"),
  LOGGING_NOT_A_LIST(
      "config-logging-no-list",
      "logging",
      "must be a list of log sinks",
      "use one list item with a name (console, syslog or a file path) for each sink"),
  SINK_NAME(
      "config-logging-sink-name",
      "logging[*].name",
      "{}",
      "use console, syslog or a file path of at most 1000 characters");

  @SuppressWarnings("ImmutableEnumChecker") // A record of strings and an enum.
  private final RuleDescriptor descriptor;

  /** Creates an error that can occur at any path. */
  ConfigSyntaxRules(String id, String message, String fix) {
    this(id, "**", message, fix);
  }

  ConfigSyntaxRules(String id, String path, String message, String fix) {
    this(Severity.ERROR, id, path, message, fix);
  }

  ConfigSyntaxRules(Severity severity, String id, String path, String message, String fix) {
    descriptor = new RuleDescriptor(id, severity, path, message, fix);
  }

  @Override
  public RuleDescriptor descriptor() {
    return descriptor;
  }
}
