package io.acko.application.port.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.ContractWorld;
import io.acko.application.port.ContractWorld.Told;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.ClusterEvent.Severity;
import org.junit.jupiter.api.Test;

/** The contract of every {@link EventRecorder} implementation. */
public abstract class EventRecorderContract {
  private static final ClusterEvent OPENED =
      new ClusterEvent(
          Severity.WARNING, "PermanentError", "automatic retries have stopped", "opened-1");

  protected abstract ContractWorld world();

  protected abstract EventRecorder board();

  @Test
  void recordsEvent() {
    ClusterResource cluster = world().createCluster();

    board().tell(cluster, OPENED);

    assertThat(world().told(cluster.key()))
        .containsExactly(
            new Told(Severity.WARNING, "PermanentError", "automatic retries have stopped"));
  }

  @Test
  void deduplicatesEventsWithSameKey() {
    ClusterResource cluster = world().createCluster();

    board().tell(cluster, OPENED);
    board()
        .tell(
            cluster, new ClusterEvent(Severity.WARNING, "PermanentError", "in words", "opened-1"));

    assertThat(world().told(cluster.key())).hasSize(1);
  }

  @Test
  void recordsEventsWithDifferentKeys() {
    ClusterResource cluster = world().createCluster();

    board().tell(cluster, OPENED);
    board()
        .tell(cluster, new ClusterEvent(Severity.NORMAL, "Recovered", "it works", "recovered-1"));

    assertThat(world().told(cluster.key()))
        .extracting(Told::reason)
        .containsExactlyInAnyOrder("PermanentError", "Recovered");
  }

  @Test
  void deduplicatesPerCluster() {
    ClusterResource one = world().createCluster();
    ClusterResource other = world().createCluster();

    board().tell(one, OPENED);
    board().tell(other, OPENED);

    assertThat(world().told(one.key())).hasSize(1);
    assertThat(world().told(other.key())).hasSize(1);
  }

  @Test
  void truncatesLongMessage() {
    ClusterResource cluster = world().createCluster();

    board().tell(cluster, new ClusterEvent(Severity.NORMAL, "Long", "ä€".repeat(2_000), "long-1"));

    assertThat(world().told(cluster.key()))
        .singleElement()
        .satisfies(told -> assertThat(told.message()).startsWith("ä€ä€"));
  }
}
