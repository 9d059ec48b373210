package io.acko.adapters.simulation.scenario.sequence;

import io.acko.adapters.simulation.scenario.sequence.Event.Change;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster and the events that happen to it. The name, such as {@code 1 pod, then add two pods,
 * meanwhile stop 1+2}, determines the whole run.
 */
record Sequence(InitialCluster cluster, List<Event> events) {
  private static final String SEPARATOR = ", ";

  private static final List<Event.Action> HARMLESS =
      List.of(Change.START, Change.STOP_OPERATOR, Change.START_OPERATOR);
  private static final List<Event.Action> RESTARTS = List.of(Change.STOP, Change.CRASH);
  private static final List<Event.Action> RESIZES =
      List.of(Change.ADD_POD, Change.ADD_TWO_PODS, Change.REMOVE_POD);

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

  /**
   * Returns whether no deleted record may return. That is so if only one pod stops or crashes in a
   * cluster with more pods than replicas, with or without the operator, or if the size changes
   * once.
   */
  boolean mustKeepDeletes() {
    List<Event> disturbances =
        events.stream().filter(event -> !HARMLESS.contains(event.action())).toList();
    return disturbances.size() <= 1 && disturbances.stream().allMatch(this::keepsDeletes);
  }

  private boolean keepsDeletes(Event event) {
    // An edit that also changes the factor restarts the pods. Without a spare pod, none can start
    // empty.
    boolean restartsWithoutSparePod =
        event.action() == Change.ADD_POD && cluster.pods() < cluster.replicas();
    return (RESIZES.contains(event.action()) && !restartsWithoutSparePod)
        || (RESTARTS.contains(event.action())
            && event.pods().size() == 1
            && cluster.replicas() > 1
            && cluster.pods() > cluster.replicas());
  }

  @Override
  public String toString() {
    return Stream.concat(Stream.of(cluster), events.stream())
        .map(Object::toString)
        .collect(Collectors.joining(SEPARATOR));
  }
}
