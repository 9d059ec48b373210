package io.acko.domain.failure;

import io.acko.domain.api.Provisional;
import java.util.Optional;
import java.util.function.Function;

/**
 * The result of reading an object that may not exist.
 *
 * <p>{@link NotFound} is a definite answer. {@link Unknown} is not: the object may exist, so a
 * caller must not act as if it were absent.
 */
@Provisional
public sealed interface ReadResult<T> {

  /** The object exists. */
  record Found<T>(T value) implements ReadResult<T> {}

  /** The object does not exist. */
  record NotFound<T>() implements ReadResult<T> {}

  /** The read failed, or the cache is not synced yet. */
  record Unknown<T>(String reason) implements ReadResult<T> {}

  /** Returns the result of a successful read: found if there is a value, otherwise not found. */
  static <T> ReadResult<T> of(Optional<T> value) {
    return value.<ReadResult<T>>map(Found::new).orElseGet(NotFound::new);
  }

  /**
   * Returns the object if it was found. An empty result does not mean that the object is absent.
   */
  default Optional<T> found() {
    return this instanceof Found<T>(T value) ? Optional.of(value) : Optional.empty();
  }

  /** Transforms the object if it was found. */
  default <R> ReadResult<R> map(Function<? super T, ? extends R> mapper) {
    return switch (this) {
      case Found<T>(T value) -> new Found<>(mapper.apply(value));
      case NotFound<T> _ -> new NotFound<>();
      case Unknown<T>(String reason) -> new Unknown<>(reason);
    };
  }
}
