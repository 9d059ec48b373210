package io.acko.domain.aerospike.info;

import io.acko.domain.failure.Reading;

/** The response of one server to one info command. */
public sealed interface InfoResponse<T> {

  /** A successfully parsed response. */
  record Value<T>(T value) implements InfoResponse<T> {}

  /** The server returned an error. */
  record Rejected<T>(InfoErrorCode code, String text) implements InfoResponse<T> {}

  /**
   * The response is missing or malformed.
   *
   * @param raw the start of the response
   */
  record Unparsable<T>(String raw, String why) implements InfoResponse<T> {}

  /** Returns the value, or the reason why it is unknown. */
  default Reading<T> reading() {
    return switch (this) {
      case Value<T>(T value) -> new Reading.Known<>(value);
      case Rejected<T>(InfoErrorCode code, String text) ->
          new Reading.Unknown<>("returned " + code.format(text));
      case Unparsable<T>(String _, String why) -> new Reading.Unknown<>(why);
    };
  }
}
