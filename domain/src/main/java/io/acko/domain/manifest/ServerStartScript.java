package io.acko.domain.manifest;

import io.acko.domain.aerospike.config.ConflictResolution;
import io.acko.domain.aerospike.info.CommitLevel;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.observation.AppliedSettings;
import io.acko.domain.observation.ObservedRefill;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.StartFailures;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.observation.WaitingServers;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.state.topology.SurplusRecords;
import java.util.List;
import java.util.Map;

/**
 * The command of the server container. It raises the limit of open files, waits for the members if
 * the pod lacks current records or a minimum cluster size, runs the {@link SurplusScript}, and
 * updates the configuration file. It then locks the data files, runs the server and the {@link
 * MigrationAgent}, and writes the cause of a server failure to the termination message. {@link
 * PodProblem} parses that message.
 *
 * <p>The script also starts one of the {@link WaitingServers} again if its settings are outdated.
 */
final class ServerStartScript {
  /** The name of the file with the pod's {@link AppliedSettings}. */
  static final String SETTINGS_FILE = PodPaths.APPLIED_SETTINGS_NAME;

  private static final String AWAIT_RESPONSE_FUNCTIONS =
      ShellScript.load(ServerStartScript.class, "await-response.sh")
          .render(
              Map.of(
                  "SERVICE_PORT_VARIABLE", MigrationAgent.PORT_VARIABLE,
                  "WAITING_FILE", SurplusScript.WAITING_FILE,
                  "RESPONSE_SECONDS", WaitingServers.RESPONSE_TIMEOUT.toSeconds(),
                  "OUTDATED_ROUNDS", WaitingServers.OUTDATED_ROUNDS))
          .stripTrailing();

  // The kubelet rewrites "$$" and "$(NAME)" in a command, so the script must contain neither.
  private static final String TEXT =
      ShellScript.load(ServerStartScript.class, "start-server.sh")
          .render(
              Map.ofEntries(
                  Map.entry("AGENT_VARIABLE", MigrationAgent.VARIABLE),
                  Map.entry("AGENT_STATE_FILE", MigrationAgent.STATE_FILE),
                  Map.entry("UNFILLED_FILE", MigrationAgent.UNFILLED_FILE),
                  Map.entry("UNFILLED_SUFFIX", PersistedKey.UNFILLED_DATA_FILE.key()),
                  Map.entry("SURPLUS_VARIABLE", SurplusScript.VARIABLE),
                  Map.entry("WAITING_FILE", SurplusScript.WAITING_FILE),
                  Map.entry("EMPTIED_FILE", SurplusScript.EMPTIED_FILE),
                  Map.entry("EMPTIED_SUFFIX", PersistedKey.EMPTIED_DATA_FILE.key()),
                  Map.entry("EMPTIED_SETTING", SurplusRecords.MARKER),
                  Map.entry(
                      "CONFIG_MAP_SECONDS", String.valueOf(StartupFiles.LONGEST_DELAY.toSeconds())),
                  Map.entry("MISSED_WRITES_FILE", PersistedKey.MISSED_WRITES.key()),
                  Map.entry("COMMIT_ALL_KEY", StartupFiles.COMMIT_ALL_NAMESPACES),
                  Map.entry("COMMIT_LEVEL", CommitLevel.SETTING),
                  Map.entry("COMMIT_ALL", CommitLevel.ALL),
                  Map.entry("BY_TIME_KEY", StartupFiles.BY_TIME_NAMESPACES),
                  Map.entry("CONFLICT_POLICY", ConflictResolution.SETTING),
                  Map.entry("BY_TIME", ConflictResolution.BY_TIME),
                  Map.entry("JOINED_FILE", ServerProbes.JOINED_FILE),
                  Map.entry("UNANSWERED_FILE", ServerProbes.UNANSWERED_FILE),
                  Map.entry("AWAIT_RESPONSE_FUNCTIONS", AWAIT_RESPONSE_FUNCTIONS),
                  Map.entry("MINIMUM_KEY", StartupFiles.MIN_CLUSTER_SIZE),
                  Map.entry("LAST_MINIMUM_FILE", PersistedKey.LAST_MINIMUM.key()),
                  Map.entry("MEMBERS_KEY", StartupFiles.MEMBERS),
                  Map.entry("REQUIRED_KEY", StartupFiles.REQUIRED_MEMBERS),
                  Map.entry("HAVE_DATA_KEY", StartupFiles.MEMBERS_HAVE_DATA),
                  Map.entry("APPLIED_SETTINGS_FILE", PodPaths.APPLIED_SETTINGS),
                  Map.entry("FILE_WORD", AppliedSettings.FILE),
                  Map.entry("EMPTIED", ObservedRefill.EMPTIED),
                  Map.entry("DATA_MISSING", PodProblem.DATA_MISSING),
                  Map.entry("NEVER_STARTED", PodProblem.NEVER_STARTED),
                  Map.entry("LOCK_FUNCTION", ShellScript.LOCK_FUNCTION),
                  Map.entry("FILE_IN_USE", StartFailures.FILE_IN_USE)));

  /** The command, with the server and its options as the arguments of the script. */
  static final List<String> COMMAND =
      List.of("bash", "-c", TEXT, "aerospike-start", "/usr/bin/asd", "--foreground");

  private ServerStartScript() {}
}
