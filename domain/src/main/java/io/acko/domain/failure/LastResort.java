package io.acko.domain.failure;

import java.util.Optional;

/**
 * A way out of a problem that can lose data or that skips a safety check, such as deleting a PVC.
 *
 * <p>Conditions, events and the headline do not show last resorts, so that the first thing a user
 * reads in an incident is safe to do. {@code status.problems} has them, and {@code acko status}
 * prints them last.
 *
 * @param step when to take this way and what to do, as a clause without a full stop
 * @param command the shell command that performs the step, if there is one
 * @param cost what the user loses or risks, as a clause
 */
public record LastResort(String step, Optional<String> command, String cost) {
  /** Switches off the preflight after a failure that may be unrelated to the change. */
  public static final LastResort SKIP_PREFLIGHT =
      new LastResort(
          "if you know that a database pod can start, set spec.lifecycle.preflight to false",
          "changes are applied untested, and a restarted pod stays down if it cannot start");

  /** The cost of giving up a pod or its storage. */
  public static final String LOSES_ONLY_COPIES =
      "you give up every record of which no other pod has a current copy";

  /** The cost of a start from old files, and of a restore. */
  public static final String DELETES_RETURN = "deleted records can return";

  /** Ends an advice that has the cost {@link #DELETES_RETURN}. */
  public static final String ALTHOUGH_DELETES_RETURN = ", although " + DELETES_RETURN;

  /** The cost of deleting an unready pod without the safety checks. */
  public static final String DELETES_POD =
      "this loses the records that only this pod holds outside a PVC, or in a data file that the spec no longer uses. If the pod keeps its storage, "
          + DELETES_RETURN;

  /** The cost of deleting a pod while the operator does not know where the replicas are. */
  public static final String DELETES_UNKNOWN_POD =
      "the pod may hold the last replica of some records. If it keeps its storage, "
          + DELETES_RETURN;

  /** The cost of listing an Aerospike namespace as a cache. */
  public static final String UNPROTECTS_CACHE =
      "the operator no longer protects its records in any change or drain, and " + DELETES_RETURN;

  /** The cost of setting {@code min-cluster-size} to 1. */
  public static final String SERVES_INCOMPLETE =
      "the records of the missing pods read as absent or outdated, an update of such a record loses data, and "
          + DELETES_RETURN
          + ". The protection stays off until you remove the setting";

  /** Creates a last resort that has no command. */
  public LastResort(String step, String cost) {
    this(step, Optional.empty(), cost);
  }

  /** Creates a last resort with the command that performs it. */
  public LastResort(String step, String command, String cost) {
    this(step, Optional.of(command), cost);
  }

  /** Returns the step and its command in one line. */
  public String text() {
    return step + command.map(": "::concat).orElse("");
  }
}
