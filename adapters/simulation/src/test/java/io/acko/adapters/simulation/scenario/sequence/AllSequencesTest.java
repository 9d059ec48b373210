package io.acko.adapters.simulation.scenario.sequence;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs every short sequence of events on small clusters. The page {@code testing.md} lists the
 * requirements, and explains how to replay one sequence.
 */
@Tag("nightly")
@Tag("sequences")
class AllSequencesTest {
  private static final int TRACE_KEPT = 2_000;

  /**
   * The beginnings of the sequences, and how many more events follow. Each further event multiplies
   * the time by more than ten, so only some beginnings get a third event.
   */
  private static final List<Bound> BOUNDS =
      List.of(
          new Bound("2 pods, then stop 1", 2),
          new Bound("3 pods, then stop 2", 2),
          new Bound("3 pods, then remove a pod", 2),
          new Bound("1 pod", 2),
          new Bound("2 pods", 2),
          new Bound("3 pods", 2),
          new Bound("4 pods", 2),
          new Bound("2 pods, then stop the operator", 2),
          new Bound("3 pods, then stop the operator", 2),
          new Bound("3 pods on 8.2", 2),
          new Bound("3 pods with shadow files", 1),
          new Bound("4 pods with 3 replicas", 1));

  private record Bound(String beginning, int depth) {}

  @Test
  void everySequenceKeepsRecordsAndService() {
    Enumeration enumeration = new Enumeration(Integer.getInteger("sequence.stride", 1));
    for (Bound bound : requested().map(List::of).orElse(BOUNDS)) {
      Sequence beginning = Sequence.parse(bound.beginning());
      if (bound.depth() == 0) {
        SequenceRun.run(beginning, TRACE_KEPT).trace().forEach(System.out::println);
      }
      enumeration.run(beginning, bound.depth());
    }

    System.out.println("sequences: " + enumeration.executed());
    assertThat(enumeration.failures()).isEmpty();
  }

  private static Optional<Bound> requested() {
    return Optional.ofNullable(System.getProperty("sequence"))
        .map(name -> new Bound(name, Integer.getInteger("sequence.depth", 0)));
  }
}
