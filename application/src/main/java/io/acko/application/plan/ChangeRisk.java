package io.acko.application.plan;

import io.acko.domain.disruption.facts.DataLossOverride;
import java.util.Collection;

/**
 * A risk that the user should know about before applying a change.
 *
 * @param where the affected pods, Aerospike namespace or parameter
 * @param what a description of the consequence
 */
public record ChangeRisk(Type type, String where, String what) {

  /** The kind of risk. */
  public enum Type {
    /** Reads or writes are temporarily unavailable. */
    DOWNTIME,
    /** Data could be lost. */
    DATA_LOSS,
    /**
     * An edit would evict records, so the operator applies it only if the user allows data loss.
     */
    NEEDS_CONSENT,
    /** Deleted records could return. */
    DELETED_RECORDS,
    /** The cluster has this risk already, and the change does not add to it. */
    EXISTING
  }

  /**
   * Applies the entries of the user's consent. If they cover record evictions, {@link
   * Type#NEEDS_CONSENT} becomes {@link Type#DATA_LOSS}, because the operator would no longer wait.
   * Any other risk is returned unchanged.
   */
  ChangeRisk withConsentFor(Collection<String> entries) {
    String namespace = where.replace("namespace ", "");
    boolean isAllowed =
        DataLossOverride.intends(entries, DataLossOverride.Loss.EVICTED_RECORDS.entries(namespace));
    return type == Type.NEEDS_CONSENT && isAllowed
        ? new ChangeRisk(Type.DATA_LOSS, where, what)
        : this;
  }
}
