package io.acko.adapters.simulation.kubernetes;

/**
 * One change in the store.
 *
 * @param before the previous object; equal to {@code after} for a create
 * @param after the new object; the last version for a delete
 */
public record StoreChange(Kind kind, StoreWriter by, StoredObject before, StoredObject after) {
  /** The watch event type. */
  public enum Kind {
    ADDED,
    MODIFIED,
    DELETED
  }

  public ObjectKey key() {
    return after.key();
  }

  public boolean isOf(String kindOfObject) {
    return after.key().kind().equals(kindOfObject);
  }

  /** Returns whether the object is terminating or deleted after this change. */
  public boolean isRemoved() {
    return after.terminating() || kind == Kind.DELETED;
  }

  /** Returns whether the object is a pod other than a preflight pod. */
  public boolean isOfDatabasePod() {
    return isOf(Kinds.POD) && !after.isPreflightPod();
  }

  /** Receives every change synchronously. */
  public interface Listener {
    void changed(StoreChange change);
  }
}
