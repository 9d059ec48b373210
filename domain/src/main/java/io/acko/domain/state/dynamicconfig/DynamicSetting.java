package io.acko.domain.state.dynamicconfig;

import io.acko.domain.aerospike.diff.ExpectedConfig;
import io.acko.domain.aerospike.diff.LogLevels;
import io.acko.domain.aerospike.diff.SetConfigOrder;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.aerospike.info.GetConfigContext;
import io.acko.domain.aerospike.info.InfoFields;
import io.acko.domain.aerospike.info.RunningConfig;
import io.acko.domain.aerospike.info.SetConfigCommand;
import io.acko.domain.aerospike.parameter.ParameterTable;
import io.acko.domain.aerospike.parameter.ServerVersion;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AppliedSettings;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ClusterSpec;
import java.util.ArrayList;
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

  /** Returns the settings that a configuration sets, except log levels and those of sets. */
  public static List<DynamicSetting> specifiedIn(ExpectedConfig config) {
    List<DynamicSetting> settings = new ArrayList<>();
    config
        .specified()
        .forEach(
            (section, values) -> {
              // The section of a namespace is namespace/NAME, and that of a set has a third part.
              String[] path = section.split("/", -1);
              String prefix =
                  "set-config:context="
                      + path[0]
                      + (path.length > 1 ? ";namespace=" + path[1] : "");
              if (path.length <= 2) {
                values.forEach(
                    (key, value) -> {
                      String name = key.replace(ENGINE, "").replace(GEO + ".", GEO + "-");
                      parse(prefix + ";" + name + "=" + value).ifPresent(settings::add);
                    });
              }
            });
    return settings;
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
    if (isLogLevel()) {
      SortedMap<String, String> levels = new TreeMap<>();
      fields.all().forEach(field -> levels.put(field.key(), field.value()));
      return levels.isEmpty()
          ? new Reading.Unknown<>("the response has no log levels")
          : new Reading.Known<>(LogLevels.of(levels).text());
    }
    return reportedNames().stream()
        .filter(key -> !fields.values(key).isEmpty())
        .findFirst()
        .map(fields::text)
        .orElseGet(() -> new Reading.Unknown<>(name + " is missing"));
  }

  /** Reads the current value of this setting from what a server has reported. */
  public Reading<String> in(RunningConfig running) {
    return Optional.ofNullable(running.sections().get(reportedSection()))
        .map(this::in)
        .orElseGet(() -> new Reading.Unknown<>(displayName() + " was not read"));
  }

  /**
   * Returns this setting with the value that a configuration gives it; empty if that is unknown.
   */
  public Optional<DynamicSetting> withValueOf(ExpectedConfig config) {
    return reportedNames().stream()
        .flatMap(key -> config.value(reportedSection(), key).stream())
        .findFirst()
        .map(other -> new DynamicSetting(context, commandPrefix, name, other));
  }

  /** Returns when this setting must be sent to a server, relative to the other settings. */
  public SetConfigOrder orderFrom(RunningConfig running) {
    return SetConfigOrder.of(nameInFile(), in(running).known(), Optional.of(value));
  }

  /** Returns whether this setting holds the log levels of a sink. */
  public boolean isLogLevel() {
    return context instanceof GetConfigContext.LogSink;
  }

  private String reportedSection() {
    return switch (context) {
      case GetConfigContext.Service _ -> RunningConfig.SERVICE;
      case GetConfigContext.Network _ -> RunningConfig.NETWORK;
      case GetConfigContext.Namespace(String namespace) -> RunningConfig.namespace(namespace);
      case GetConfigContext.LogSink(int id) -> "logging/" + id;
    };
  }

  /** Returns the settings that the operator has recorded on the pod. */
  public static List<DynamicSetting> appliedTo(ObservedPod pod) {
    return pod.containers().appliedSettings().stream()
        .flatMap(applied -> applied.settings().stream())
        .flatMap(setting -> of(setting).stream())
        .toList();
  }

  /** Returns the pod's applied settings together with these newer ones. */
  public static AppliedSettings record(
      ClusterSpec spec, ObservedPod pod, List<DynamicSetting> newer) {
    ParameterTable table = ParameterTable.of(ServerVersion.ofImage(spec.image()));
    String runId = pod.containers().containerRunId().orElse(AppliedSettings.NO_RUN);
    return pod.containers()
        .appliedSettings()
        // The run ID stays if there are earlier values, because this run may still lack those.
        .map(old -> old.settings().isEmpty() ? old.seenIn(runId) : old)
        .orElseGet(() -> new AppliedSettings(pod.runningHash(), runId, List.of()))
        .with(newer.stream().map(setting -> setting.inFile(table)).toList());
  }

  /** Returns the line of {@code aerospike.conf} that has the same effect as this setting. */
  private AppliedSettings.Setting inFile(ParameterTable table) {
    String subsection =
        switch (context) {
          case GetConfigContext.Service _, GetConfigContext.LogSink _ -> "";
          case GetConfigContext.Network _ -> "/" + name.split("\\.", 2)[0];
          case GetConfigContext.Namespace _ when name.startsWith(GEO) -> "/" + GEO;
          case GetConfigContext.Namespace _ ->
              table.parameter("namespace", name).isPresent() ? "" : "/storage-engine";
        };
    return new AppliedSettings.Setting(reportedSection() + subsection, nameInFile(), value);
  }

  private String nameInFile() {
    return name.substring(name.indexOf('.') + 1).replace(GEO + "-", "");
  }

  /** The reverse of {@link #inFile}; empty for a section that has no dynamic settings. */
  private static Optional<DynamicSetting> of(AppliedSettings.Setting line) {
    String[] path = line.section().split("/", 2);
    String rest = path.length > 1 ? path[1] : "";
    String assignment = line.name() + "=" + line.value();
    return switch (path[0]) {
      case "service" -> parse("set-config:context=service;" + assignment);
      case "network" -> parse("set-config:context=network;" + rest + "." + assignment);
      case "namespace" ->
          parse(
              "set-config:context=namespace;namespace=%s;%s%s"
                  .formatted(
                      rest.replaceFirst("/(storage-engine|" + GEO + ")$", ""),
                      rest.endsWith("/" + GEO) ? GEO + "-" : "",
                      assignment));
      case "logging" -> parse("log-set:id=" + rest + ";" + line.value());
      default -> Optional.empty();
    };
  }

  /** Returns the names that a get-config response may have for this parameter. */
  public List<String> reportedNames() {
    return List.of(name, ENGINE + name, name.replaceFirst("^" + GEO + "-", GEO + "."));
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
