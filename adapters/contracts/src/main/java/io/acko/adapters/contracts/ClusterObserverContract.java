package io.acko.adapters.contracts;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.spec.BackupKey;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The contract of every {@link ClusterObserver} implementation. */
public abstract class ClusterObserverContract {
  /** The maximum number of calls to {@link ContractEnvironment#letTimePass} in one wait. */
  private static final int TIMEOUT = 300;

  protected abstract ContractEnvironment environment();

  protected abstract ClusterObserver observer();

  @Test
  void observesResource() {
    ClusterResource cluster = environment().createCluster();

    assertThat(sees(cluster, _ -> true).resource()).isEqualTo(cluster);
  }

  @Test
  void reportsMissingResourceAsNotFound() {
    ClusterResource cluster = environment().createCluster();
    sees(cluster, _ -> true);
    ClusterKey missing = new ClusterKey(cluster.key().namespace(), "missing");

    assertThat(observer().observe(missing)).isInstanceOf(ReadResult.NotFound.class);
    environment().deleteCluster(cluster.key());

    eventually(cluster, ReadResult.NotFound.class::isInstance);
  }

  @Test
  void observesResourceUpdate() {
    ClusterResource cluster = environment().createCluster();
    sees(cluster, _ -> true);

    environment().touch(cluster.key());

    sees(cluster, view -> view.resource().annotations().containsKey(ContractEnvironment.TOUCHED));
  }

  @Test
  void observesOwnedObject() {
    ClusterResource cluster = environment().createCluster();
    ObservedObject written =
        environment().create(cluster.key(), Fixtures.configMap(cluster, Map.of("a", "b")));

    ObservedObject seen =
        sees(cluster, view -> view.object(written.ref()).isPresent())
            .object(written.ref())
            .orElseThrow();

    assertThat(seen.uid()).isEqualTo(written.uid());
    assertThat(seen.version()).isEqualTo(written.version());
    assertThat(seen.owner()).contains(cluster.uid());
    assertThat(seen.terminating()).isFalse();
    assertThat(seen.body().map("data").texts()).isEqualTo(Map.of("a", "b"));
    assertThat(Fixtures.configMap(cluster, Map.of("a", "b")).matches(seen)).isTrue();
  }

  @Test
  void ignoresObjectWithAnotherOwner() {
    ClusterResource cluster = environment().createCluster();
    ClusterResource other = environment().createCluster();
    environment().create(cluster.key(), Fixtures.unownedConfigMap(cluster));
    ObservedObject others = environment().create(other.key(), Fixtures.configMap(other, Map.of()));

    // Once the later object is visible, the cache has also received the earlier one.
    sees(other, view -> view.object(others.ref()).isPresent());

    assertThat(sees(cluster, _ -> true).objects()).isEmpty();
  }

  @Test
  @Tag("B198")
  void observesOwnerlessStatefulSetAndItsPods() {
    ClusterResource cluster = environment().createCluster();
    Manifest owned = Fixtures.statefulSet(cluster);
    JsonObject metadata = owned.body().map("metadata").without("ownerReferences");
    ObservedObject set =
        environment()
            .create(
                cluster.key(), new Manifest(owned.ref(), owned.body().with("metadata", metadata)));
    environment().createPod(cluster.key(), cluster.names().pod(0, 0), set.ref(), set.uid());

    ObservedCluster view = sees(cluster, seen -> seen.pods().size() == 1);

    assertThat(view.object(set.ref()).orElseThrow().owner()).isEmpty();
  }

