package io.acko.domain.aerospike.info;

import io.acko.domain.failure.Reading;

/** What became of a command that changes a server's state. */
public sealed interface InfoCommandOutcome {

  /** The server says it did it. It says so too of some values that it takes for another. */
  record Done() implements InfoCommandOutcome {}

  /** The server says it did not do it. */
  record Refused(InfoErrorCode code, String text) implements InfoCommandOutcome {}

  /** There is no answer to go by: it may be done, or yet be done, or never. */
  record Unknown(String why) implements InfoCommandOutcome {}

  /** What came of a command, if its server was reached at all. */
  static InfoCommandOutcome of(Reading<InfoResponse<OkResponse>> reached) {
    return switch (reached) {
      case Reading.Known<InfoResponse<OkResponse>>(InfoResponse<OkResponse> answer) -> of(answer);
      case Reading.Unknown<InfoResponse<OkResponse>>(String why) -> new Unknown(why);
    };
  }

  private static InfoCommandOutcome of(InfoResponse<OkResponse> answer) {
    return switch (answer) {
      case InfoResponse.Value<OkResponse> _ -> new Done();
      case InfoResponse.Refused<OkResponse>(InfoErrorCode code, String text) ->
          new Refused(code, text);
      case InfoResponse.Unparsable<OkResponse>(String _, String why) -> new Unknown(why);
    };
  }
}
