package io.acko.domain.observation;

import java.util.Optional;

/**
 * The state of the init container that empties a pod's storage for a refill.
 *
 * <p>A refill is a restart in which the pod returns with empty storage and gets its records from
 * the other replicas.
 *
 * @param command the operator's command for the init container; empty until the operator sets a
 *     command
 * @param report the termination message of the init container; absent until the container has
 *     succeeded
 */
public record ObservedRefill(String command, Optional<String> report) {
  /**
   * The command that lets the server start with its stored records. Once set, this command is
   * final.
   */
  public static final String KEEP = "keep";

  /** The first word of the command that authorizes the container to empty the storage. */
  public static final String REFILL = "refill";

  /** The report after the storage was emptied. Any other report says why the storage was kept. */
  public static final String EMPTIED = "emptied";

  public boolean isAuthorized() {
    return command.startsWith(REFILL + " ");
  }

  public boolean isEmptied() {
    return report.equals(Optional.of(EMPTIED));
  }
}
