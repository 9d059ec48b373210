package io.acko.domain.backup;

import static io.acko.domain.backup.ScheduledStore.CLUSTER;
import static io.acko.domain.backup.ScheduledStore.FOREIGN;
import static io.acko.domain.backup.ScheduledStore.SCHEDULE;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.FindingsFile;
import io.acko.domain.PropertySeed;
import io.acko.domain.backup.ScheduledStore.Damage;
import io.acko.domain.backup.job.JobResult;
import io.acko.domain.spec.BackupId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Runs random histories, and judges them by what really happened to the data. For more of them, set
 * {@code -Dhistories=1000}.
 */
class BackupHistoryPropertyTest {
  private static final int SEEDS = Integer.getInteger("histories", 20);
  private static final int STEPS = 20;

  private static void forEachSeed(Consumer<SplittableRandom> property) {
    for (long seed = PropertySeed.VALUE; seed < PropertySeed.VALUE + SEEDS; seed++) {
      try {
        property.accept(new SplittableRandom(seed));
      } catch (AssertionError | RuntimeException failure) {
        // These properties guard the last good backup, so a failure must block a release.
        String replay = "BackupHistoryPropertyTest fails with -Dproperty.seed=" + seed;
        FindingsFile.add(FindingsFile.BLOCKING, replay + ": " + failure + "\n");
        throw new AssertionError(replay, failure);
      }
    }
  }

  @Test
  void noHistoryLosesItsLastGoodBackupOrRestoresAWrongOne() {
    Set<String> outcomes = new HashSet<>();
    forEachSeed(random -> new RandomHistory(random, outcomes).run());

    // A random seed may miss an outcome by chance.
    if (PropertySeed.VALUE == 1) {
      assertThat(outcomes)
          .contains(
              "deleted", "kept", "found", "BackupDamaged", "BackupNotFound", "afterUnreadable");
    }
  }

  @Test
  void lossInToleratedStepsIsCaughtWhileTheFullBackupIsStored() {
    forEachSeed(
        random -> {
          ScheduledStore store = new ScheduledStore();
          BackupId full = store.backUp(1000);
          // Each step is tolerated, but not maxCount of them together.
          int maxCount = random.nextInt(2, 5);
          long records = 1000;
          for (int step = 0; step < 6; step++) {
            records = records * random.nextInt(68, 70 + 5 * maxCount) / 100;
            store.backUp(records);
            store.retain(maxCount);
          }

          assertThat(store.backups()).contains(full);
          assertThat(store.retain(maxCount).unconfirmed()).isPresent();
        });
  }

  @Test
  void eachRecoveredDipKeepsExactlyTheLastBackupFromBeforeIt() {
    forEachSeed(
        random -> {
          ScheduledStore store = new ScheduledStore();
          int maxCount = random.nextInt(1, 4);
          List<BackupId> full = new ArrayList<>(List.of(store.backUp(1000)));
          List<BackupId> kept = new ArrayList<>();
          for (int dips = random.nextInt(1, 3); dips > 0; dips--) {
            kept.add(full.getLast());
            for (int low = random.nextInt(1, 3); low > 0; low--) {
              store.backUp(random.nextInt(600));
              assertThat(store.retain(maxCount).unconfirmed()).isPresent();
            }
            for (int more = maxCount + random.nextInt(2); more > 0; more--) {
              full.add(store.backUp(random.nextInt(900, 1100)));
              assertThat(store.retain(maxCount).unconfirmed()).isEmpty();
            }
          }

          List<BackupId> expected = new ArrayList<>(kept);
          expected.addAll(full.subList(full.size() - maxCount, full.size()));
          assertThat(store.backups()).isEqualTo(expected);
          assertThat(store.retain(maxCount).kept()).isEqualTo(kept);
        });
  }

  /**
   * What a backup of the cluster really has.
   *
   * @param data changes with each loss, and returns with a restore
   * @param losses the number of losses before it
   */
  private record Truth(BackupId id, long records, int data, int losses, boolean hasAllBins) {}

  private static final class RandomHistory {
    private final SplittableRandom random;
    private final Set<String> outcomes;
    private final int maxCount;
    private final ScheduledStore store = new ScheduledStore();

    /** Oldest first, without those dated in the future. */
    private final List<Truth> taken = new ArrayList<>();

    /** Foreign, manual and unreadable backups, and those dated in the future. */
    private final Set<BackupId> untouchable = new HashSet<>();

    private final Set<BackupId> unreadable = new HashSet<>();
    private long records = 1000;
    private int data;
    private int losses;
    private boolean restored;

    /** The data of the first backup, or of the last confirmed one. */
    private Optional<Integer> accepted = Optional.empty();

    private String confirmed = "";

    RandomHistory(SplittableRandom random, Set<String> outcomes) {
      this.random = random;
      this.outcomes = outcomes;
      this.maxCount = random.nextInt(1, 4);
    }

