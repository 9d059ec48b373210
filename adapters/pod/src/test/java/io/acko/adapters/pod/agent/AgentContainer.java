package io.acko.adapters.pod.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.pod.RealPod;
import io.acko.domain.manifest.AgentLauncher;
import io.acko.domain.manifest.AgentRuntime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/** The processes of one container, which run a {@link MovedAgent}. Each wait needs a timeout. */
final class AgentContainer implements AutoCloseable {
  /** Uses the runtime that a pod gets, which has only a part of the JDK's files. */
  static final AgentLauncher LAUNCHER =
      new AgentLauncher(
          installedJava(), System.getProperty("java.class.path"), MovedAgent.class.getName());

  private final Process first;
  private final Path log;

  AgentContainer(RealPod pod, List<String> command) throws IOException {
    log = Files.createTempFile(pod.path("/"), "container", ".log");
    ProcessBuilder process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    Map<String, String> variables = process.environment();
    variables.put(MovedAgent.ROOT, pod.path("/").toString());
    variables.put("POD_NAME", pod.ports().pod().name());
    variables.put(AgentRuntime.PORT_VARIABLE, String.valueOf(pod.ports().pod().servicePort()));
    // No JVM starts that reads one of these.
    for (String name : List.of("JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS", "JDK_JAVA_OPTIONS")) {
      variables.put(name, "-XX:+NoSuchOption");
    }
    first = process.start();
  }

  private static String installedJava() {
    Path directory = Path.of("target", "installed-agent").toAbsolutePath();
    assertThat(AgentInstaller.run(directory, System.err)).isZero();
    return directory.resolve("runtime/bin/java").toString();
  }

  /** Writes the script that runs a {@link MovedAgent}, and returns its path. */
  static String launcher(RealPod pod) throws IOException {
    Path script = Files.writeString(pod.path("/launcher"), LAUNCHER.script());
    return Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"))
        .toString();
  }

  static void await(Callable<Boolean> condition) throws Exception {
    while (!condition.call()) {
      Thread.sleep(10);
    }
  }

  String log() throws IOException {
    return Files.readString(log, UTF_8);
  }

  void awaitLog(String text) throws Exception {
    await(() -> !first.isAlive() || log().contains(text));
    assertThat(log()).contains(text);
  }

  List<ProcessHandle> descendants() {
    return first.descendants().toList();
  }

  boolean runs(String program) {
    return descendants().stream()
        .anyMatch(process -> process.info().command().orElse("").endsWith("/" + program));
  }

  List<ProcessHandle> jvms() {
    return descendants().stream()
        .filter(process -> process.info().command().orElse("").endsWith("/java"))
        .toList();
  }

  /** Sends a SIGTERM to the first process. */
  void terminate() {
    first.toHandle().destroy();
  }

  /** Sends a SIGTERM to every process, as systemd does in a reboot. */
  void terminateAll() {
    descendants().forEach(ProcessHandle::destroy);
    terminate();
  }

  int exitCode() throws InterruptedException {
    return first.waitFor();
  }

  @Override
  public void close() {
    List<ProcessHandle> others = descendants();
    first.destroyForcibly();
    others.forEach(ProcessHandle::destroyForcibly);
  }
}
