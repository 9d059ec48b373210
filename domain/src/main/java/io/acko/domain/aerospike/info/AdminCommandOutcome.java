package io.acko.domain.aerospike.info;

import io.acko.domain.api.Provisional;
import io.acko.domain.failure.Reading;

/** The outcome of a command that changes the state of a server. */
@Provisional
public sealed interface AdminCommandOutcome {

  /**
   * The server responded {@code ok}. The server also gives this response to some invalid values.
   */
  record Done() implements AdminCommandOutcome {}

  /** The server rejected the command. */
  record Rejected(InfoErrorCode code, String text) implements AdminCommandOutcome {}

  /** There was no usable response. The command may have run, or may still run. */
  record Unknown(String why) implements AdminCommandOutcome {}

  /**
   * Returns whether the server objects to the value itself. Its other errors, such as an unknown
   * namespace, depend on the state of the node (server 8.1.2, cfg_info.c).
   */
  default boolean rejectsValue() {
    return this instanceof Rejected(InfoErrorCode code, _)
        && (code.equals(InfoErrorCode.PARAMETER) || code.equals(InfoErrorCode.UNSPECIFIC));
  }

  /** Converts a response to an outcome. The response is unknown if the server was unreachable. */
  static AdminCommandOutcome of(Reading<InfoResponse<OkResponse>> response) {
    return switch (response) {
      case Reading.Known(InfoResponse<OkResponse> answer) -> of(answer);
      case Reading.Unknown<InfoResponse<OkResponse>>(String why) -> new Unknown(why);
    };
  }

  private static AdminCommandOutcome of(InfoResponse<OkResponse> answer) {
    return switch (answer) {
      case InfoResponse.Value<OkResponse> _ -> new Done();
      case InfoResponse.Rejected<OkResponse>(InfoErrorCode code, String text) ->
          new Rejected(code, text);
      case InfoResponse.Unparsable<OkResponse>(String _, String why) -> new Unknown(why);
    };
  }
}
