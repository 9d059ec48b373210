package io.acko.domain.manifest;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedStorageUsage;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.surplus.MemberFinding;
import io.acko.domain.pod.surplus.SurplusProof;
import io.acko.domain.pod.witness.ClusterSighting;
import io.acko.domain.pod.witness.NamespaceReport;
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

  /** Exists while the pod waits for the proof, or for other servers. */
  static final String WAITING_FILE = PersistedKey.AWAITING_COPIES.key();

  /** Lists the Aerospike namespaces that start empty. */
  static final String EMPTIED_FILE = PersistedKey.EMPTIED_NAMESPACES.key();

  private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(5);

  private static final String LATE_DELETES_FUNCTIONS =
      ShellScript.load(SurplusScript.class, "late-deletes.sh")
          .render(
              Map.of(
                  "UNWATCHED_SUFFIX",
                  PersistedKey.UNWATCHED_DATA_FILE.key(),
                  "CHANGE_SECONDS",
                  ClusterSighting.CHANGE_WINDOW.toSeconds(),
                  "STALL_SECONDS",
                  SurplusProof.STALL_TIMEOUT.toSeconds(),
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
                  Map.entry("MAX_SILENCES", SurplusProof.MAX_SILENCES),
                  Map.entry("MAX_SHORTFALLS", SurplusProof.MAX_SHORTFALLS),
                  Map.entry("MARGIN_PERCENT", NamespaceReport.MARGIN_PERCENT),
                  Map.entry("QUERY_SECONDS", QUERY_TIMEOUT.toSeconds()),
                  Map.entry("LATER_SECONDS", MemberFinding.LATER_START.toSeconds()),
                  Map.entry("CLOCK_SECONDS", MemberFinding.CLOCK_TOLERANCE.toSeconds()),
                  Map.entry("STALL_SECONDS", SurplusProof.STALL_TIMEOUT.toSeconds())));

  private SurplusScript() {}
}
