package io.acko.domain.aerospike.info;

import io.acko.domain.aerospike.info.InfoResponse.Unparsable;
import io.acko.domain.failure.Reading;
import java.util.Map;
import java.util.Optional;

/** What a server answered to one request, typed by the command that is looked up. */
public final class InfoResponses {
  private final Map<String, String> answers;
  private final String whyNone;

  InfoResponses(Map<String, String> answers, String whyNone) {
    this.answers = Map.copyOf(answers);
    this.whyNone = whyNone;
  }

  static InfoResponses none(String why) {
    return new InfoResponses(Map.of(), why);
  }

  /** The answer to a command; unparsable if there is none. */
  public <T> InfoResponse<T> to(InfoCommand<T> command) {
    if (!command.isOne()) {
      return new Unparsable<>("", "it was not sent, for it is not one command");
    }
    return Optional.ofNullable(answers.get(command.text()))
        .map(command::read)
        .orElseGet(() -> new Unparsable<>("", whyNone));
  }

  /** The value of a command's answer, or why there is none, beginning with the command. */
  public <T> Reading<T> reading(InfoCommand<T> command) {
    return to(command).reading().because(command.text());
  }
}
