package io.acko.bootstrap.endtoend;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The operator in a separate process that tests can kill. */
final class OperatorProcess implements AutoCloseable {
  private static final long TIMEOUT_SECONDS = 10;

  private final Process process;

  private OperatorProcess(Process process) {
    this.process = process;
  }

  /** Starts an operator with short Lease timings, so that failover is fast. */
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
            "--lease-duration=3s",
            "--lease-renew-deadline=2s",
            "--lease-retry-period=500ms",
            "--telemetry-port=0",
            "--log-level=warn"));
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
    if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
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
