package io.acko.domain.aerospike.info;

import io.acko.domain.aerospike.info.InfoResponse.Unparsable;
import io.acko.domain.failure.Reading;
import java.util.Map;

/** The responses of a server to one request, looked up by command. */
public final class InfoResponses {
  private final Map<String, String> responses;
  private final String missingReason;

  InfoResponses(Map<String, String> responses, String missingReason) {
    this.responses = Map.copyOf(responses);
    this.missingReason = missingReason;
  }

  static InfoResponses none(String why) {
    return new InfoResponses(Map.of(), why);
  }

  /** Returns the response to a command. A missing response is returned as {@code Unparsable}. */
  public <T> InfoResponse<T> to(InfoCommand<T> command) {
    if (!command.isValid()) {
      return new Unparsable<>(
          "", "was not sent, because it is empty or too long, or a value contains a separator");
    }
    String raw = responses.get(command.text());
    return raw == null ? new Unparsable<>("", missingReason) : command.read(raw);
  }

  /**
   * Returns the value for a command. If the value is unknown, the reason starts with the command's
   * text.
   */
  public <T> Reading<T> reading(InfoCommand<T> command) {
    return to(command).reading().withSubject(command.text());
  }
}
