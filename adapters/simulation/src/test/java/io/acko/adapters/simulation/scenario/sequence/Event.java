package io.acko.adapters.simulation.scenario.sequence;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One step of a {@link Sequence}, such as {@code meanwhile stop 1+2}.
 *
 * @param pods the ordinals of the pods that the event hits at once; empty if its action needs none
 */
record Event(Timing timing, Action action, List<Integer> pods) {
  /** When an event happens, relative to the previous one. */
  enum Timing {
    /** While a restarted pod waits for the other servers to copy its records. */
    DURING_WAIT("during the wait"),
    /**
     * Halfway through the migration that the previous event has caused. If a pod restarts, that is
     * the migration which fills it. If the event names pods that a scale-up has yet to add, it is
     * the migration to the last of them.
     */
    MEANWHILE("meanwhile"),
    /** When the migrations have ended, and nothing changes any more. */
    THEN("then");

    private final String text;

    Timing(String text) {
      this.text = text;
    }
  }

  /** A fault, its end, or something that the user does. */
  sealed interface Action permits Change, Advice {
    /** Returns the words for the action in the name of a sequence. */
    String text();
  }

  /** The actions that do not depend on the status. */
  enum Change implements Action {
    /** The pod is deleted, and its successor finds no Kubernetes node until {@link #START}. */
    STOP("stop"),
    START("start"),
    /** The server is killed, and the kubelet restarts it in the same pod. */
    CRASH("crash"),
    /** The pod and its PVC are deleted, so the next pod gets a new PVC. */
    LOSE_VOLUME("lose the volume of"),
    /** The pod is deleted, and the next pod finds the same PVC empty. */
    EMPTY_VOLUME("empty the volume of"),
    /** The server loses its peers, while clients and the operator still reach it. */
    CUT_OFF("cut off"),
    RECONNECT("reconnect"),
    ADD_POD("add a pod"),
    ADD_TWO_PODS("add two pods"),
    /**
     * Once both new servers run, the migrations are faster than a flush, as those of real
     * partitions are. Both servers are killed at the moment when the last migration ends.
     */
    ADD_TWO_CRASHING_PODS("add two pods that crash before they flush"),
    REMOVE_POD("remove a pod"),
    DELETE_STATEFUL_SET("delete the StatefulSet"),
    SCALE_STATEFUL_SET_TO_ZERO("scale the StatefulSet to zero"),
    SCALE_STATEFUL_SET_DOWN("scale the StatefulSet down by one"),
    STOP_OPERATOR("stop the operator"),
    START_OPERATOR("start the operator"),
    /** A harmless edit. During an outage, the operator cannot check it and asks for consent. */
    LOWER_WRITE_LIMIT("lower the write limit");

    private final String text;

    Change(String text) {
      this.text = text;
    }

    @Override
    public String text() {
      return text;
    }
  }

  static Event parse(String name) {
    String words = name.replaceFirst(" [\\d+]+$", "");
    List<Integer> pods =
        name.substring(words.length())
            .chars()
            .filter(Character::isDigit)
            .mapToObj(Character::getNumericValue)
            .toList();
    return Stream.of(Timing.values())
        .flatMap(
            timing ->
                Stream.<Action>concat(Stream.of(Change.values()), Stream.of(Advice.values()))
                    .map(action -> new Event(timing, action, pods)))
        .filter(event -> event.toString().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("not an event: " + name));
  }

  @Override
  public String toString() {
    String ordinals = pods.stream().map(String::valueOf).collect(Collectors.joining("+"));
    return (timing.text + " " + action.text() + " " + ordinals).strip();
  }
}
