package io.acko.domain.failure;

import io.acko.domain.api.Provisional;
import java.util.Optional;
import java.util.function.Function;

/**
 * A value read from an external system, or the reason why it is unknown.
 *
 * <p>An unknown value never permits a disruption.
 */
@Provisional
public sealed interface Reading<T> {

  /** The value was read. */
  record Known<T>(T value) implements Reading<T> {}

  /** There was no usable response. */
  record Unknown<T>(String reason) implements Reading<T> {}

  default Optional<T> known() {
    return this instanceof Known<T>(T value) ? Optional.of(value) : Optional.empty();
  }

  /** Returns the reason if the value is unknown. */
  default Optional<String> unknownReason() {
    return this instanceof Unknown<T>(String why) ? Optional.of(why) : Optional.empty();
  }

  /** Returns whether the value is known and equals the expected one. */
  default boolean is(T expected) {
    return this instanceof Known<T>(T value) && expected.equals(value);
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
    return switch (this) {
      case Known<T>(T value) -> new Known<>(mapper.apply(value));
      case Unknown<T>(String why) -> new Unknown<>(why);
    };
  }

  /** Prefixes the reason of an unknown value with the given subject. */
  default Reading<T> withSubject(String subject) {
    return this instanceof Unknown<T>(String why) ? new Unknown<>(subject + " " + why) : this;
  }

  /**
   * Returns a known reading if the value is present, and otherwise an unknown reading with the
   * given reason.
   */
  static <T> Reading<T> of(Optional<T> value, String whyAbsent) {
    return value.isPresent() ? new Known<>(value.get()) : new Unknown<>(whyAbsent);
  }
}
