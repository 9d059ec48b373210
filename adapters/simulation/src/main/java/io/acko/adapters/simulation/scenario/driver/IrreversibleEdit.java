package io.acko.adapters.simulation.scenario.driver;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The valid edits whose effect a revert cannot undo. Every other mistake must be fully reversible.
 */
public enum IrreversibleEdit {
  /**
   * Settings that make the server drop records, or that consent to a loss. The simulation never
   * chooses them as a random mistake.
   */
  REMOVES_RECORDS("default-ttl|evict-\\w+-(memory-)?pct|cold-start-empty|cacheNamespaces"),

  /** A PVC cannot shrink. */
  LARGER_PVC("persistentVolume\\.size|storage\\.resources"),

  /**
   * Larger or additional data files must stay, because a server may have written to the new space.
   */
  MORE_FILE_SPACE("storage-engine\\.files?(ize)? ="),

  /** After an upgrade, the earlier minor version of the server may be unable to read the data. */
  NEWER_SERVER("image = \"aerospike:ce-8\\.[2-9]"),

  /** Settings that cannot change once the first servers have run with them. */
  FIXED_AT_CREATION(
      "cluster-name|heartbeat\\.port|podManagementPolicy|persistentVolume|\\.storage\\."
          + "|storage-engine(\\.file)? ="),

  /**
   * A mistyped name of an Aerospike namespace. The header of the data file stores that name, so the
   * corrected namespace needs a new file.
   */
  NAMESPACE_OF_FILE("namespaces\\[\\d]\\.name"),

  /**
   * Edits that add or remove pods. The revert can need an extra step from the user:
   *
   * <ul>
   *   <li>A removed pod leaves a PVC with stale data. The user deletes that PVC before the pod
   *       returns.
   *   <li>With one replica, an added pod takes the only copy of some records. The user raises the
   *       replication factor before removing that pod again.
   * </ul>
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
