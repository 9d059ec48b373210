package io.acko.application.pod;

import java.time.Duration;
import java.util.function.Function;

/**
 * A job of a pod's agent. It never sleeps itself, but tells its caller when to call again, so the
 * same code runs in real and in simulated time.
 *
 * <p>The agent can be killed between any two calls of a port. A new task then starts, and finds
 * only what the old one has written.
 *
 * @param <R> the result of the job
 */
@FunctionalInterface
public interface PodTask<R> {
  /** What the caller does after a step. */
  sealed interface Next<R> {}

  /** Calls the task again after this time. */
  record Wait<R>(Duration time) implements Next<R> {}

  /**
   * Like {@link Wait}, but further steps do nothing until the pod's own server reports something
   * new. The simulator skips them.
   */
  record Idle<R>(Duration time) implements Next<R> {}

  /** The job has ended. */
  record Done<R>(R result) implements Next<R> {}

  /** Calls another task in place of this one, at once. */
  record ContinueWith<R>(PodTask<R> task) implements Next<R> {}

  /** Does what can be done now. */
  Next<R> step();

  /** Returns a task that has this result at once. */
  static <R> PodTask<R> of(R result) {
    return () -> new Done<>(result);
  }

  /** Returns a task that runs this one, and then the one that its result leads to. */
  default <S> PodTask<S> then(Function<R, PodTask<S>> next) {
    return () ->
        switch (step()) {
          case Wait<R>(Duration time) -> new Wait<>(time);
          case Idle<R>(Duration time) -> new Idle<>(time);
          case Done<R>(R result) -> new ContinueWith<>(next.apply(result));
          case ContinueWith<R>(PodTask<R> task) -> new ContinueWith<>(task.then(next));
        };
  }
}
