package io.acko.domain.aerospike.diff;

import io.acko.domain.aerospike.conffile.ConfTokens;
import io.acko.domain.aerospike.info.CommitLevel;
import io.acko.domain.aerospike.info.GetConfigContext;
import io.acko.domain.aerospike.info.InfoText;
import io.acko.domain.aerospike.info.SetConfigCommand;
import io.acko.domain.aerospike.parameter.ConfigParameter;
import io.acko.domain.aerospike.parameter.ParameterFlag;
import io.acko.domain.aerospike.parameter.ParameterTable;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * Determines what the change of one parameter requires of a running cluster, for example a {@code
 * set-config} command or a restart. It looks the parameter up in the {@link ParameterTable}.
 */
record ChangeClassifier(ParameterTable table, FlattenedConfig before, FlattenedConfig after) {
  private static final String NAMESPACE = "namespace";
  private static final String SET = "namespace/set";
  private static final String GEO = "namespace/geo2dsphere-within";

  /** Classifies a changed parameter; empty if the change has no effect on the server. */
  Optional<ParameterChange> of(ParameterKey key) {
    Optional<ConfigParameter> known = table.parameter(key.section().context(), key.name());
    if (known.isEmpty()) {
      return Optional.of(change(key, ChangeImpact.RESTART, "the parameter is unknown"));
    }
    ConfigParameter parameter = known.get();
    Optional<String> newValue = effective(after, key, parameter);
    // A pod replaces the server's default of the commit level, unless the spec sets the level.
    boolean endsDefaultOfPod =
        key.name().equals(CommitLevel.SETTING) && !before.has(key) && after.has(key);
    if (newValue.equals(effective(before, key, parameter)) && !endsDefaultOfPod) {
      return Optional.empty();
    }
    ChangeImpact impact = ChangeImpact.of(parameter, isBacked(key.section()));
    return switch (impact) {
      case NONE -> Optional.empty();
      case FORBIDDEN ->
          Optional.of(
              change(key, impact, "Aerospike nodes with different values form separate clusters"));
      case NEW_VOLUME_OR_WIPE ->
          Optional.of(change(key, impact, "the data in the previous location is no longer read"));
      case DYNAMIC, RESTART ->
          Optional.of(
              shrinksFile(key)
                  ? change(
                      key,
                      ChangeImpact.NEW_VOLUME_OR_WIPE,
                      "shrinking a data file truncates its data")
                  : dynamicOrRestart(key, parameter, newValue));
    };
  }

  private ParameterChange dynamicOrRestart(
      ParameterKey key, ConfigParameter parameter, Optional<String> newValue) {
    if (!parameter.isDynamic(isBacked(key.section()))) {
      return change(key, ChangeImpact.RESTART, "the parameter is static");
    }
    // The table may reject a value that a newer server accepts. Trying it with set-config is
    // unsafe, because set-config accepts some values with which the server cannot start. The change
    // therefore counts as a restart, so that a separate pod (the preflight pod) can test it first.
    if (table.mayLackValuesOf(parameter)
        && after
            .value(key)
            .flatMap(value -> parameter.type().validate(List.of(value)))
            .isPresent()) {
      return change(key, ChangeImpact.RESTART, "the value is not known to be valid");
    }
    Optional<String> restriction = DynamicChangeLimits.of(key.name(), newValue, before, after);
    if (restriction.isPresent()) {
      return change(key, ChangeImpact.RESTART, restriction.get());
    }
    Optional<SetConfigCommand> command = newValue.flatMap(value -> command(key, value));
    if (command.isEmpty()) {
      return change(
          key,
          ChangeImpact.RESTART,
          newValue.isEmpty()
              ? "the server computes the default at startup"
              : "the value or a name cannot be used in a set-config command");
    }
    return new ParameterChange(
        key.description(),
        before.value(key),
        after.value(key),
        ChangeImpact.DYNAMIC,
        parameter.is(ParameterFlag.UNANIMOUS)
            ? "the parameter is dynamic, and must change on all Aerospike nodes together"
            : "the parameter is dynamic",
        List.of(command.get()),
        parameter.is(ParameterFlag.UNANIMOUS));
  }

  /** Returns the configured value, or else the default. */
  static Optional<String> effective(
      FlattenedConfig config, ParameterKey key, ConfigParameter parameter) {
    return config
        .value(key)
        .or(
            () ->
                parameter
                    .defaultValue()
                    .literal()
                    .map(text -> String.join(" ", parameter.type().canonical(List.of(text)))));
  }

  /** Returns whether a storage engine has files in both configurations, or devices in both. */
  private boolean isBacked(SectionPath sectionPath) {
    return List.of("file", "device").stream()
        .map(name -> new ParameterKey(sectionPath, name))
        .anyMatch(key -> before.has(key) && after.has(key));
  }

  private boolean shrinksFile(ParameterKey key) {
    return key.name().equals("filesize")
        && number(before, key)
            .flatMap(old -> number(after, key).map(now -> now.compareTo(old) < 0))
            .orElse(false);
  }

  private static Optional<BigInteger> number(FlattenedConfig config, ParameterKey key) {
    return config.value(key).filter(text -> text.matches("\\d+")).map(BigInteger::new);
  }

  ParameterChange change(ParameterKey key, ChangeImpact kind, String why) {
    return new ParameterChange(
        key.description(),
        before.value(key),
        after.value(key),
        kind,
        why,
        List.of(),
        /* requiresAllNodes= */ false);
  }

  /**
   * Builds the {@code set-config} command for a parameter (server 8.1.2); empty if the value or a
   * name contains a separator of the info protocol.
   */
  private static Optional<SetConfigCommand> command(ParameterKey key, String value) {
    // set-config takes one word, whereas a line of the file can have none or several.
    if (ConfTokens.of(value).size() != 1) {
      return Optional.empty();
    }
    return inSection(key.section(), key.name(), value).filter(change -> change.command().isValid());
  }

  private static Optional<SetConfigCommand> inSection(
      SectionPath section, String name, String value) {
    GetConfigContext network = new GetConfigContext.Network();
    GetConfigContext namespace = new GetConfigContext.Namespace(section.label(NAMESPACE));
    return switch (section.context()) {
      case "service" ->
          Optional.of(SetConfigCommand.of(new GetConfigContext.Service(), name, value));
      case "network/heartbeat" ->
          Optional.of(SetConfigCommand.of(network, "heartbeat." + name, value));
      case "network/fabric" -> Optional.of(SetConfigCommand.of(network, "fabric." + name, value));
      case NAMESPACE -> Optional.of(SetConfigCommand.of(namespace, name, value));
      case SET -> {
        InfoText set = SetConfigCommand.of(namespace, "set", section.label("set")).command();
        yield Optional.of(new SetConfigCommand(set.with(name, value)));
      }
      case GEO -> Optional.of(SetConfigCommand.of(namespace, "geo2dsphere-within-" + name, value));
      default ->
          section.context().startsWith("namespace/storage-engine-")
              ? Optional.of(SetConfigCommand.of(namespace, name, value))
              : Optional.empty();
    };
  }
}
