package io.acko.domain.plan;

import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import java.util.Optional;

/**
 * Whether the API server accepts a closed PDB, which is a PDB that allows no pod evictions.
 *
 * <p>The operator closes the PDB while an eviction would be unsafe. Some platforms have an
 * admission policy against such PDBs. A reconcile detects such a policy from a write or from a dry
 * run.
 */
public sealed interface PdbClosing {

  /** The API server has accepted the closed PDB. */
  record Admitted() implements PdbClosing {}

  /** A webhook or an admission policy has denied the closed PDB with this message. */
  record Denied(String message) implements PdbClosing {}

  /** The closed PDB was not sent, or the request failed for another reason. */
  record Unknown() implements PdbClosing {}

  /**
   * Returns what a dry run of the closed PDB shows. {@code failure} is empty if the API server
   * accepted the PDB.
   */
  static PdbClosing ofDryRun(Optional<Failure> failure) {
    return failure.map(PdbClosing::of).orElseGet(Admitted::new);
  }

  /** Returns what a write of the closed PDB shows. */
  static PdbClosing ofWrite(StepOutcome outcome) {
    if (outcome instanceof StepOutcome.Failed(Failure failure)) {
      return of(failure);
    }
    return outcome.succeeded() ? new Admitted() : new Unknown();
  }

  private static PdbClosing of(Failure failure) {
    return failure.reason() == FailureReason.WEBHOOK_DENIED
        ? new Denied(failure.message())
        : new Unknown();
  }
}
