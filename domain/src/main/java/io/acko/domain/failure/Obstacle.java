package io.acko.domain.failure;

import io.acko.domain.api.Provisional;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What keeps a step from starting, and how the user can remove it at a cost.
 *
 * @param message what was observed
 * @param lastResorts the ways out that apply to this situation, besides those of the reason
 */
@Provisional(only = "message")
public record Obstacle(String message, List<LastResort> lastResorts) {
  public Obstacle {
    lastResorts = List.copyOf(lastResorts);
  }

  /** Returns an obstacle with the given last resorts, if any. */
  public static Obstacle of(String message, LastResort... lastResorts) {
    return new Obstacle(message, List.of(lastResorts));
  }

  /** Returns an obstacle without last resorts for each message. */
  public static List<Obstacle> ofEach(Collection<String> messages) {
    return messages.stream().map(Obstacle::of).toList();
  }

  /** Combines obstacles into one, whose message lists theirs. */
  public static Obstacle joined(List<Obstacle> all) {
    return new Obstacle(
        all.stream().map(Obstacle::message).collect(Collectors.joining("; ")),
        all.stream().flatMap(one -> one.lastResorts.stream()).toList());
  }

  /** Returns the same obstacle, introduced by a text that says what it delays. */
  public Obstacle after(String introduction) {
    return new Obstacle(introduction + message, lastResorts);
  }
}
