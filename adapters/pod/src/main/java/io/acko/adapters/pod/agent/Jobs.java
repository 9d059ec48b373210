package io.acko.adapters.pod.agent;

import io.acko.adapters.pod.RealTimeLoop;
import io.acko.application.pod.PodTask;
import io.acko.application.port.pod.PodLog;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Runs jobs side by side, each in its own thread. An exception is logged, and ends no other job:
 * the job that restores the server's migration settings, for example, must go on in any case.
 */
final class Jobs {
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(16);

  /** One run of a job. */
  interface Run {
    void run() throws InterruptedException;
  }

  private final PodLog log;

  Jobs(PodLog log) {
    this.log = log;
  }

  Thread runOnce(String name, Run job) {
    return start(name, () -> succeeds(name, job));
  }

  /** Runs a job to its end. After an exception, a new task starts, as it does after a kill. */
  Thread keepRunning(String name, Supplier<PodTask<?>> newTask) {
    return start(
        name,
        () -> {
          Duration pause = FIRST_PAUSE;
          while (!succeeds(name, () -> RealTimeLoop.run(newTask.get()))) {
            Thread.sleep(pause);
            // A lasting fault must not flood the server's log.
            pause = pause.compareTo(LONGEST_PAUSE) < 0 ? pause.multipliedBy(2) : pause;
          }
        });
  }

  private boolean succeeds(String name, Run job) throws InterruptedException {
    try {
      job.run();
      return true;
    } catch (RuntimeException cause) {
      log.say(failure(name, cause));
      return false;
    }
  }

  /** A call that hangs on a volume would keep the only carrier of the virtual threads. */
  private static Thread start(String name, Run job) {
    return Thread.ofPlatform()
        .name(name)
        .daemon()
        .start(
            () -> {
              try {
                job.run();
              } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
              }
            });
  }

  /** Returns the text for the log, with the stack trace. */
  static String failure(String job, Throwable cause) {
    StringWriter trace = new StringWriter();
    cause.printStackTrace(new PrintWriter(trace));
    return Agent.LOG_PREFIX + "the job " + job + " has failed: " + trace.toString().strip();
  }
}
