package io.acko.domain.manifest;

import io.acko.domain.pod.AgentCommand;
import io.acko.domain.pod.migration.MigrationTimes;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Builds the command lines that run a pod's agent. The agent shares the server's memory limit, so
 * its JVM has a small, fixed size, and takes no option from the environment.
 *
 * @param java the path of the program {@code java} in the container
 */
public record AgentLauncher(String java, String classPath, String mainClass) {
  private static final List<String> ENVIRONMENT =
      List.of(
          "env",
          // A platform can inject these into every container, for example to load a profiler.
          "-u",
          "JAVA_TOOL_OPTIONS",
          "-u",
          "_JAVA_OPTIONS",
          "-u",
          "JDK_JAVA_OPTIONS",
          // Paths can have any letter, and the agent reads the English text of a socket's error.
          "LC_ALL=C.UTF-8",
          // Otherwise glibc keeps free memory for each thread.
          "MALLOC_ARENA_MAX=1");

  /** No option concerns the cache of DNS answers, because the agent switches it off itself. */
  private static final List<String> OPTIONS =
      List.of(
          "-Xms4m",
          "-Xmx24m",
          "-Xmn2m",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          // The size does not follow the container's limits or the machine.
          "-XX:-UseContainerSupport",
          "-XX:ActiveProcessorCount=1",
          "-XX:+ExitOnOutOfMemoryError",
          // These three features would write to /tmp, and the root can be read-only.
          "-XX:-UsePerfData",
          "-XX:+DisableAttachMechanism",
          "-XX:+ErrorFileToStderr",
          // The supervisor reads its order from the standard output.
          "-XX:+DisplayVMOutputToStderr",
          "-Xlog:disable",
          "-Xlog:all=warning:stderr",
          // The agent calls flock(2).
          "--enable-native-access=ALL-UNNAMED");

  /**
   * The hook needs this long only if its own server is slow and another one does not confirm a
   * hold. The limit keeps a frozen agent from using up the pod's grace period.
   */
  private static final Duration LEAVE_TIMEOUT = MigrationTimes.HOOK_TIMEOUT.plusSeconds(10);

  /** Returns the command of an init container. */
  public List<String> command(AgentCommand command, List<String> arguments) {
    return concat(words(), List.of(command.word()), arguments);
  }

  /** Returns the command of the {@code preStop} hook. */
  public List<String> hook() {
    List<String> limit = List.of("timeout", "-s", "KILL", "" + LEAVE_TIMEOUT.toSeconds());
    return concat(limit, words(), List.of(AgentCommand.LEAVE.word()));
  }

  /** Returns the words before the {@link AgentCommand}. */
  List<String> words() {
    List<String> program = concat(List.of(java), OPTIONS, List.of("-cp", classPath, mainClass));
    return Stream.concat(ENVIRONMENT.stream(), program.stream()).toList();
  }

  private static List<String> concat(List<String> first, List<String> second, List<String> third) {
    return Stream.of(first, second, third).flatMap(List::stream).toList();
  }
}
