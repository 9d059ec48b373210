package io.acko.domain.policy.startup;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.spec.VolumeInitMethod;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Explores all reachable states of a volume under kubelet delays, container restarts, operator
 * crashes and stale caches.
 */
@Tag("full")
class VolumeInitStateMachineTest {

  @ParameterizedTest
  @CsvSource({"false,DD,1", "false,DD,2", "true,DD,2", "false,NONE,2"})
  @Tag("B029")
  @Tag("F060")
  void neverErasesDataAndEveryPodStarts(boolean takenOver, VolumeInitMethod method, int operators) {
    Set<VolumeInitModel> known = new HashSet<>();
    Deque<VolumeInitModel> open = new ArrayDeque<>();
    open.add(VolumeInitModel.start(takenOver, operators));
    while (!open.isEmpty()) {
      VolumeInitModel cluster = open.poll();
      assertThat(cluster.harmed()).as("%s", cluster).isEmpty();
      VolumeInitModel later = cluster.settled(method);
      assertThat(later.pod().phase())
          .as("%s comes to %s", cluster, later)
          .isEqualTo(VolumeInitModel.Phase.RUNNING);
      cluster.next(method, true).stream().filter(known::add).forEach(open::add);
    }
    assertThat(known).hasSizeGreaterThan(1_000);
  }

  /** Shows that the test above can fail. */
  @Test
  void losesDataWithoutVersionPrecondition() {
    assertThat(harm(new HashSet<>(), VolumeInitModel.start(false, 2))).isPresent();
  }

  private static Optional<String> harm(Set<VolumeInitModel> known, VolumeInitModel start) {
    Deque<VolumeInitModel> open = new ArrayDeque<>();
    open.add(start);
    while (!open.isEmpty()) {
      VolumeInitModel cluster = open.poll();
      if (!cluster.harmed().isEmpty()) {
        return Optional.of(cluster.harmed());
      }
      cluster.next(VolumeInitMethod.DD, false).stream().filter(known::add).forEach(open::add);
    }
    return Optional.empty();
  }
}
