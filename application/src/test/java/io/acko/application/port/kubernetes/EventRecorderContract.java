package io.acko.application.port.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.ContractEnvironment;
import io.acko.application.port.ContractEnvironment.RecordedEvent;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.ClusterEvent.Severity;
import org.junit.jupiter.api.Test;

/** The contract of every {@link EventRecorder} implementation. */
public abstract class EventRecorderContract {
  private static final ClusterEvent OPENED =
      new ClusterEvent(Severity.WARNING, "PermanentError", "retries are suspended", "opened-1");

  protected abstract ContractEnvironment environment();

  protected abstract EventRecorder recorder();

  @Test
  void recordsEvent() {
    ClusterResource cluster = environment().createCluster();

    recorder().record(cluster, OPENED);

    assertThat(environment().events(cluster.key()))
        .containsExactly(
            new RecordedEvent(Severity.WARNING, "PermanentError", "retries are suspended"));
  }

  @Test
  void deduplicatesEventsWithSameKey() {
    ClusterResource cluster = environment().createCluster();

    recorder().record(cluster, OPENED);
    recorder()
        .record(
            cluster, new ClusterEvent(Severity.WARNING, "PermanentError", "in words", "opened-1"));

    assertThat(environment().events(cluster.key())).hasSize(1);
  }

  @Test
  void recordsEventsWithDifferentKeys() {
    ClusterResource cluster = environment().createCluster();

    recorder().record(cluster, OPENED);
    recorder()
        .record(cluster, new ClusterEvent(Severity.NORMAL, "Recovered", "it works", "recovered-1"));

    assertThat(environment().events(cluster.key()))
        .extracting(RecordedEvent::reason)
        .containsExactlyInAnyOrder("PermanentError", "Recovered");
  }

  @Test
  void deduplicatesPerCluster() {
    ClusterResource one = environment().createCluster();
    ClusterResource other = environment().createCluster();

    recorder().record(one, OPENED);
    recorder().record(other, OPENED);

    assertThat(environment().events(one.key())).hasSize(1);
    assertThat(environment().events(other.key())).hasSize(1);
  }

  @Test
  void truncatesLongMessage() {
    ClusterResource cluster = environment().createCluster();

    recorder()
        .record(cluster, new ClusterEvent(Severity.NORMAL, "Long", "ä€".repeat(2_000), "long-1"));

    assertThat(environment().events(cluster.key()))
        .singleElement()
        .satisfies(reported -> assertThat(reported.message()).startsWith("ä€ä€"));
  }
}
