package io.acko.domain.aerospike.validation;

import static io.acko.domain.failure.RuleDescriptor.error;
import static io.acko.domain.failure.RuleDescriptor.warning;

import io.acko.domain.failure.RuleDescriptor;
import java.util.List;

/** Messages about a single name or value that the Aerospike server would reject. */
final class ConfigSyntaxRules {
  static final RuleDescriptor ENTERPRISE_PARAMETER =
      error(
          "config-enterprise-parameter",
          "**",
          "'{}' is Enterprise-only, and a Community Edition server fails to start with "
              + "any value of it",
          "remove it");

  static final RuleDescriptor ENTERPRISE_SECTION =
      error(
          "config-enterprise-section",
          "**",
          "'{}' is Enterprise-only, and a Community Edition server fails to start with it",
          "remove it");

  static final RuleDescriptor REQUIRES_NEWER_SERVER =
      error(
          "config-not-yet-known",
          "**",
          "'{}' is not supported by Aerospike {}",
          "remove it, or use version {} or later");

  static final RuleDescriptor DEPRECATED =
      warning(
          "config-deprecated",
          "**",
          "'{}' is deprecated",
          "see the Aerospike configuration reference for its replacement");

  static final RuleDescriptor REPEATED_VALUE =
      error(
          "config-repeated-value",
          "**",
          "has {} values, but the server uses only the last value of '{}'",
          "use a single value");

  static final RuleDescriptor TOO_MANY_VALUES =
      error(
          "config-too-many-values",
          "**",
          "has {} values, more than the limit of {}",
          "use at most {}");

  static final RuleDescriptor NOT_A_SCALAR =
      error(
          "config-no-single-value",
          "**",
          "'{}' must be a single value, not a map or nested list",
          "{}");

  static final RuleDescriptor BARE_OFF =
      error(
          "config-bare-off",
          "**",
          "{} has unknown value 'false', because YAML reads an unquoted off as false",
          "use \"off\" in quotes");

  static final RuleDescriptor VALUE_BREAKS_LINE =
      error(
          "config-value-breaks-line",
          "**",
          "value '{}' contains a character that aerospike.conf does not allow",
          "remove line breaks, control characters, '#', '{' and '}'");

  static final RuleDescriptor NAME_BREAKS_LINE =
      error(
          "config-name-breaks-line",
          "**",
          "name '{}' contains a character that aerospike.conf does not allow",
          "remove line breaks, control characters, '#', '{' and '}'");

  static final RuleDescriptor INVALID_VALUE = error("config-value-invalid", "**", "{} {}", "{}");

  static final RuleDescriptor LINE_TOO_LONG =
      error(
          "config-line-too-long",
          "**",
          "produces a line of {} characters in aerospike.conf, but the limit is {}",
          "use a shorter value");

  static final RuleDescriptor OBSOLETE_NAME =
      error(
          "config-obsolete-name",
          "**",
          "'{}' is obsolete, and the server fails to start with it",
          "remove it (Aerospike's advice: {})");

  static final RuleDescriptor UNKNOWN_NAME =
      error("config-unknown-name", "**", "unknown config parameter name '{}' in {}", "{}");

  static final RuleDescriptor LEFT_TO_SERVER =
      warning(
          "config-left-to-server",
          "**",
          "'{}' is passed to the newer server unchecked, but Aerospike {} rejects it: {}",
          "check it in the configuration reference of the newer server");

  static final RuleDescriptor SECTION_TYPE =
      error("config-section-type", "**.type", "{}", "use {}");

  static final RuleDescriptor NOT_A_LIST =
      error(
          "config-no-list",
          "**",
          "must be a list of {}",
          "use one list item with a name for each {}");

  static final RuleDescriptor SECTION_NAME =
      error(
          "config-section-name",
          "**.name",
          "{}",
          "use {} to {} characters without spaces, '#', '{' or '}'");

  static final RuleDescriptor NOT_A_MAP =
      error("config-no-map", "**", "'{}' must be a map", "nest its parameters under it");

  static final RuleDescriptor LOGGING_NOT_A_LIST =
      error(
          "config-logging-no-list",
          "logging",
          "must be a list of log sinks",
          "use one list item with a name (console, syslog or a file path) for each sink");

  static final RuleDescriptor SINK_NAME =
      error(
          "config-logging-sink-name",
          "logging[*].name",
          "{}",
          "use console, syslog or a file path of at most 1000 characters");

  static final List<RuleDescriptor> ALL =
      List.of(
          ENTERPRISE_PARAMETER,
          ENTERPRISE_SECTION,
          REQUIRES_NEWER_SERVER,
          DEPRECATED,
          REPEATED_VALUE,
          TOO_MANY_VALUES,
          NOT_A_SCALAR,
          BARE_OFF,
          VALUE_BREAKS_LINE,
          NAME_BREAKS_LINE,
          INVALID_VALUE,
          LINE_TOO_LONG,
          OBSOLETE_NAME,
          UNKNOWN_NAME,
          LEFT_TO_SERVER,
          SECTION_TYPE,
          NOT_A_LIST,
          SECTION_NAME,
          NOT_A_MAP,
          LOGGING_NOT_A_LIST,
          SINK_NAME);

  private ConfigSyntaxRules() {}
}