  @Test
  void observesPodThroughItsStatefulSet() {
    ClusterResource cluster = environment().createCluster();
    ObservedObject set = environment().create(cluster.key(), Fixtures.statefulSet(cluster));
    WritePrecondition second =
        environment().createPod(cluster.key(), cluster.names().pod(0, 1), set.ref(), set.uid());
    WritePrecondition first =
        environment().createPod(cluster.key(), cluster.names().pod(0, 0), set.ref(), set.uid());

    ObservedCluster view =
        sees(cluster, seen -> seen.pods().stream().filter(ObservedPod::ready).count() == 2);

    assertThat(view.pods())
        .extracting(ObservedPod::name)
        .containsExactly(cluster.names().pod(0, 0), cluster.names().pod(0, 1));
    assertThat(view.pods()).extracting(ObservedPod::uid).containsExactly(first.uid(), second.uid());
    assertThat(view.pods()).noneMatch(ObservedPod::terminating);
  }

  @Test
  void observesPvcByLabel() {
    ClusterResource cluster = environment().createCluster();
    ClusterResource other = environment().createCluster();
    ObservedObject claim = environment().create(cluster.key(), Fixtures.pvc(cluster));
    ObservedObject others = environment().create(other.key(), Fixtures.pvc(other));

    ObservedObject seen =
        sees(cluster, view -> view.object(claim.ref()).isPresent())
            .object(claim.ref())
            .orElseThrow();

    assertThat(seen.uid()).isEqualTo(claim.uid());
    assertThat(seen.owner()).isEmpty();
    assertThat(sees(other, view -> view.object(others.ref()).isPresent()).objects())
        .containsOnlyKeys(others.ref());
  }

  @ParameterizedTest
  @CsvSource({"BACKUP, destination", "RESTORE, source"})
  void observesBackupResourceByClusterName(BackupKind kind, String locationField) {
    ClusterResource cluster = environment().createCluster();
    ClusterResource other = environment().createCluster();
    String name = cluster.key().name();
    JsonObject spec =
        JsonObject.of("clusterName", name)
            .with(locationField, JsonObject.of("pvc", JsonObject.of("claimName", "backups")));
    ObjectRef ref = new ObjectRef(ObjectKind.of(kind), name);
    environment()
        .create(
            cluster.key(),
            Manifest.owned(cluster, ref, Map.of(), JsonObject.EMPTY, JsonObject.of("spec", spec)));

    assertThat(sees(cluster, view -> !view.kubernetes().backups().isEmpty()).kubernetes().backups())
        .extracting(one -> one.metadata().key())
        .containsExactly(new BackupKey(kind, cluster.key().namespace(), name));
    assertThat(sees(other, _ -> true).kubernetes().backups()).isEmpty();
  }

  @Test
  void reportsSyncedVersionOfEveryKind() {
    ClusterResource cluster = environment().createCluster();
    ObservedObject written =
        environment().create(cluster.key(), Fixtures.configMap(cluster, Map.of()));

    ObservedCluster view = sees(cluster, seen -> seen.object(written.ref()).isPresent());

    assertThat(view.kubernetes().seenUpTo().keySet())
        .containsExactlyInAnyOrderElementsOf(ObjectKind.watched());
    // The synced version is a lower bound, so it can follow the object with a delay.
    sees(
        cluster,
        seen -> {
          ResourceVersion upTo = seen.kubernetes().seenUpTo().get(ObjectKind.CONFIG_MAP);
          return requireNonNull(upTo).isAtLeast(written.version());
        });
  }

  /**
   * Observes the cluster until it is found and matches the condition. Fails the test on a timeout.
   */
  private ObservedCluster sees(ClusterResource cluster, Predicate<ObservedCluster> what) {
    return eventually(
            cluster,
            sighting ->
                sighting instanceof ReadResult.Found(ObservedCluster view) && what.test(view))
        .found()
        .orElseThrow();
  }

  private ReadResult<ObservedCluster> eventually(
      ClusterResource cluster, Predicate<ReadResult<ObservedCluster>> what) {
    ReadResult<ObservedCluster> sighting = observer().observe(cluster.key());
    for (int i = 0; i < TIMEOUT && !what.test(sighting); i++) {
      environment().letTimePass();
      sighting = observer().observe(cluster.key());
    }
    assertThat(sighting).matches(what);
    return sighting;
  }
}
