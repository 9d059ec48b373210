package io.acko.domain.manifest;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.StartFailures;
import io.acko.domain.pod.AgentCommand;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.pod.start.OrderLines;
import io.acko.domain.pod.witness.MissedWrites;
import io.acko.domain.pod.witness.UnwatchedMark;
import java.time.Duration;
import java.util.Map;

/**
 * The first process of a server container that has an agent. It lets the agent prepare a start,
 * locks the data files, and runs the server with the agent beside it. It also forwards signals, and
 * writes the cause of a server failure to the termination message, which {@link PodProblem} parses.
 *
 * <p>The script makes no decision about data. If the agent cannot prepare a start, no server
 * starts. After that, an agent that ends or freezes is replaced, and the server keeps running.
 * Meanwhile its files have the {@link UnwatchedMark}, and the script passes each rejected write in
 * the log on to the server, as the mark of {@link MissedWrites}.
 */
public final class SupervisorScript {
  /**
   * The longest time by which the agent delays the server's SIGTERM. After a check that has not
   * ended by then, the pod keeps its records. The running agent makes the check, because a busy
   * machine needs longer than this to start a JVM. The time must fit into a short grace period, or
   * the server is killed before it has flushed its writes.
   */
  private static final Duration LAST_CHECK_TIMEOUT = Duration.ofSeconds(5);

  /** If the agent needs longer to record a shutdown, the next start takes it for a crash. */
  private static final Duration AFTER_SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);

  /** How long an agent may need for its first report. With a low CPU limit, a JVM starts slowly. */
  private static final Duration START_TIMEOUT = Duration.ofMinutes(1);

  private static final ShellScript SCRIPT =
      ShellScript.load(SupervisorScript.class, "supervisor.sh");

  private SupervisorScript() {}

  /**
   * Returns the text of the script. Its arguments are the server and its options.
   *
   * @param launcher the path of the script from {@link AgentLauncher}
   */
  public static String text(String launcher) {
    return SCRIPT.render(
        Map.ofEntries(
            Map.entry("AGENT", AgentLauncher.quoted(launcher)),
            Map.entry("COUNTS_FILE", PersistedKey.TIMEOUT_COUNTS.key()),
            Map.entry("PREPARE", AgentCommand.PREPARE.word()),
            Map.entry("WATCH", AgentCommand.WATCH.word()),
            Map.entry("CHECKED", UnwatchedMark.CHECKED),
            Map.entry("LAST_CHECK_SECONDS", LAST_CHECK_TIMEOUT.toSeconds()),
            Map.entry("AFTER_SHUTDOWN", AgentCommand.AFTER_SHUTDOWN.word()),
            Map.entry("AFTER_SHUTDOWN_SECONDS", AFTER_SHUTDOWN_TIMEOUT.toSeconds()),
            Map.entry("START_AGAIN_CODE", AgentCommand.START_AGAIN_CODE),
            Map.entry("START_ORDER", OrderLines.START),
            Map.entry("END_ORDER", OrderLines.END),
            Map.entry("LOCK_LINE", OrderLines.LOCK),
            Map.entry("MARK_LINE", OrderLines.MARK),
            Map.entry("MARK_BYTES", UnwatchedMark.BLOCK_BYTES),
            Map.entry("UNWATCHED", UnwatchedMark.SET),
            Map.entry("SILENCE_SECONDS", UnwatchedMark.SILENCE.toSeconds()),
            Map.entry("SILENCES_AT_START", START_TIMEOUT.dividedBy(UnwatchedMark.SILENCE)),
            Map.entry("SERVICE_PORT_VARIABLE", AgentRuntime.PORT_VARIABLE),
            Map.entry("UNANSWERED_FILE", PersistedKey.UNANSWERED.key()),
            Map.entry("WAITING_FILE", PersistedKey.AWAITING_COPIES.key()),
            Map.entry("MISSED_WRITES_FILE", PersistedKey.MISSED_WRITES.key()),
            Map.entry("MISSED_WRITES_COMMAND", MissedWrites.markCommand("$name")),
            Map.entry("INFO_FUNCTION", ShellScript.INFO_FUNCTION.stripTrailing()),
            Map.entry("STARTED_FILE", PersistedKey.STARTED.key()),
            Map.entry("TERMINATION_LOG", PodPaths.TERMINATION_LOG),
            Map.entry("NEVER_STARTED", PodProblem.NEVER_STARTED),
            Map.entry("LOCK_FUNCTION", ShellScript.LOCK_FUNCTION),
            Map.entry("FILE_IN_USE", StartFailures.FILE_IN_USE)));
  }
}
