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
        // These eight were also measured on real servers.
        "3 pods, then add two pods that crash before they flush",
        "3 pods, then stop 1+2, then lower the write limit, then consent",
        "1 pod, then add two pods, meanwhile stop 1+2",
        "3 pods with shadow files, then stop 1+2",
        "3 pods, then add two pods, meanwhile scale the StatefulSet to zero",
        "3 pods, then lose the volume of 2, meanwhile cut off 2",
        "3 pods, then empty the volume of 0+1+2",
        "2 pods, then stop the operator, then stop 0, then stop 1, then start 0",
        // The enumeration found these.
        "1 pod, then empty the volume of 0",
        "1 pod, then add a pod, meanwhile crash 0",
        "1 pod, then add two pods, meanwhile lose the volume of 0+1+2",
        "2 pods, then stop 1, then delete the StatefulSet, then empty the volume of 0",
        "2 pods, then stop 1, then stop the operator, then empty the volume of 0",
        "2 pods, then stop 1, then stop 0, then remove a pod",
        "3 pods, then remove a pod, meanwhile stop 1, then add a pod",
        "3 pods, then remove a pod, meanwhile remove a pod, meanwhile empty the volume of 1",
        "3 pods, then lose the volume of 2, meanwhile stop 1+2, then empty the volume of 0",
        "3 pods, then cut off 2, then lose the volume of 0+1+2",
        "3 pods, then remove a pod, meanwhile lose the volume of 1",
        "3 pods, then remove a pod, meanwhile empty the volume of 1",
        "3 pods, then delete the StatefulSet, meanwhile lose the volume of 2",
        "3 pods, then lose the volume of 2, meanwhile stop 1+2, then give up the missing volumes",
        "3 pods, then remove a pod, meanwhile stop 1, meanwhile ignore a pod, then lose the volume of 0+2",
        "2 pods, then stop the operator, then crash 1, then lose the volume of 1",
        "2 pods, then stop the operator, then crash 1, then empty the volume of 1",
        "2 pods, then stop the operator, then crash 1, then scale the StatefulSet down by one",
        "3 pods, then stop the operator, then crash 1+2, then lose the volume of 1+2",
        "3 pods, then crash 1+2, then stop 0+1+2",
        "3 pods, then add two pods, meanwhile stop 3+4",
        "3 pods, then add two pods, meanwhile lose the volume of 3+4",
        "3 pods, then crash 2, during the wait empty the volume of 1+2",
        "4 pods, then stop 3, then lose the volume of 1+2",
        "4 pods, then empty the volume of 3, meanwhile stop 2+3",
        "4 pods, then empty the volume of 3, meanwhile lose the volume of 2+3",
        "4 pods, then empty the volume of 3, meanwhile crash 0+1+2+3",
        "3 pods, then stop 2, then add two pods, meanwhile crash 3+4",
        "3 pods, then stop 2, meanwhile add two pods, meanwhile crash 3+4",
        "3 pods, then stop 2, meanwhile stop 1, then give up the missing volumes, meanwhile crash 1+2",
        "3 pods, then remove a pod, meanwhile crash 1, meanwhile crash 1+2",
        "3 pods, then remove a pod, then add two pods, meanwhile crash 2+3",
        "3 pods, then stop 2, meanwhile crash 1, meanwhile crash 1",
        "3 pods, then stop 2, meanwhile delete the StatefulSet, meanwhile crash 0+1",
        "3 pods, then remove a pod, meanwhile stop 1, meanwhile crash 2",
        "3 pods, then remove a pod, meanwhile cut off 1, meanwhile crash 0+2",
      })
  void keepsRecordsAndService(String name) {
    assertThat(SequenceRun.run(Sequence.parse(name), 1).failure()).isEmpty();
  }
}
