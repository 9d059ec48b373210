package io.acko.adapters.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.kubernetes.ClusterReader;
import io.acko.application.port.kubernetes.ClusterReader.Event;
import io.acko.application.port.kubernetes.EventRecorder;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.ClusterStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The contract of every {@link ClusterReader} implementation. */
public abstract class ClusterReaderContract {
  private static final ClusterStatus RECONCILED =
      ClusterStatus.NONE.withLastReconcileTime(Optional.of(Instant.parse("2026-01-02T03:04:05Z")));

  protected abstract ContractEnvironment environment();

  protected abstract ClusterReader records();

  protected abstract EventRecorder recorder();

  @Test
  void readsCompleteCluster() {
    ClusterResource cluster = environment().createCluster(Map.of("mine", "kept"), Set.of());
    environment().writeStatus(cluster.key(), RECONCILED);

    JsonObject object = stored(cluster.key()).orElseThrow();

    assertThat(object.text("kind")).contains("AerospikeCluster");
    assertThat(object.text("metadata", "name")).contains(cluster.key().name());
    assertThat(object.text("metadata", "uid")).contains(cluster.uid().text());
    assertThat(object.text("metadata", "resourceVersion"))
        .contains(environment().cluster(cluster.key()).orElseThrow().version().text());
    assertThat(object.text("metadata", "annotations", "mine")).contains("kept");
    assertThat(object.text("spec", "size")).contains("1");
    assertThat(object.text("status", "lastReconcileTime")).contains("2026-01-02T03:04:05Z");
  }

  @Test
  void listsClustersOfOneNamespaceOrOfAll() {
    ClusterResource cluster = environment().createCluster();

    assertThat(listedUids(Optional.of(cluster.key().namespace()))).contains(cluster.uid().text());
    assertThat(listedUids(Optional.empty())).contains(cluster.uid().text());
    assertThat(listedUids(Optional.of("elsewhere"))).isEmpty();
  }

  private List<String> listedUids(Optional<String> namespace) {
    return records().list(namespace).known().orElseThrow().stream()
        .map(object -> object.text("metadata", "uid").orElseThrow())
        .toList();
  }

  @Test
  void reportsMissingClusterAsNotFound() {
    String namespace = environment().createCluster().key().namespace();

    assertThat(stored(new ClusterKey(namespace, "missing"))).isEmpty();
  }

  @Test
  void readsOnlyEventsOfGivenCluster() {
    ClusterResource one = environment().createCluster();
    ClusterResource other = environment().createCluster();
    recorder()
        .record(
            one, new ClusterEvent(ClusterEvent.Severity.WARNING, "Opened", "stopped", "opened-1"));
    recorder()
        .record(
            other, new ClusterEvent(ClusterEvent.Severity.NORMAL, "Created", "made", "created-1"));

    assertThat(known(records().events(one.key(), one.uid())))
        .singleElement()
        .satisfies(
            reported -> {
              assertThat(reported.severity()).isEqualTo(ClusterEvent.Severity.WARNING);
              assertThat(reported.reason()).isEqualTo("Opened");
              assertThat(reported.message()).isEqualTo("stopped");
            });
  }

  @Test
  void recreatedClusterHasNoEvents() {
    ClusterResource old = environment().createCluster();
    recorder()
        .record(old, new ClusterEvent(ClusterEvent.Severity.NORMAL, "Created", "made", "old-1"));
    ClusterResource recreated = environment().recreate(old.key());

    List<Event> none = known(records().events(recreated.key(), recreated.uid()));

    assertThat(none).isEmpty();
  }

  @Test
  void readsNodesOnlyOfGivenClustersPods() {
    ClusterResource one = environment().createCluster();
    ClusterResource other = environment().createCluster();
    ObservedObject set = environment().create(one.key(), Fixtures.statefulSet(one));
    String pod = one.names().pod(0, 0);
    environment().createPod(one.key(), pod, set.ref(), set.uid());

    assertThat(known(records().podNodes(one.key())))
        .containsOnlyKeys(pod)
        .allSatisfy((_, node) -> assertThat(node).isNotBlank().isNotEqualTo(pod));
    assertThat(known(records().podNodes(other.key()))).isEmpty();
  }

  private Optional<JsonObject> stored(ClusterKey key) {
    ReadResult<JsonObject> result = records().stored(key);
    assertThat(result).isNotInstanceOf(ReadResult.Unknown.class);
    return result.found();
  }

  private static <T> T known(Reading<T> reading) {
    return reading.known().orElseThrow(() -> new AssertionError(reading.toString()));
  }
}
