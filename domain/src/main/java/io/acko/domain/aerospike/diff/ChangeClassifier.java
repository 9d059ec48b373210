package io.acko.domain.aerospike.diff;

import io.acko.domain.aerospike.parameter.ConfigParameter;
import io.acko.domain.aerospike.parameter.ParameterFlag;
import io.acko.domain.aerospike.parameter.ParameterTable;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/** Judges the change of one parameter by its row of the table. */
final class ChangeClassifier {
  private final ParameterTable table;
  private final FlattenedConfig before;
  private final FlattenedConfig after;

  ChangeClassifier(ParameterTable table, FlattenedConfig before, FlattenedConfig after) {
    this.table = table;
    this.before = before;
    this.after = after;
  }

  /** The change of a line that differs; none if the servers behave the same. */
  Optional<ParameterChange> of(ParameterKey line) {
    Optional<ConfigParameter> known = table.parameter(line.spot().context(), line.name());
    if (known.isEmpty()) {
      return Optional.of(change(line, ChangeImpact.RESTART, "it is no parameter of the table"));
    }
    ConfigParameter parameter = known.get();
    Optional<String> then = effective(after, line, parameter);
    if (then.equals(effective(before, line, parameter))) {
      return Optional.empty();
    }
    return switch (ChangeImpact.of(parameter, isBacked(line.spot()))) {
      case NONE -> Optional.empty();
      case FORBIDDEN ->
          Optional.of(
              change(
                  line, ChangeImpact.FORBIDDEN, "nodes with different values form two clusters"));
      case NEW_VOLUME_OR_WIPE ->
          Optional.of(
              change(line, ChangeImpact.NEW_VOLUME_OR_WIPE, "data stays behind where it was"));
      case LIVE, RESTART ->
          Optional.of(
              shrinksFile(line)
                  ? change(line, ChangeImpact.NEW_VOLUME_OR_WIPE, "a smaller file loses its end")
                  : liveOrRestart(line, parameter, then));
    };
  }

  private ParameterChange liveOrRestart(
      ParameterKey line, ConfigParameter parameter, Optional<String> then) {
    if (!parameter.isLive(isBacked(line.spot()))) {
      return change(line, ChangeImpact.RESTART, "servers read it at start only");
    }
    Optional<String> hindrance = DynamicChangeLimits.of(line.name(), then, before, after);
    if (hindrance.isPresent()) {
      return change(line, ChangeImpact.RESTART, hindrance.get());
    }
    Optional<SetConfigCommand> command = then.flatMap(value -> SetConfigFormatter.of(line, value));
    if (command.isEmpty()) {
      return change(
          line,
          ChangeImpact.RESTART,
          then.isEmpty()
              ? "the server computes its default at start"
              : "its words do not fit a command");
    }
    return new ParameterChange(
        line.words(),
        before.value(line),
        after.value(line),
        ChangeImpact.LIVE,
        parameter.is(ParameterFlag.TOGETHER)
            ? "running servers take it, and unequal values freeze the cluster"
            : "running servers take it",
        List.of(command.get()),
        parameter.is(ParameterFlag.TOGETHER));
  }

  /** The value that counts: that of the file, else the default of the table. */
  private static Optional<String> effective(
      FlattenedConfig lines, ParameterKey line, ConfigParameter parameter) {
    return lines
        .value(line)
        .or(
            () ->
                parameter
                    .fallback()
                    .literal()
                    .map(text -> String.join(" ", parameter.form().canonical(List.of(text)))));
  }

  private boolean isBacked(SectionPath spot) {
    return List.of("file", "device").stream()
        .map(name -> new ParameterKey(spot, name))
        .anyMatch(line -> before.has(line) && after.has(line));
  }

  private boolean shrinksFile(ParameterKey line) {
    return line.name().equals("filesize")
        && number(before, line)
            .flatMap(old -> number(after, line).map(now -> now.compareTo(old) < 0))
            .orElse(false);
  }

  private static Optional<BigInteger> number(FlattenedConfig lines, ParameterKey line) {
    return lines.value(line).filter(text -> text.matches("\\d+")).map(BigInteger::new);
  }

  ParameterChange change(ParameterKey line, ChangeImpact kind, String why) {
    return new ParameterChange(
        line.words(), before.value(line), after.value(line), kind, why, List.of(), false);
  }
}
