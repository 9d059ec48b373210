package io.acko.adapters.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.kubernetes.EventRecorder;
import io.acko.domain.api.PublicApi;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.ClusterEvent.Severity;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterStatus;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The contract of every {@link EventRecorder} implementation. */
@PublicApi
public abstract class EventRecorderContract {
  private static final ClusterEvent OPENED =
      new ClusterEvent(Severity.WARNING, "PermanentError", "retries are suspended", "opened-1");

  /** Returns the adapter under test. */
  protected abstract EventRecorder recorder();

  /** Returns the events that the adapter has recorded for a cluster, in any order. */
  protected abstract List<RecordedEvent> events(ClusterKey cluster);

  /**
   * Returns a cluster with a new name and UID. Override this if the adapter needs a cluster that is
   * stored in Kubernetes.
   */
  protected ClusterResource createCluster() {
    String uid = UUID.randomUUID().toString();
    return new ClusterResource(
        new ClusterKey("default", "cluster-" + uid),
        new Uid(uid),
        ResourceVersion.ZERO,
        1,
        /* deleting= */ false,
        new TreeSet<>(),
        new TreeMap<>(),
        ClusterSpec.read(JsonObject.EMPTY),
        ClusterStatus.NONE);
  }

  @Test
  void recordsEvent() {
    ClusterResource cluster = createCluster();

    recorder().record(cluster, OPENED);

    assertThat(events(cluster.key()))
        .containsExactly(
            new RecordedEvent(Severity.WARNING, "PermanentError", "retries are suspended"));
  }

  @Test
  void deduplicatesEventsWithSameKey() {
    ClusterResource cluster = createCluster();

    recorder().record(cluster, OPENED);
    recorder()
        .record(
            cluster, new ClusterEvent(Severity.WARNING, "PermanentError", "in words", "opened-1"));

    assertThat(events(cluster.key())).hasSize(1);
  }

  @Test
  void recordsEventsWithDifferentKeys() {
    ClusterResource cluster = createCluster();

    recorder().record(cluster, OPENED);
    recorder()
        .record(cluster, new ClusterEvent(Severity.NORMAL, "Recovered", "it works", "recovered-1"));

    assertThat(events(cluster.key()))
        .extracting(RecordedEvent::reason)
        .containsExactlyInAnyOrder("PermanentError", "Recovered");
  }

  @Test
  void deduplicatesPerCluster() {
    ClusterResource one = createCluster();
    ClusterResource other = createCluster();

    recorder().record(one, OPENED);
    recorder().record(other, OPENED);

    assertThat(events(one.key())).hasSize(1);
    assertThat(events(other.key())).hasSize(1);
  }

  @Test
  void truncatesLongMessage() {
    ClusterResource cluster = createCluster();

    recorder()
        .record(cluster, new ClusterEvent(Severity.NORMAL, "Long", "ä€".repeat(2_000), "long-1"));

    assertThat(events(cluster.key()))
        .singleElement()
        .satisfies(reported -> assertThat(reported.message()).startsWith("ä€ä€"));
  }
}
