package io.acko.domain.state.dynamicconfig;

import io.acko.domain.aerospike.diff.LogLevels;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.aerospike.info.GetConfigContext;
import io.acko.domain.aerospike.info.InfoFields;
import io.acko.domain.aerospike.info.SetConfigCommand;
import io.acko.domain.failure.Reading;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A setting that is changed with {@code set-config} and read back with {@code get-config}. All log
 * levels of a sink are one setting, whose value is the text of its {@link LogLevels}.
 *
 * @param context the get-config context
 * @param commandPrefix the set-config command up to the value
 * @param name the parameter name in the command
 * @param value the desired value, formatted as the server reports it
 */
public record DynamicSetting(
    GetConfigContext context, String commandPrefix, String name, String value) {
  /**
   * Groups: 1 is the command up to the value, 2 the context, 3 the namespace, 4 the parameter name,
   * and 5 the value.
   */
  private static final Pattern COMMAND =
      Pattern.compile("(set-config:context=(\\w+);(?:namespace=([^;]+);)?([^;=]+)=)([^;]+)");

  /** Groups: 1 is the command up to the log levels, 2 the ID of the log sink, and 3 the levels. */
  private static final Pattern LOG_COMMAND = Pattern.compile("(log-set:id=(\\d{1,4});)([\\w=,-]+)");

  private static final String ENGINE = "storage-engine.";
  private static final String GEO = "geo2dsphere-within";

  /**
   * Parses a command; empty if its setting cannot be read back. For example, the settings of an
   * Aerospike set cannot be read back.
   */
  public static Optional<DynamicSetting> of(SetConfigCommand command) {
    return command.command().isValid() ? parse(command.text()) : Optional.empty();
  }

  /** Parses the text of a command, as the status records it for a rollback. */
  static Optional<DynamicSetting> parse(String text) {
    Matcher log = LOG_COMMAND.matcher(text);
    if (log.matches()) {
      GetConfigContext sink = new GetConfigContext.LogSink(Integer.parseInt(log.group(2)));
      return Optional.of(new DynamicSetting(sink, log.group(1), "context", log.group(3)));
    }
    Matcher match = COMMAND.matcher(text);
    return match.matches()
        ? context(match.group(2), Optional.ofNullable(match.group(3)))
            .map(
                context ->
                    new DynamicSetting(context, match.group(1), match.group(4), match.group(5)))
        : Optional.empty();
  }

  /** Returns the settings that the commands change; empty if any of them cannot be read back. */
  public static Optional<List<DynamicSetting>> allOf(List<SetConfigCommand> commands) {
    Map<String, DynamicSetting> settings = new LinkedHashMap<>();
    for (SetConfigCommand command : commands) {
      Optional<DynamicSetting> setting = of(command);
      if (setting.isEmpty()) {
        return Optional.empty();
      }
      settings.merge(setting.get().commandPrefix, setting.get(), DynamicSetting::followedBy);
    }
    return Optional.of(List.copyOf(settings.values()));
  }

  /** Merges two commands for the same log sink. No other commands share a prefix. */
  private DynamicSetting followedBy(DynamicSetting next) {
    return new DynamicSetting(context, commandPrefix, name, value + "," + next.value);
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
   * Reads the current value of this setting from a get-config response. Some names in the response
   * have a prefix that set-config omits, such as {@code storage-engine.}.
   */
  public Reading<String> in(InfoFields fields) {
    if (context instanceof GetConfigContext.LogSink) {
      SortedMap<String, String> levels = new TreeMap<>();
      fields.all().forEach(field -> levels.put(field.key(), field.value()));
      return levels.isEmpty()
          ? new Reading.Unknown<>("the response has no log levels")
          : new Reading.Known<>(LogLevels.of(levels).text());
    }
    return List.of(name, ENGINE + name, name.replaceFirst("^" + GEO + "-", GEO + ".")).stream()
        .filter(key -> !fields.values(key).isEmpty())
        .findFirst()
        .map(fields::text)
        .orElseGet(() -> new Reading.Unknown<>(name + " is missing"));
  }

  /** Returns the commands that set the value, in order. */
  public List<AdminCommand> commands() {
    Stream<SetConfigCommand> changes =
        context instanceof GetConfigContext.LogSink(int id)
            ? Arrays.stream(value.split(",", -1)).map(one -> SetConfigCommand.logLevel(id, one))
            : Stream.of(SetConfigCommand.of(context, name, value));
    return changes.<AdminCommand>map(AdminCommand.SetConfig::new).toList();
  }

  /** Returns the path in the Go operator's format, such as {@code namespaces.test.default-ttl}. */
  public String path() {
    return switch (context) {
      case GetConfigContext.Service _ -> "service." + name;
      case GetConfigContext.Network _ -> "network." + name;
      case GetConfigContext.Namespace(String namespace) -> "namespaces." + namespace + "." + name;
      case GetConfigContext.LogSink(int id) -> "logging." + id + "." + name;
    };
  }

  /** Returns the name used in messages. */
  public String displayName() {
    return switch (context) {
      case GetConfigContext.Service _ -> name;
      case GetConfigContext.Network _ -> "network " + name;
      case GetConfigContext.Namespace(String namespace) -> "namespace " + namespace + " " + name;
      case GetConfigContext.LogSink(int id) -> "log sink " + id + " levels";
    };
  }
}
