package io.acko.domain.failure;

import io.acko.domain.api.Provisional;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the user should do about a problem. The status stores each part in a field of its own, so
 * text from a container or a webhook, which is quoted only in messages, cannot become advice.
 *
 * @param action the one thing to do, which is safe, as a clause without a full stop. If there is a
 *     command, the clause ends with what the command does
 * @param command the shell command that performs the action, if there is one
 * @param lastResorts other ways out, which can lose data or skip a safety check
 * @param awaitsChange whether the user has already acted, and the operator is applying that change
 */
@Provisional(only = {"action", "command", "text"})
public record Advice(
    String action, Optional<String> command, List<LastResort> lastResorts, boolean awaitsChange) {

  /** The advice while the operator applies an edit that the problem has asked for. */
  public static final Advice AWAIT_CHANGE =
      new Advice(
          "wait, because a change for this is being applied",
          Optional.empty(),
          List.of(),
          /* awaitsChange= */ true);

  public Advice {
    lastResorts = lastResorts.stream().distinct().toList();
  }

  /** Returns an action that has no command. */
  public static Advice of(String action) {
    return new Advice(action, Optional.empty(), List.of(), /* awaitsChange= */ false);
  }

  /** Returns an action and the command that performs it. */
  public static Advice of(String action, String command) {
    return new Advice(action, Optional.of(command), List.of(), /* awaitsChange= */ false);
  }

  /** Returns this advice with further last resorts, which follow the present ones. */
  public Advice or(LastResort... more) {
    return or(List.of(more));
  }

  /** Returns this advice with further last resorts, which follow the present ones. */
  public Advice or(List<LastResort> more) {
    return withLastResorts(Stream.concat(lastResorts.stream(), more.stream()).toList());
  }

  /** Returns the same action with other last resorts. */
  public Advice withLastResorts(List<LastResort> others) {
    return new Advice(action, command, others, awaitsChange);
  }

  /** Returns the same advice, introduced by a text that says why it applies to another problem. */
  public Advice after(String introduction) {
    return new Advice(introduction + action, command, lastResorts, awaitsChange);
  }

  /** Returns the action and its command in one line. The last resorts are not included. */
  public String text() {
    return action + command.map(": "::concat).orElse("");
  }

  /**
   * Returns the end of a condition's or an Event's message, which says where to find the last
   * resorts; the empty string if there are none. Such a message never includes a last resort,
   * because it is read first and can outlast the situation that the last resort was for.
   */
  public String referral() {
    return lastResorts.isEmpty() ? "" : "; acko status lists other ways out";
  }
}
