package io.acko.domain.failure;

import io.acko.domain.api.Provisional;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What keeps a step from starting, and how the user can remove it at a cost.
 *
 * @param message what was observed
 * @param action what removes this very obstacle; empty if the action of the wait's reason says it
 * @param lastResorts the ways out that apply to this situation, besides those of the reason
 */
@Provisional(only = "message")
public record Obstacle(String message, Optional<String> action, List<LastResort> lastResorts) {
  public Obstacle {
    lastResorts = List.copyOf(lastResorts);
  }

  /** Creates an obstacle that has no action of its own. */
  public Obstacle(String message, List<LastResort> lastResorts) {
    this(message, Optional.empty(), lastResorts);
  }

  /** Returns an obstacle with the given last resorts, if any. */
  public static Obstacle of(String message, LastResort... lastResorts) {
    return new Obstacle(message, List.of(lastResorts));
  }

  /** Returns an obstacle without last resorts for each message. */
  public static List<Obstacle> ofEach(Collection<String> messages) {
    return messages.stream().map(Obstacle::of).toList();
  }

  /**
   * Combines obstacles into one, whose message lists theirs. It has the action of the first
   * obstacle, and the actions of the others remain in the message.
   */
  public static Obstacle joined(List<Obstacle> all) {
    return new Obstacle(
        Stream.concat(
                all.stream().limit(1).map(Obstacle::message),
                all.stream().skip(1).map(Obstacle::text))
            .collect(Collectors.joining("; ")),
        all.stream().findFirst().flatMap(Obstacle::action),
        all.stream().flatMap(one -> one.lastResorts.stream()).toList());
  }

  /** Returns the same obstacle, introduced by a text that says what it delays. */
  public Obstacle after(String introduction) {
    return new Obstacle(introduction + message, action, lastResorts);
  }

  /** Returns the same obstacle with the action that removes it. */
  public Obstacle withAction(String remedy) {
    return new Obstacle(message, Optional.of(remedy), lastResorts);
  }

  /** Returns the message and the action in one line, for the message of another problem. */
  public String text() {
    return message + action.map("; "::concat).orElse("");
  }
}
