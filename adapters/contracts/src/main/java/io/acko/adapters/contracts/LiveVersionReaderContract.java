package io.acko.adapters.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.kubernetes.LiveVersionReader;
import io.acko.application.port.kubernetes.LiveVersionReader.Read;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedResourceVersions;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The contract of every {@link LiveVersionReader} implementation. */
public abstract class LiveVersionReaderContract {
  protected abstract ContractEnvironment environment();

  protected abstract LiveVersionReader latest();

  @Test
  void readsVersionsOfClusterStatefulSetsAndPods() {
    ClusterResource cluster = environment().createCluster();
    ObservedObject set = environment().create(cluster.key(), Fixtures.statefulSet(cluster));
    String pod = cluster.names().pod(0, 0);
    environment().createPod(cluster.key(), pod, set.ref(), set.uid());

    assertThat(read(cluster).all())
        .containsEntry(cluster.names().self(), cluster.version())
        .containsEntry(set.ref(), environment().object(cluster.key(), set.ref()).get().version())
        .containsKey(new ObjectRef(ObjectKind.POD, pod))
        .hasSize(3);
  }

  @Test
  void seesChangeImmediately() {
    ClusterResource cluster = environment().createCluster();
    ObservedObject set = environment().create(cluster.key(), Fixtures.statefulSet(cluster));
    ObservedResourceVersions before = read(cluster);

    environment().touch(cluster.key());
    assertThat(before.firstDifference(read(cluster))).contains(cluster.names().self());

    ObservedResourceVersions between = read(cluster);
    environment().touch(cluster.key(), set.ref());
    assertThat(between.firstDifference(read(cluster))).contains(set.ref());
  }

  @Test
  void ignoresOtherClusters() {
    ClusterResource cluster = environment().createCluster();
    ClusterResource other = environment().createCluster();
    ObservedObject set = environment().create(other.key(), Fixtures.statefulSet(other));
    environment().createPod(other.key(), other.names().pod(0, 0), set.ref(), set.uid());

    assertThat(read(cluster).all()).containsOnlyKeys(cluster.names().self());
  }

  @Test
  void ignoresOtherKinds() {
    ClusterResource cluster = environment().createCluster();
    ObservedResourceVersions before = read(cluster);

    environment().create(cluster.key(), Fixtures.configMap(cluster, Map.of("a", "b")));

    assertThat(before.firstDifference(read(cluster))).isEmpty();
  }

  @Test
  void missingClusterHasNoVersions() {
    ClusterResource cluster = environment().createCluster();
    environment().deleteCluster(cluster.key());

    assertThat(read(cluster)).isEqualTo(ObservedResourceVersions.NONE);
  }

  @Test
  void includesPvcsAlsoDuringDeletion() {
    ClusterResource cluster = environment().createCluster(Map.of(), Set.of(ObjectNames.FINALIZER));
    ObservedObject claim = environment().create(cluster.key(), Fixtures.pvc(cluster));
    assertThat(read(cluster).all()).containsKey(claim.ref());

    environment().deleteCluster(cluster.key());

    assertThat(read(cluster).all()).containsKey(claim.ref());
  }

  private ObservedResourceVersions read(ClusterResource cluster) {
    assertThat(latest().read(cluster.key(), ObservedResourceVersions.NONE))
        .isInstanceOf(Read.class);
    return ((Read) latest().read(cluster.key(), ObservedResourceVersions.NONE)).versions();
  }
}
