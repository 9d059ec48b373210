package io.acko.domain.state.dynamicconfig;

import io.acko.domain.aerospike.diff.SetConfigCommand;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.aerospike.info.GetConfigContext;
import io.acko.domain.aerospike.info.InfoFields;
import io.acko.domain.failure.Reading;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A setting that is changed with {@code set-config} and read back with {@code get-config}.
 *
 * @param context the get-config context
 * @param commandPrefix the set-config command up to the value
 * @param name the parameter name in the command
 * @param value the desired value, formatted as the server reports it
 */
public record DynamicSetting(
    GetConfigContext context, String commandPrefix, String name, String value) {
  private static final Pattern COMMAND =
      Pattern.compile("(set-config:context=(\\w+);(?:namespace=([^;=]+);)?([^;=]+)=)([^;=]+)");
  private static final String ENGINE = "storage-engine.";
  private static final String GEO = "geo2dsphere-within";

  /** Parses a command; empty if it cannot be read back, as for set and log settings. */
  public static Optional<DynamicSetting> of(SetConfigCommand command) {
    Matcher match = COMMAND.matcher(command.text());
    return match.matches()
        ? context(match.group(2), Optional.ofNullable(match.group(3)))
            .map(
                context ->
                    new DynamicSetting(context, match.group(1), match.group(4), match.group(5)))
        : Optional.empty();
  }

  private static Optional<GetConfigContext> context(String word, Optional<String> namespace) {
    return switch (word) {
      case "service" -> Optional.of(new GetConfigContext.Service());
      case "network" -> Optional.of(new GetConfigContext.Network());
      case "namespace" -> namespace.map(GetConfigContext.Namespace::new);
      default -> Optional.empty();
    };
  }

  /**
   * Reads the value from a get-config response, where names have a section prefix that set-config
   * omits.
   */
  public Reading<String> in(InfoFields fields) {
    return List.of(name, ENGINE + name, name.replaceFirst("^" + GEO + "-", GEO + ".")).stream()
        .filter(key -> !fields.values(key).isEmpty())
        .findFirst()
        .map(fields::text)
        .orElseGet(() -> new Reading.Unknown<>(name + " is missing"));
  }

  /** Returns the command that sets the given value. */
  public AdminCommand commandFor(String other) {
    return new AdminCommand.SetConfig(new SetConfigCommand(commandPrefix + other));
  }

  /** Returns the path in ACKO's format, such as {@code namespaces.test.default-ttl}. */
  public String path() {
    return switch (context) {
      case GetConfigContext.Service _ -> "service." + name;
      case GetConfigContext.Network _ -> "network." + name;
      case GetConfigContext.Namespace(String namespace) -> "namespaces." + namespace + "." + name;
    };
  }

  /** Returns the name used in messages. */
  public String displayName() {
    return switch (context) {
      case GetConfigContext.Service _ -> name;
      case GetConfigContext.Network _ -> "network " + name;
      case GetConfigContext.Namespace(String namespace) -> "namespace " + namespace + " " + name;
    };
  }
}
