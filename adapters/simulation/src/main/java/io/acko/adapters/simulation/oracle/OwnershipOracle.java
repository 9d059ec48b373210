package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Uid;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that the operator writes only to objects that a cluster owns and leaves nothing behind.
 *
 * <p>If a former cluster had the same name, the operator may adopt that cluster's PVCs and
 * ownerless objects. The operator may also delete that cluster's PVCs if they were never bound. A
 * stale read may cause writes for a deleted cluster; garbage collection removes those objects.
 */
public final class OwnershipOracle implements Oracle {
  private final ObjectStore store;
  private final OracleViolations violations;
  private final Set<Uid> clusters = new LinkedHashSet<>();

  public OwnershipOracle(ObjectStore store, OracleViolations violations) {
    this.store = store;
    this.violations = violations;
  }

  @Override
  public void changed(StoreChange change) {
    if (change.isOf(Kinds.CLUSTER)) {
      clusters.add(change.after().uid());
    }
    boolean part = !change.isOf(Kinds.CLUSTER) && !change.isOf(Kinds.EVENT);
    boolean owned =
        change.isOf(Kinds.PVC)
            ? isOfACluster(change.before())
                || (change.isRemoved() && wasNeverBound(change.before()))
                || (change.kind() == StoreChange.Kind.MODIFIED && isTakenOver(change))
            : isOwned(change.before()) || isLate(change) || isAdopted(change);
    if (part && change.by() == StoreWriter.OPERATOR && !owned) {
      violations.reportBlocking(
          this, change.kind() + " of " + change.key() + ", which no cluster owns");
    }
  }

  private static boolean wasNeverBound(StoredObject claim) {
    return claim.body().text("status", "phase").orElse("Pending").equals("Pending");
  }

  /**
   * Whether an existing cluster adopts an ownerless object that is labeled with the cluster's name.
   */
  private boolean isAdopted(StoreChange change) {
    return change.before().owner().isEmpty()
        && store.list(Kinds.CLUSTER).stream()
            .filter(cluster -> !cluster.terminating())
            .anyMatch(
                cluster ->
                    change.after().owner().equals(Optional.of(cluster.uid()))
                        && change
                            .before()
                            .label(ObjectNames.INSTANCE_LABEL)
                            .equals(Optional.of(cluster.key().name())));
  }

  /**
   * Whether the change creates or updates an object for a cluster that has existed during the run,
   * without changing the owner. After a stale read, that cluster may already be deleted.
   */
  private boolean isLate(StoreChange change) {
    return change.kind() != StoreChange.Kind.DELETED
        && change.before().owner().equals(change.after().owner())
        && change.after().owner().filter(clusters::contains).isPresent();
  }

  /** Requires that a deleted cluster leaves only the PVCs that are retained. */
  public void requireNothingLeft() {
    store.everything().stream()
        .filter(object -> object.owner().isPresent())
        .findFirst()
        .ifPresent(object -> violations.reportNonBlocking(this, object.key() + " is left behind"));
    store.list(Kinds.PVC).stream()
        .filter(claim -> claim.annotation(ObjectNames.CASCADE_DELETE).equals(Optional.of("true")))
        .forEach(claim -> violations.reportNonBlocking(this, claim.key() + " is left behind"));
    store
        .list(Kinds.CLUSTER)
        .forEach(cluster -> violations.reportBlocking(this, cluster.key() + " was not deleted"));
  }

  /**
   * Whether the PVC belongs to an existing cluster. Compares the label with the cluster's UID, or
   * the label with the cluster's name if the PVC has no UID label.
   */
  private boolean isOfACluster(StoredObject claim) {
    Optional<String> uidLabel = claim.label(ObjectNames.CLUSTER_UID_LABEL);
    Optional<String> named = claim.label(ObjectNames.INSTANCE_LABEL);
    return store.list(Kinds.CLUSTER).stream()
        .anyMatch(
            one ->
                uidLabel
                    .map(uid -> uid.equals(one.uid().text()))
                    .orElse(named.equals(Optional.of(one.key().name()))));
  }

  /**
   * Whether the change adopts a PVC of a former cluster with the same name. The adopting cluster
   * may itself be deleted by now, because no precondition on the PVC can check that the cluster
   * still exists.
   */
  private boolean isTakenOver(StoreChange change) {
    Optional<String> former = change.before().label(ObjectNames.CLUSTER_UID_LABEL);
    boolean isHad =
        store.list(Kinds.CLUSTER).stream()
            .anyMatch(one -> former.equals(Optional.of(one.uid().text())));
    return !isHad
        && !change.after().terminating()
        && change
            .before()
            .label(ObjectNames.INSTANCE_LABEL)
            .equals(change.after().label(ObjectNames.INSTANCE_LABEL))
        && change
            .after()
            .label(ObjectNames.CLUSTER_UID_LABEL)
            .map(Uid::new)
            .filter(clusters::contains)
            .isPresent();
  }

  private boolean isOwned(StoredObject object) {
    return object
        .owner()
        .filter(
            owner -> {
              boolean byCluster =
                  store.list(Kinds.CLUSTER).stream().anyMatch(one -> one.uid().equals(owner));
              return byCluster || object.key().kind().equals(Kinds.POD);
            })
        .isPresent();
  }
}
