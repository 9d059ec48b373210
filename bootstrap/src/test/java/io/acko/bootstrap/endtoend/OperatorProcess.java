package io.acko.bootstrap.endtoend;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The operator in a separate process that tests can kill. */
final class OperatorProcess implements AutoCloseable {
  private final Process process;

  private OperatorProcess(Process process) {
    this.process = process;
  }

  /**
   * Uses the default Lease timings: on a busy machine, a JVM cannot renew a shorter Lease in time.
   */
  static OperatorProcess start(OperatorFixture rig, String... jvmOptions) {
    List<String> command = new ArrayList<>(List.of(jvmOptions));
    command.addFirst(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of(
            "-Xmx256m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            "io.acko.bootstrap.Main",
            "run",
            "--kubeconfig=" + rig.role.kubeconfig(),
            "--namespace=" + rig.namespace.name(),
            "--lease-namespace=" + rig.namespace.name(),
            "--telemetry-port=0",
            "--log-level=warn"));
    rig.delays.forEach((setting, value) -> command.add(setting.option() + "=" + value));
    try {
      return new OperatorProcess(new ProcessBuilder(command).inheritIO().start());
    } catch (IOException unstartable) {
      throw new UncheckedIOException(unstartable);
    }
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /** Sends SIGTERM. */
  void terminate() {
    process.destroy();
  }

  /** Waits for the process and returns its exit code. */
  int awaitExit() throws InterruptedException {
    if (!process.waitFor(OperatorFixture.TIMEOUT)) {
      throw new AssertionError("the process is still running");
    }
    return process.exitValue();
  }

  /** Sends SIGKILL, so the Lease is not released. */
  @Override
  public void close() throws InterruptedException {
    process.destroyForcibly();
    awaitExit();
  }
}
