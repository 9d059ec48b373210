package io.acko.domain.failure;

import java.util.Optional;
import java.util.function.Function;

/**
 * A value read from an external system, or the reason why it is unknown.
 *
 * <p>An unknown value never permits a disruption.
 */
public sealed interface Reading<T> {

  /** The value was read. */
  record Known<T>(T value) implements Reading<T> {}

  /** There was no usable response. */
  record Unknown<T>(String reason) implements Reading<T> {}

  default Optional<T> known() {
    return switch (this) {
      case Known<T>(T value) -> Optional.of(value);
      case Unknown<T> _ -> Optional.empty();
    };
  }

  /** Returns the reason if the value is unknown. */
  default Optional<String> unknownReason() {
    return switch (this) {
      case Known<T> _ -> Optional.empty();
      case Unknown<T>(String why) -> Optional.of(why);
    };
  }

  /** Returns whether the value is known and equals the expected one. */
  default boolean is(T expected) {
    return known().filter(expected::equals).isPresent();
  }

  /** Applies a function whose result may be unknown. An unknown value stays unknown. */
  default <R> Reading<R> flatMap(Function<T, Reading<R>> next) {
    return switch (this) {
      case Known<T>(T value) -> next.apply(value);
      case Unknown<T>(String why) -> new Unknown<>(why);
    };
  }

  /** Transforms the value if it is known. */
  default <R> Reading<R> map(Function<T, R> mapper) {
    return flatMap(value -> new Known<>(mapper.apply(value)));
  }

  /** Prefixes the reason of an unknown value with the given subject. */
  default Reading<T> withSubject(String subject) {
    return switch (this) {
      case Known<T> known -> known;
      case Unknown<T>(String why) -> new Unknown<>(subject + " " + why);
    };
  }
}
