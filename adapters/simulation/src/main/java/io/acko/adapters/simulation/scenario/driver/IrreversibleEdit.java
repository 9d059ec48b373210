package io.acko.adapters.simulation.scenario.driver;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The valid edits whose effect a revert cannot undo. Every other mistake must be fully reversible.
 * {@code testing.md} has the same list.
 */
public enum IrreversibleEdit {
  /** Settings that make the server drop records, or that consent to a loss. Never drawn. */
  REMOVES_RECORDS("default-ttl|evict-\\w+-(memory-)?pct|cold-start-empty|cacheNamespaces"),

  /** A PVC cannot shrink. */
  LARGER_PVC("persistentVolume\\.size|storage\\.resources"),

  /** A server may have written to the new space. */
  MORE_FILE_SPACE("storage-engine\\.files?(ize)? ="),

  /** An older minor version may be unable to read the data. */
  NEWER_SERVER("image = \"aerospike:ce-8\\.[2-9]"),

  /** What cannot change once the first servers have run with it. */
  FIXED_AT_CREATION(
      "cluster-name|heartbeat\\.port|podManagementPolicy|persistentVolume|\\.storage\\."
          + "|storage-engine(\\.file)? ="),

  /** The header of a data file names its namespace, so the correction needs a new file. */
  NAMESPACE_OF_FILE("namespaces\\[\\d]\\.name"),

  /**
   * A removed pod leaves a PVC with stale data, which the user deletes before the pod returns. With
   * one replica, an added pod takes the only copy of some records, so the user raises the
   * replication factor first.
   */
  OTHER_PODS("\\.size =|rackConfig(\\.racks(\\[\\d]\\.id)?)? =");

  private final Pattern fields;

  IrreversibleEdit(String fields) {
    this.fields = Pattern.compile(fields);
  }

  /** Returns whether the mistake edits a field that can have this effect. */
  public boolean matches(Mistake mistake) {
    return fields.matcher(mistake.change()).find();
  }

  /** Returns whether the revert of a mistake may be refused once the mistake has taken effect. */
  public static boolean mayStay(Mistake mistake, boolean atCreation) {
    return Stream.of(LARGER_PVC, MORE_FILE_SPACE, NEWER_SERVER)
            .anyMatch(one -> one.matches(mistake))
        || (atCreation
            && (FIXED_AT_CREATION.matches(mistake) || NAMESPACE_OF_FILE.matches(mistake)));
  }
}
