package io.acko.adapters.testkit.aerospike;

import java.time.Duration;

/** Supplies a server's responses to info commands. */
@FunctionalInterface
public interface InfoResponder {

  /**
   * Returns the response to a command. Errors are returned as text.
   *
   * @param command one line of the request, without the line ending
   */
  String answer(String command);

  /** Returns the response to a command that was queued for {@code waited}. */
  default String answerLate(String command, Duration waited) {
    return answer(command);
  }
}
