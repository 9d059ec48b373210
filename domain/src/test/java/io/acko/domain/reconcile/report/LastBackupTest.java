package io.acko.domain.reconcile.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.BackupFixtures;
import io.acko.domain.Clusters;
import io.acko.domain.TestCluster;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.LastBackup;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class LastBackupTest {
  private static final Instant EARLIER = Clusters.NOON.minusSeconds(3600);

  private final TestCluster cluster = TestCluster.stable(3);

  @Test
  void reportsTheNewestCompletedBackupAtOnce() {
    cluster.reconcile();
    cluster
        .withBackups(
            completed("a", Clusters.UID, EARLIER),
            completed("z", Clusters.UID, EARLIER.minusSeconds(1)),
            BackupFixtures.backup("failed", BackupFixtures.status(BackupPhase.FAILED, "")),
            BackupFixtures.restore(
                "restore", BackupFixtures.completed(Clusters.UID, Clusters.NOON)))
        .reconcile();

    assertThat(cluster.status().lastBackup())
        .contains(new LastBackup("a", EARLIER, EARLIER.plusSeconds(60), BackupFixtures.LOCATION));
  }

  @Test
  void survivesTheDeletionOfItsResource() {
    cluster.withBackups(completed("new", Clusters.UID, Clusters.NOON)).reconcile();
    cluster.withBackups(completed("old", Clusters.UID, EARLIER)).reconcile();

    assertThat(cluster.status().lastBackup().map(LastBackup::name)).contains("new");
  }

  @Test
  void ignoresBackupsOfFormerCluster() {
    cluster.withBackups(completed("a", new Uid("former"), EARLIER)).reconcile();

    assertThat(cluster.status().lastBackup()).isEmpty();
  }

  private static BackupResource completed(String name, Uid cluster, Instant start) {
    return BackupFixtures.backup(name, BackupFixtures.completed(cluster, start));
  }
}
