package io.acko.domain.aerospike.info;

import io.acko.domain.failure.Reading;

/** What one server answered to one command; an error is never a value. */
public sealed interface InfoResponse<T> {

  /** The server answered what the command is for. */
  record Value<T>(T value) implements InfoResponse<T> {}

  /** The server says no. */
  record Refused<T>(InfoErrorCode code, String text) implements InfoResponse<T> {}

  /**
   * The server said something else, or nothing.
   *
   * @param raw its first characters
   */
  record Unparsable<T>(String raw, String why) implements InfoResponse<T> {}

  /** The value, or why there is none. */
  default Reading<T> reading() {
    return switch (this) {
      case Value<T>(T value) -> new Reading.Known<>(value);
      case Refused<T>(InfoErrorCode code, String text) ->
          new Reading.Unknown<>("answered " + code.inFrontOf(text));
      case Unparsable<T>(String _, String why) -> new Reading.Unknown<>(why);
    };
  }
}
