package io.acko.domain.observation;

import io.acko.domain.json.ImmutableSortedMap;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The operator's statement that the cluster was stable with a pod, just before its planned restart.
 * The pod needs it if its last server has recorded no witness, as in a cluster from ACKO. The pod
 * checks it against the members, so an outdated one empties nothing.
 *
 * @param factors the replication factor in effect, by Aerospike namespace
 * @param others the other members
 */
public record RestartWitness(
    String pod, String clusterKey, SortedMap<String, Integer> factors, List<Member> others) {
  private static final Pattern FIRST_LINE = Pattern.compile("(\\S+) (\\S+) \\d((?: \\S+=\\d)+)");
  private static final Pattern FACTOR = Pattern.compile("(\\S+)=(\\d)");
  private static final Pattern MEMBER =
      Pattern.compile("(\\S+) (\\d{1,9}) (\\d{1,15}) (\\d{1,15})");

  /**
   * One server process.
   *
   * @param generation its {@code cluster_generation}
   * @param uptime how long it had run at {@code time}
   */
  public record Member(String host, int generation, Duration uptime, Instant time) {
    /**
     * How much later than in the witness a process may seem to have started. Uptimes are rounded.
     */
    private static final Duration LATER_START = Duration.ofSeconds(3);

    /**
     * How far the clock of the pod's new machine may be behind. The pod recognizes a server process
     * by its start time, and a slow clock could hide a restart.
     */
    private static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(10);

    /** Returns whether a server with this uptime, read between these two times, is this process. */
    public boolean isSameProcess(Duration uptimeNow, Instant askedAt, Instant answeredAt) {
      long started = time.getEpochSecond() - uptime.toSeconds();
      long earliestStart = askedAt.getEpochSecond() - uptimeNow.toSeconds();
      long latestStart = answeredAt.getEpochSecond() - uptimeNow.toSeconds();
      return uptimeNow.compareTo(uptime) >= 0
          && earliestStart - started <= LATER_START.toSeconds()
          && started - latestStart <= CLOCK_TOLERANCE.toSeconds();
    }

    private String text() {
      return host + " " + generation + " " + uptime.toSeconds() + " " + time.getEpochSecond();
    }
  }

  public RestartWitness {
    factors = ImmutableSortedMap.copyOf(factors);
    others = List.copyOf(others);
  }

  /** Returns the format that a pod reads. */
  public String text() {
    StringBuilder text = new StringBuilder(pod + " " + clusterKey + " " + (others.size() + 1));
    factors.forEach((name, factor) -> text.append(' ').append(name).append('=').append(factor));
    others.forEach(member -> text.append('\n').append(member.text()));
    return text.append('\n').toString();
  }

  /** Reads the result of {@link #text}. Any other text gives no witness. */
  public static Optional<RestartWitness> parse(String text) {
    Matcher first = FIRST_LINE.matcher(text.lines().findFirst().orElse(""));
    if (!first.matches()) {
      return Optional.empty();
    }
    SortedMap<String, Integer> factors = new TreeMap<>();
    FACTOR
        .matcher(first.group(3))
        .results()
        .forEach(pair -> factors.put(pair.group(1), Integer.valueOf(pair.group(2))));
    List<Member> others =
        text.lines()
            .skip(1)
            .map(MEMBER::matcher)
            .filter(Matcher::matches)
            .map(
                line ->
                    new Member(
                        line.group(1),
                        Integer.parseInt(line.group(2)),
                        Duration.ofSeconds(Long.parseLong(line.group(3))),
                        Instant.ofEpochSecond(Long.parseLong(line.group(4)))))
            .toList();
    return Optional.of(new RestartWitness(first.group(1), first.group(2), factors, others))
        .filter(witness -> witness.text().equals(text));
  }
}
