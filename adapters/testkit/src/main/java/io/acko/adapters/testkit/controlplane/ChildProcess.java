package io.acko.adapters.testkit.controlplane;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A child process with a log file. A watchdog kills it when this JVM exits, even if no shutdown
 * hook runs.
 */
public final class ChildProcess {
  private static final Duration GRACE = Duration.ofSeconds(30);
  private static final int TAIL_LINES = 25;

  private final String name;
  private final Path log;
  private final Process process;
  private final Process watchdog;

  private ChildProcess(String name, Path log, Process process, Process watchdog) {
    this.name = name;
    this.log = log;
    this.process = process;
    this.watchdog = watchdog;
  }

  /** Starts a program in a folder, which also gets its log. */
  public static ChildProcess start(Path executable, List<String> flags, Path folder) {
    String name = executable.getFileName().toString();
    Path log = folder.resolve(name + ".log");
    try {
      List<String> command = new ArrayList<>();
      command.add(executable.toString());
      command.addAll(flags);
      Process process =
          new ProcessBuilder(command)
              .directory(folder.toFile())
              .redirectInput(Path.of("/dev/null").toFile())
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
              .start();
      // The watchdog shell waits on its standard input, which is a pipe from this JVM. When the JVM
      // exits, the pipe closes, and the shell kills the process.
      Process watchdog =
          new ProcessBuilder("/bin/sh", "-c", "read -r end; kill -KILL " + process.pid())
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      return new ChildProcess(name, log, process, watchdog);
    } catch (IOException failure) {
      throw new UncheckedIOException("Cannot start " + executable, failure);
    }
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /** Throws an exception with the end of the log if the process has exited. */
  public void check(Path folder) {
    if (!isAlive()) {
      throw failure("exited with code " + process.exitValue(), folder);
    }
  }

  IllegalStateException failure(String what, Path folder) {
    return new IllegalStateException(
        name + " " + what + "; last log lines (full log in " + folder + "):\n" + logTail());
  }

  String logTail() {
    try {
      List<String> lines = Files.readAllLines(log);
      return String.join("\n", lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size()));
    } catch (IOException unreadable) {
      return "(no log: " + unreadable.getMessage() + ")";
    }
  }

  /** Suspends the process and waits until the signal has reached all its threads. */
  void pause() {
    signal("STOP");
    long timeout = System.nanoTime() + GRACE.toNanos();
    while (anyThreadRuns() && System.nanoTime() < timeout) {
      Thread.onSpinWait();
    }
  }

  void resume() {
    signal("CONT");
  }

  /** Sends SIGTERM and waits for the exit. */
  void stop() {
    watchdog.destroyForcibly();
    process.destroy();
    if (!hasEndedWithin(GRACE)) {
      kill();
    }
  }

  /** Sends SIGKILL and waits for the exit. */
  public void kill() {
    watchdog.destroyForcibly();
    process.destroyForcibly();
    if (!hasEndedWithin(GRACE)) {
      throw new IllegalStateException(name + " cannot be killed, process " + process.pid());
    }
  }

  private boolean anyThreadRuns() {
    Path threads = Path.of("/proc", String.valueOf(process.pid()), "task");
    if (!Files.isDirectory(threads)) {
      return false; // No /proc file system.
    }
    try (Stream<Path> all = Files.list(threads)) {
      return all.anyMatch(thread -> !isStopped(thread.resolve("stat")));
    } catch (IOException gone) {
      return false;
    }
  }

  /**
   * Reads from a {@code /proc} stat file whether a thread is stopped. The state follows the last
   * closing parenthesis, because the command name before it may contain parentheses.
   */
  private static boolean isStopped(Path stat) {
    try {
      String text = Files.readString(stat);
      return text.startsWith(" T", text.lastIndexOf(')') + 1);
    } catch (IOException gone) {
      return true;
    }
  }

  private boolean hasEndedWithin(Duration time) {
    try {
      return process.waitFor(time.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException interruption) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
      throw new IllegalStateException(
          "Interrupted while waiting for " + name + " to exit", interruption);
    }
  }

  private void signal(String signal) {
    try {
      int code =
          new ProcessBuilder("/bin/sh", "-c", "kill -" + signal + " " + process.pid())
              .start()
              .waitFor();
      if (code != 0) {
        throw new IllegalStateException("Cannot send " + signal + " to " + name);
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    } catch (InterruptedException interruption) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Interrupted while signalling " + name, interruption);
    }
  }
}
