package io.acko.adapters.testkit.aerospike;

import java.time.Duration;

/** Supplies a server's responses to info commands. */
@FunctionalInterface
public interface InfoResponder {

  /** Returns the response to a command without its line ending. Errors are returned as text. */
  String answer(String command);

  /** Returns the response to a command that was queued for {@code waited}. */
  default String answerLate(String command, Duration waited) {
    return answer(command);
  }
}