    void run() {
      for (int step = 0; step < STEPS; step++) {
        switch (random.nextInt(24)) {
          case 0, 1 -> records = records * random.nextInt(68, 90) / 100;
          case 2, 3 -> records = random.nextInt(2) * records / 2;
          case 4, 5, 6, 7 -> records = random.nextInt(1000, 1300);
          case 8 -> lose(store::reportLoss);
          case 9 -> lose(store::recreateCluster);
          case 10, 11 -> restore();
          case 12, 13, 14 -> confirm();
          case 15, 16 -> damage();
          case 17 -> untouchable.add(store.backUp(FOREIGN, SCHEDULE, Duration.ZERO, 5000));
          case 18 -> backUpWithWrongClock();
          case 19 -> store.attempt(CLUSTER, SCHEDULE, Duration.ZERO);
          case 20 -> untouchable.add(backUp("manual"));
          case 21, 22 -> store.missingBins = 1 - store.missingBins;
          default -> {}
        }
        if (random.nextInt(3) > 0) {
          backUp(SCHEDULE);
        }
        checkRetention();
        checkRestore();
      }
    }

    private BackupId backUp(String owner) {
      boolean followsUnreadable = !taken.isEmpty() && unreadable.contains(taken.getLast().id());
      BackupId id = store.backUp(CLUSTER, owner, Duration.ZERO, records);
      if (followsUnreadable && !restored) {
        outcomes.add("afterUnreadable");
        assertThat(store.state(id).isGood()).as("%s follows an unreadable backup", id).isFalse();
      }
      taken.add(new Truth(id, records, data, losses, store.missingBins == 0));
      accepted = Optional.of(accepted.orElse(data));
      restored = false;
      return id;
    }

    private void backUpWithWrongClock() {
      untouchable.add(store.backUp(CLUSTER, SCHEDULE, Duration.ofDays(365), records));
      accepted = Optional.of(accepted.orElse(data));
    }

    private void lose(Runnable report) {
      report.run();
      data = ++losses;
      restored = false;
      records = random.nextInt(2) * records;
    }

    private void restore() {
      if (store.find() instanceof JobResult.Found(var backup)) {
        store.restore(backup.id());
        records = backup.records();
        data = truth(backup.id()).data();
        restored = true;
      }
    }

    private void confirm() {
      if (taken.isEmpty() || unreadable.contains(taken.getLast().id())) {
        return;
      }
      Truth newest = taken.getLast();
      if (!newest.hasAllBins()) {
        return;
      }
      assertThat(store.confirm(newest.id()).unconfirmed()).isEmpty();
      confirmed = newest.id().text();
      accepted = Optional.of(newest.data());
      if (newest.losses() == losses) {
        // A restore since then has only added records.
        data = newest.data();
      }
    }

    private void damage() {
      List<BackupId> intact =
          store.backups().stream().filter(id -> !unreadable.contains(id)).toList();
      if (intact.isEmpty()) {
        return;
      }
      BackupId id = intact.get(random.nextInt(intact.size()));
      store.damage(id, Damage.values()[random.nextInt(Damage.values().length)]);
      unreadable.add(id);
      untouchable.add(id);
    }

    /** Unless a person has given it up, a deleted backup leaves a newer one with its data. */
    private void checkRetention() {
      List<BackupId> before = store.backups();
      if (!store.retain(maxCount).kept().isEmpty()) {
        outcomes.add("kept");
      }
      List<BackupId> after = store.backups();
      assertThat(after).containsAll(untouchable);
      List<Truth> remaining =
          taken.stream()
              .filter(one -> after.contains(one.id()) && !unreadable.contains(one.id()))
              .toList();
      for (BackupId id : before) {
        if (!after.contains(id)) {
          outcomes.add("deleted");
          assertThat(remaining).as("replace %s", id).anyMatch(one -> replaces(one, truth(id)));
        }
      }
    }

    private boolean replaces(Truth newer, Truth deleted) {
      boolean givenUp = deleted.id().text().compareTo(confirmed) < 0;
      boolean hasItsData =
          newer.data() == deleted.data() && 3 * newer.records() >= 2 * deleted.records();
      return newer.id().compareTo(deleted.id()) > 0
          && newer.hasAllBins()
          && (givenUp || hasItsData);
    }

    /** A restore picks the accepted data, or fails for a reason in the cluster's own backups. */
    private void checkRestore() {
      JobResult result = store.find();
      List<BackupId> ownUnreadable =
          taken.stream().map(Truth::id).filter(unreadable::contains).toList();
      if (result instanceof JobResult.Found(var backup)) {
        outcomes.add("found");
        assertThat(truth(backup.id()).hasAllBins()).isTrue();
        assertThat(accepted).contains(truth(backup.id()).data());
        assertThat(ownUnreadable).allMatch(id -> id.compareTo(backup.id()) < 0);
      } else if (result instanceof JobResult.Failed(var failure)) {
        outcomes.add(failure.reason().text());
        assertThat(failure.reason().text())
            .isEqualTo(ownUnreadable.isEmpty() ? "BackupNotFound" : "BackupDamaged");
      } else {
        assertThat(store.backups()).isEmpty();
      }
    }

    private Truth truth(BackupId id) {
      return taken.stream().filter(one -> one.id().equals(id)).findAny().orElseThrow();
    }
  }
}
