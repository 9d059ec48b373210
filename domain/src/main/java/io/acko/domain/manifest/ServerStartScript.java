package io.acko.domain.manifest;

import io.acko.domain.observation.ObservedRefill;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.StartupFiles;
import java.util.List;
import java.util.Map;

/**
 * The command of the server container. It raises the limit of open files, runs the server and the
 * {@link MigrationAgent}, and writes the cause of a server failure to the termination message.
 * {@link PodProblem} parses that message.
 */
final class ServerStartScript {

  // The kubelet rewrites "$$" and "$(NAME)" in a command, so the script must contain neither.
  private static final String TEXT =
      ShellScript.load(ServerStartScript.class, "start-server.sh")
          .render(
              Map.of(
                  "AGENT_VARIABLE",
                  MigrationAgent.VARIABLE,
                  "AGENT_STATE_FILE",
                  MigrationAgent.STATE_FILE,
                  "JOINED_FILE",
                  ServerProbes.JOINED_FILE,
                  "MINIMUM_KEY",
                  StartupFiles.MIN_CLUSTER_SIZE,
                  "MEMBERS_KEY",
                  StartupFiles.MEMBERS,
                  "REQUIRED_KEY",
                  StartupFiles.REQUIRED_MEMBERS,
                  "HAVE_DATA_KEY",
                  StartupFiles.MEMBERS_HAVE_DATA,
                  "EMPTIED",
                  ObservedRefill.EMPTIED,
                  "DATA_MISSING",
                  PodProblem.DATA_MISSING,
                  "NEVER_STARTED",
                  PodProblem.NEVER_STARTED));

  /** The command, with the server and its options as the arguments of the script. */
  static final List<String> COMMAND =
      List.of("bash", "-c", TEXT, "aerospike-start", "/usr/bin/asd", "--foreground");

  private ServerStartScript() {}
}
