package io.acko.domain.pod.migration;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.pod.PodIdentity;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The file in which the agent saves what it is about to do, so that it can continue after it was
 * killed. Each start of the server removes the file. During a higher speed, it looks like this:
 *
 * <pre>
 * fast 4 163 3600 0 A1B2C3
 * service;migrate-threads 1 2
 * namespace;namespace=test;migrate-sleep 1 0
 * </pre>
 *
 * <p>The first line is the {@link MigrationState}. Each further line is a changed setting with its
 * own and a temporary value.
 */
public record MigrationStateFile(MigrationState state, ChangedSettings changes) {
  private static final Pattern STATE =
      Pattern.compile(
          "(idle|fast|expecting|away|restoring) "
              + (Numerals.DECIMAL + " ").repeat(4)
              + Numerals.HEX);
  private static final Pattern CHANGE =
      Pattern.compile(
          "(service|namespace;\\S+);([^;\\s]+) " + Numerals.DECIMAL + " " + Numerals.DECIMAL);

  public static String pathIn(PodIdentity pod) {
    return PersistedKey.MIGRATION_AGENT_STATE.key().replace("$POD_NAME", pod.name());
  }

  /**
   * Reads the file, and ignores malformed lines.
   *
   * @param atStart the state if the text has none
   */
  public static MigrationStateFile parse(String text, MigrationState atStart) {
    MigrationState state = atStart;
    ChangedSettings changes = ChangedSettings.NONE;
    for (String line : text.lines().toList()) {
      Matcher stateLine = STATE.matcher(line);
      Matcher changeLine = CHANGE.matcher(line);
      if (stateLine.matches()) {
        state = stateIn(stateLine);
      } else if (changeLine.matches()) {
        changes = changes.with(changeIn(changeLine));
      }
    }
    return new MigrationStateFile(state, changes);
  }

  private static MigrationState stateIn(Matcher line) {
    return new MigrationState(
        MigrationPhase.valueOf(line.group(1).toUpperCase(Locale.ROOT)),
        Long.parseLong(line.group(2)),
        Long.parseLong(line.group(3)),
        Duration.ofSeconds(Long.parseLong(line.group(4))),
        Long.parseLong(line.group(5)),
        line.group(6),
        Optional.empty());
  }

  private static ChangedSettings.Change changeIn(Matcher line) {
    return new ChangedSettings.Change(
        new MigrationSetting(line.group(1), line.group(2)),
        Long.parseLong(line.group(3)),
        Long.parseLong(line.group(4)));
  }

  public String text() {
    StringBuilder text =
        new StringBuilder(
            line(
                state.phase().name().toLowerCase(Locale.ROOT),
                state.ownLimit(),
                state.keptLimit(),
                state.since().toSeconds(),
                state.fullSize(),
                state.fastKey()));
    for (ChangedSettings.Change change : changes.all()) {
      MigrationSetting setting = change.setting();
      text.append(line(setting.context() + ";" + setting.name(), change.own(), change.temporary()));
    }
    return text.toString();
  }

  private static String line(Object... words) {
    return Stream.of(words).map(String::valueOf).collect(Collectors.joining(" ", "", "\n"));
  }
}
