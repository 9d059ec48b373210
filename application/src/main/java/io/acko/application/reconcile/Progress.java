package io.acko.application.reconcile;

import java.util.function.Function;

/**
 * The result of one stage of a reconcile. Either the next stage gets a value, or the reconcile has
 * ended early and all later stages are skipped.
 */
sealed interface Progress<T> {
  /** The next stage runs with this value. */
  record Continued<T>(T value) implements Progress<T> {}

  /** The reconcile has ended early with this result. */
  record Ended<T>(ReconcileRunResult result) implements Progress<T> {}

  /** Runs the next stage, unless the reconcile has ended. */
  default <N> Progress<N> then(Function<T, Progress<N>> stage) {
    return switch (this) {
      case Continued<T>(T value) -> stage.apply(value);
      case Ended<T>(ReconcileRunResult result) -> new Ended<>(result);
    };
  }

  /** Returns the result of the last stage, or the result with which the reconcile ended early. */
  default ReconcileRunResult endWith(Function<T, ReconcileRunResult> stage) {
    return switch (this) {
      case Continued<T>(T value) -> stage.apply(value);
      case Ended<T>(ReconcileRunResult result) -> result;
    };
  }
}
