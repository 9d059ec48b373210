package io.acko.adapters.pod;

import io.acko.application.pod.PodTask;
import java.time.Duration;

/** Runs a job of the agent in the calling thread, and sleeps between its steps. */
public final class RealTimeLoop {
  private RealTimeLoop() {}

  /** Returns the result of the job. */
  public static <R> R run(PodTask<R> job) throws InterruptedException {
    PodTask<R> current = job;
    while (true) {
      switch (current.step()) {
        case PodTask.Done<R>(R result) -> {
          return result;
        }
        case PodTask.Wait<R>(Duration time) -> Thread.sleep(time);
        case PodTask.Idle<R>(Duration time) -> Thread.sleep(time);
        case PodTask.ContinueWith<R>(PodTask<R> next) -> current = next;
      }
    }
  }
}
