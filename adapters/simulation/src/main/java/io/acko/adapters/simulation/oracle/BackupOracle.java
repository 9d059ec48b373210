package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.backup.SimulatedBackupStore;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.Uid;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks that a record which was backed up stays in the store until a person gives it up, that no
 * restore picks a backup from after a loss by itself, and that a copied restore starts no Job. It
 * reads the records in the store, and never the lineage.
 */
public final class BackupOracle implements Oracle {
  private static final String NAMESPACE = "test";

  private final SimulatedBackupStore store;
  private final OracleViolations violations;

  /** The last backup that had each record. */
  private final Map<String, String> backedUp = new TreeMap<>();

  /** The records from before any loss, until a person confirms a backup. */
  private final Set<String> original = new TreeSet<>();

  /** For each record that the application has deleted, the newest backup at that time. */
  private final Map<String, String> deletedAfter = new TreeMap<>();

  private final Set<String> seen = new TreeSet<>();
  private final Set<String> copies = new TreeSet<>();
  private String confirmed = "";

  public BackupOracle(
      SimulatedBackupStore store, List<String> original, OracleViolations violations) {
    this.store = store;
    this.original.addAll(original);
    this.violations = violations;
  }

  /** Gives up the records that only earlier backups have. */
  public void confirmed(String id) {
    confirmed = id;
    original.retainAll(store.keys(id, NAMESPACE));
  }

  /** Records that the application has deleted a record. */
  public void deleted(String key) {
    deletedAfter.put(key, store.directories().lastKey());
  }

  /** Records that a resource is the copy of one that has run. */
  public void copied(Uid resource) {
    copies.add(resource.text());
  }

  @Override
  public void changed(StoreChange change) {
    if (change.isOf(Kinds.JOB_POD)) {
      checkStore();
    } else if (change.isOf(Kinds.JOB)
        && change.after().owner().map(Uid::text).filter(copies::contains).isPresent()) {
      violations.report(this, "a copied resource runs again: " + change.key());
    } else if (change.isOf(BackupKind.RESTORE.kind())) {
      change
          .after()
          .body()
          .text("status", "backup", "id")
          .filter(store.complete()::contains)
          .filter(id -> !store.keys(id, NAMESPACE).containsAll(original))
          .ifPresent(
              id -> violations.report(this, "a restore picked " + id + ", from after a loss"));
    }
  }

  private void checkStore() {
    List<String> complete = store.complete();
    complete.stream().filter(seen::add).forEach(this::completed);
    backedUp.entrySet().stream()
        .filter(
            one -> !complete.contains(one.getValue()) && one.getValue().compareTo(confirmed) >= 0)
        .findFirst()
        .ifPresent(
            one ->
                violations.report(
                    this,
                    "the last backup of " + one.getKey() + " was deleted: " + one.getValue()));
  }

  /** A delete by the application is a loss only as part of a drop by over a third (ADR 0092). */
  private void completed(String id) {
    Set<String> keys = store.keys(id, NAMESPACE);
    keys.forEach(key -> backedUp.put(key, id));
    deletedAfter.forEach(
        (key, before) -> {
          String last = backedUp.getOrDefault(key, id);
          boolean deletedSince = !last.equals(id) && last.compareTo(before) <= 0;
          if (deletedSince && 3 * keys.size() >= 2 * store.keys(last, NAMESPACE).size()) {
            backedUp.remove(key);
            original.remove(key);
          }
        });
  }
}
