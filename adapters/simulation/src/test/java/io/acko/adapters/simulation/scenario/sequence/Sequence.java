package io.acko.adapters.simulation.scenario.sequence;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster and the events that happen to it. The name, such as {@code 1 pod, then add two pods,
 * meanwhile stop 1+2}, determines the whole run.
 */
record Sequence(InitialCluster cluster, List<Event> events) {
  private static final String SEPARATOR = ", ";

  /** The inverse of {@link #toString}. */
  static Sequence parse(String name) {
    List<String> parts = List.of(name.split(SEPARATOR));
    return new Sequence(
        InitialCluster.parse(parts.getFirst()), parts.stream().skip(1).map(Event::parse).toList());
  }

  Sequence followedBy(Event event) {
    return new Sequence(cluster, Stream.concat(events.stream(), Stream.of(event)).toList());
  }

  /** Returns the number of events, without those in which the user follows advice. */
  int length() {
    return (int) events.stream().filter(event -> event.action() instanceof Event.Change).count();
  }

  @Override
  public String toString() {
    return Stream.concat(Stream.of(cluster), events.stream())
        .map(Object::toString)
        .collect(Collectors.joining(SEPARATOR));
  }
}
