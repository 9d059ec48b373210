package io.acko.adapters.simulation.scenario.sequence;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sequences that once destroyed records, or kept the cluster from serving. */
@Tag("full")
class PastSequencesTest {
  @ParameterizedTest(name = "{0}")
  @ValueSource(
      strings = {
        // These seven were also measured on real servers.
        "3 pods, then stop 1+2, then lower the write limit, then consent",
        "1 pod, then add two pods, meanwhile stop 1+2",
        "3 pods with shadow files, then stop 1+2",
        "3 pods, then add two pods, meanwhile scale the StatefulSet to zero",
        "3 pods, then lose the volume of 2, meanwhile cut off 2",
        "3 pods, then empty the volume of 0+1+2",
        "2 pods, then stop the operator, then stop 0, then stop 1, then start 0",
      })
  void keepsRecordsAndService(String name) {
    assertThat(SequenceRun.run(Sequence.parse(name), 1).failure()).isEmpty();
  }
}
