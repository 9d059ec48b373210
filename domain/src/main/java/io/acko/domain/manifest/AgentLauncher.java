package io.acko.domain.manifest;

import io.acko.domain.pod.AgentCommand;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the script that runs a pod's agent. The agent shares the server's memory limit, so its JVM
 * has a small, fixed size, and takes no option from the environment.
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

  /** Returns a script that runs the {@link AgentCommand} in its arguments. */
  public String script() {
    return words().stream()
        .map(AgentLauncher::quoted)
        .collect(Collectors.joining(" ", "#!/bin/sh\nexec ", " \"$@\"\n"));
  }

  static String quoted(String word) {
    return word.matches("[-+=:./\\w]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }

  /** Returns the words before the {@link AgentCommand}. */
  private List<String> words() {
    List<String> program = concat(List.of(java), OPTIONS, List.of("-cp", classPath, mainClass));
    return Stream.concat(ENVIRONMENT.stream(), program.stream()).toList();
  }

  private static List<String> concat(List<String> first, List<String> second, List<String> third) {
    return Stream.of(first, second, third).flatMap(List::stream).toList();
  }
}
