package io.acko.domain.policy;

/** One thing the operator cares about; one package each, which knows no other concern. */
@FunctionalInterface
public interface ReconcilePolicy {

  /** Judges a situation; a pure function. */
  PolicyResult examine(ReconcileContext situation);
}
