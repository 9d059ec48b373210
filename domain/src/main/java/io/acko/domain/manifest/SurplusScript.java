package io.acko.domain.manifest;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedStorageUsage;
import io.acko.domain.observation.StartupFiles;
import java.time.Duration;
import java.util.Map;

/**
 * The script that decides, at each start of a server, whether the pod's stored records are surplus.
 * A pod with surplus records starts empty, so the deleted records in its files do not return. The
 * header of {@code surplus.sh} describes the proof, which needs no running operator.
 */
public final class SurplusScript {
  /** The variable that holds the script. Its {@code $0} names the task. */
  public static final String VARIABLE = "ACKO_SURPLUS";

  /** A pod stops waiting for the proof if the other servers make no progress for this long. */
  public static final Duration STALL_TIMEOUT = Duration.ofMinutes(1);

  /**
   * A pod stops waiting if another server comes this close, in percentage points, to a limit at
   * which it stops writes or evicts records.
   */
  public static final int MARGIN_PERCENT = 1;

  /** A pod stops waiting once this many questions in a row have got no response. */
  public static final int MAX_SILENCES = 3;

  /**
   * A pod stops waiting after about this many questions, one second apart, to which each other
   * server has answered that it is stable but lacks replicas. No migration would change that.
   */
  private static final int MAX_SHORTFALLS = 3;

  /** Exists while the pod waits for the proof, or for other servers. */
  static final String WAITING_FILE = PersistedKey.AWAITING_COPIES.key();

  /** Lists the Aerospike namespaces that start empty. */
  static final String EMPTIED_FILE = PersistedKey.EMPTIED_NAMESPACES.key();

  private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(5);

  /**
   * How far the clock of the pod's new machine may be behind. The script recognizes a server
   * process by its start time, and a slow clock could hide a restart.
   */
  public static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(10);

  /** How much later than in the witness a process may seem to have started. Uptimes are rounded. */
  public static final Duration LATER_START = Duration.ofSeconds(3);

  /**
   * A delete that times out this close to a change of the cluster is attributed to that change.
   * With the usual heartbeat settings, the servers notice a departure within 2 to 6 s.
   */
  private static final Duration CLUSTER_CHANGE = Duration.ofSeconds(10);

  private static final String LATE_DELETES_FUNCTIONS =
      ShellScript.load(SurplusScript.class, "late-deletes.sh")
          .render(
              Map.of(
                  "CHANGE_SECONDS",
                  CLUSTER_CHANGE.toSeconds(),
                  "STALL_SECONDS",
                  STALL_TIMEOUT.toSeconds(),
                  "SCRIPT_VARIABLE",
                  VARIABLE,
                  "COUNTS_FILE",
                  PersistedKey.TIMEOUT_COUNTS.key(),
                  "WAITING_FILE",
                  WAITING_FILE))
          .stripTrailing();

  private static final String WITNESS_FUNCTIONS =
      ShellScript.load(SurplusScript.class, "witness.sh")
          .render(Map.of("WITNESS_SUFFIX", PersistedKey.WITNESS.key()))
          .stripTrailing();

  private static final String MISSED_WRITES_FUNCTIONS =
      ShellScript.load(SurplusScript.class, "missed-writes.sh")
          .render(
              Map.of(
                  "MISSED_WRITES_FILE",
                  PersistedKey.MISSED_WRITES.key(),
                  "MISSED_WRITES_SET",
                  ObservedNamespace.MISSED_WRITES_SET,
                  "MAX_SETS",
                  ObservedNamespace.MAX_SETS,
                  "RESERVED_BLOCKS",
                  ObservedStorageUsage.RESERVED_BLOCKS_ON_DISK))
          .stripTrailing();

  // The kubelet rewrites "$$" and "$(NAME)" in a variable, so the script must contain neither.
  static final String TEXT =
      ShellScript.load(SurplusScript.class, "surplus.sh")
          .render(
              Map.ofEntries(
                  Map.entry("INFO_FUNCTION", ShellScript.INFO_FUNCTION.stripTrailing()),
                  Map.entry("LOCK_FUNCTION", ShellScript.LOCK_FUNCTION),
                  Map.entry("ERASE_FUNCTIONS", ShellScript.ERASE_FUNCTIONS),
                  Map.entry("ORIGIN_FUNCTIONS", ShellScript.ORIGIN_FUNCTIONS),
                  Map.entry("WITNESS_FUNCTIONS", WITNESS_FUNCTIONS),
                  Map.entry("RESTART_WITNESS_KEY", StartupFiles.RESTART_WITNESS),
                  Map.entry("SCRIPT_VARIABLE", VARIABLE),
                  Map.entry("SERVICE_PORT_VARIABLE", MigrationAgent.PORT_VARIABLE),
                  Map.entry("ADMIN_PORT_VARIABLE", AdminPort.VARIABLE),
                  Map.entry("ALLOWED_KEY", StartupFiles.SURPLUS_NAMESPACES),
                  Map.entry("EMPTIED_SUFFIX", PersistedKey.EMPTIED_DATA_FILE.key()),
                  Map.entry("WAITING_FILE", WAITING_FILE),
                  Map.entry("EMPTIED_FILE", EMPTIED_FILE),
                  Map.entry("MISSED_WRITES_FUNCTIONS", MISSED_WRITES_FUNCTIONS),
                  Map.entry("LATE_DELETES_FUNCTIONS", LATE_DELETES_FUNCTIONS),
                  Map.entry("LAST_MINIMUM_FILE", PersistedKey.LAST_MINIMUM.key()),
                  Map.entry("UNWATCHED_KEY", StartupFiles.UNWATCHED_PODS),
                  Map.entry("MAX_SILENCES", MAX_SILENCES),
                  Map.entry("MAX_SHORTFALLS", MAX_SHORTFALLS),
                  Map.entry("MARGIN_PERCENT", MARGIN_PERCENT),
                  Map.entry("QUERY_SECONDS", QUERY_TIMEOUT.toSeconds()),
                  Map.entry("LATER_SECONDS", LATER_START.toSeconds()),
                  Map.entry("CLOCK_SECONDS", CLOCK_TOLERANCE.toSeconds()),
                  Map.entry("STALL_SECONDS", STALL_TIMEOUT.toSeconds())));

  private SurplusScript() {}
}
