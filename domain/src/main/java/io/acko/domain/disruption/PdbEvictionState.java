package io.acko.domain.disruption;

import io.acko.domain.disruption.checks.DisruptionGuard;
import io.acko.domain.disruption.facts.NamespacePresence;
import io.acko.domain.disruption.facts.PodFacts;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.StableClusterSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides whether the PDB allows evictions.
 *
 * <p>Evictions have the same condition as the operator's own disruptions: the cluster is stable in
 * two observations some seconds apart. Kubernetes only counts ready pods, and a pod is ready while
 * it is still receiving migrations.
 */
public enum PdbEvictionState {
  /** Evictions are allowed up to the limit in the spec. */
  ALLOWED,
  /** Stability was observed once. The PDB keeps its previous value until stability is confirmed. */
  UNDECIDED,
  /**
   * No evictions: a disruption is pending or running, data is migrating, or the state is unknown.
   */
  BLOCKED;

  /** Decides from the observed cluster and from the history in its status. */
  public static PdbEvictionState of(SafetyContext context, ReconcileDelays delays) {
    PersistedOperatorState state = context.operatorState();
    // A cluster that has never formed has no data to protect. But a cluster also looks new if its
    // status was lost. This shortcut therefore does not apply while the data of a server is
    // unknown, as when a ready server does not respond.
    if (context.neverFormed()
        && context.observed().servers().stream()
            .noneMatch(server -> context.facts(server.pod()).data() == PodFacts.Data.UNKNOWN)) {
      return ALLOWED;
    }
    // The journal lists the operator's unfinished disruptions. Every entry blocks here, except a
    // scale-down that has started. Verifying its record counts stops no pod.
    if (!state.journal().entries().equals(state.journal().scaleDown().stream().toList())
        || state.hibernation().isPresent()
        // While a namespace is being added or removed, a single pod may hold all its records.
        || NamespacePresence.differ(context)) {
      return BLOCKED;
    }
    // A scale-down is normally verified at the first stable observation. If it is still in the
    // journal, the PDB keeps blocking until stability is confirmed.
    PdbEvictionState unconfirmed = state.journal().scaleDown().isPresent() ? BLOCKED : UNDECIDED;
    return DisruptionGuard.stableKey(context)
        .map(
            key ->
                isSeenTwice(context, key, delays) && !hadMissingMember(context)
                    ? ALLOWED
                    : unconfirmed)
        .orElse(BLOCKED);
  }

  /**
   * Returns whether the status still lists a member as missing. After repeated outages, it does so
   * until the member has been back for a while. This reveals a node that responds only now and
   * then, although its cluster key stays the same.
   */
  private static boolean hadMissingMember(SafetyContext context) {
    return context.observed().resource().status().members().entrySet().stream()
        .anyMatch(one -> one.getValue().isMissing() && context.members().contains(one.getKey()));
  }

  private static boolean isSeenTwice(SafetyContext context, String key, ReconcileDelays delays) {
    StableClusterSnapshot seen =
        new StableClusterSnapshot(key, context.uids(context.members()), context.now());
    return context
        .operatorState()
        .disruption()
        .lastStable()
        .filter(seen::isSameAs)
        .map(stable -> stable.since().plus(delays.stabilityWindow(context.observed().resource())))
        .filter(confirmed -> !confirmed.isAfter(context.now()))
        .isPresent();
  }

  /** Returns the time until stability can be confirmed; empty once that time has passed. */
  public static Optional<Duration> untilConfirmation(
      PersistedOperatorState state, Instant now, Duration window) {
    return state
        .disruption()
        .lastStable()
        .map(stable -> Duration.between(now, stable.since().plus(window)))
        .filter(Duration::isPositive);
  }
}
