package io.acko.domain.observation;

import io.acko.domain.spec.ObjectNames;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings of the spec that the operator has set on a pod's server without a restart.
 *
 * <p>A server keeps such a value only in memory, and a restarted container still has the
 * configuration file from the creation of its pod. The operator therefore records the values in an
 * annotation of the pod, once the server has accepted them. The agent writes them into the file
 * before each start, so that a crash undoes nothing, even while the operator is stopped.
 *
 * <p>The annotation names the file on its first line, and then has one line for each setting:
 *
 * <pre>{@code
 * file 5d41402abc4b2a76
 * service proto-fd-max 20000
 * namespace/test/storage-engine evict-used-pct 60
 * }</pre>
 *
 * @param file the hash of the configuration file that the values belong to. After a reboot of the
 *     Kubernetes node, the init container copies the current file, and the values of another file
 *     no longer apply
 * @param runId the last run of the server container that the operator has seen with these values
 * @param settings the values, in the order in which they were last changed
 */
public record AppliedSettings(String file, String runId, List<Setting> settings) {
  /** The first word of the annotation. */
  public static final String FILE = "file";

  /** The {@link #runId} of values that were recorded while the pod's server was not ready. */
  public static final String NO_RUN = "none";

  /**
   * A line of the annotation. The agent accepts the same characters, so that a value can neither
   * name a path nor open a section.
   */
  private static final Pattern LINE = Pattern.compile("([^ ]+) ([-a-z0-9]+) ([-\\w=,.]+)");

  /**
   * One line of {@code aerospike.conf}.
   *
   * @param section the path of its section, such as {@code network/heartbeat} or {@code
   *     namespace/test}. A log sink is named by its position, as in {@code logging/0}
   * @param value the value as the server reports it
   */
  public record Setting(String section, String name, String value) {
    private boolean isSameParameterAs(Setting other) {
      return section.equals(other.section) && name.equals(other.name);
    }
  }

  public AppliedSettings {
    settings = List.copyOf(settings);
  }

  /**
   * Reads the settings from a pod's annotations; empty if the pod has none for its present file.
   * Malformed lines are ignored.
   *
   * @param copied the hash of the file that the init container has copied; empty if it is unknown
   */
  public static Optional<AppliedSettings> of(
      Function<String, Optional<String>> annotation, String copied) {
    Optional<String> runId = annotation.apply(ObjectNames.DYNAMIC_CONFIG_RUN_ID);
    if (runId.isEmpty()) {
      return Optional.empty();
    }
    List<String> lines = annotation.apply(ObjectNames.APPLIED_SETTINGS).orElse("").lines().toList();
    String file =
        !lines.isEmpty() && lines.getFirst().startsWith(FILE + " ")
            ? lines.getFirst().substring(FILE.length() + 1)
            : copied;
    if (!copied.isEmpty() && !copied.equals(file)) {
      return Optional.empty();
    }
    return Optional.of(new AppliedSettings(file, runId.get(), settingsIn(lines)));
  }

  /** Returns the settings in the lines of the annotation. Malformed lines are ignored. */
  public static List<Setting> settingsIn(List<String> lines) {
    return lines.stream()
        .map(LINE::matcher)
        .filter(Matcher::matches)
        .map(line -> new Setting(line.group(1), line.group(2), line.group(3)))
        .toList();
  }

  /** Returns these settings together with newer ones, which replace the earlier values. */
  public AppliedSettings with(List<Setting> newer) {
    if (settings.containsAll(newer)) {
      return this;
    }
    Stream<Setting> kept =
        settings.stream().filter(old -> newer.stream().noneMatch(old::isSameParameterAs));
    return new AppliedSettings(file, runId, Stream.concat(kept, newer.stream()).toList());
  }

  /** Returns these settings with another {@link #runId}. */
  public AppliedSettings seenIn(String run) {
    return new AppliedSettings(file, run, settings);
  }

  /** Returns the value of the annotation {@link ObjectNames#APPLIED_SETTINGS}. */
  public String text() {
    return settings.stream()
        .map(one -> one.section() + " " + one.name() + " " + one.value() + "\n")
        .collect(Collectors.joining("", FILE + " " + file + "\n", ""));
  }
}
