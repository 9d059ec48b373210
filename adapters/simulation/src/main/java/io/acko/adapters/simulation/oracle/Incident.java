package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.client.AcknowledgedWrites.AuditResult;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** What has happened in the simulated world since the servers last formed one complete cluster. */
final class Incident {
  /** Something that can explain the loss of a write. */
  enum Fact {
    DELETED_BY_USER,
    /** A pod was stopped, and the user had accepted the loss of the records that only it had. */
    RECORDS_GIVEN_UP,
    /** A pod was stopped with the user's consent to lost updates. */
    UPDATES_GIVEN_UP,
    /** A pod was stopped with the user's consent to record evictions. */
    EVICTIONS_ACCEPTED,
    /** A pod was stopped with the user's consent to what a crash during its refill loses. */
    REFILL_RISK_ACCEPTED,
    ONLY_NODE_EVICTED,
    /** A server crashed, or its pod was deleted without asking the operator or the PDB. */
    FAILURE,
    ISOLATION,
    RECORDS_EVICTED,
    CLOCK_SKEW,
    /** The operator saw that a member was missing, and then wrote a status. */
    OBSERVED
  }

  private final Instant start;
  private final Set<Fact> facts = EnumSet.noneOf(Fact.class);
  private int replicas;
  private int stops;

  /** Starts an incident in a cluster that had this many replicas of each record. */
  Incident(Instant start, int replicas) {
    this.start = start;
    this.replicas = replicas;
  }

  Instant start() {
    return start;
  }

  void add(Fact fact) {
    facts.add(fact);
  }

  /** Counts a server that has stopped with this replication factor. */
  void addStop(int replicationFactor) {
    replicas = Math.min(replicas, replicationFactor);
    stops++;
  }

  boolean hasEvictions() {
    return facts.contains(Fact.RECORDS_EVICTED);
  }

  boolean hasFault() {
    return facts.contains(Fact.FAILURE) || facts.contains(Fact.ISOLATION);
  }

  /** Returns whether something has failed in a cluster that had several replicas of each record. */
  boolean hasFaultDespiteReplicas() {
    return hasFault() && replicas > 1;
  }

  /**
   * Returns why the loss is not the operator's fault; empty if the operator is at fault.
   *
   * @param hasEverEvicted whether the servers have evicted records, in this or an earlier incident.
   *     A server that starts repeats an earlier eviction
   */
  Optional<Exemption> explain(AuditResult.Lost lost, boolean hasEverEvicted) {
    boolean reverted = lost.found().isPresent();
    return when(Fact.DELETED_BY_USER, /* condition= */ true, Exemption.DELETED_BY_USER)
        .or(() -> when(Fact.RECORDS_GIVEN_UP, /* condition= */ true, Exemption.USER_CONSENT))
        .or(() -> when(Fact.UPDATES_GIVEN_UP, reverted, Exemption.USER_CONSENT))
        .or(
            () ->
                when(Fact.EVICTIONS_ACCEPTED, hasEverEvicted && !reverted, Exemption.USER_CONSENT))
        .or(() -> when(Fact.REFILL_RISK_ACCEPTED, hasFault(), Exemption.USER_CONSENT))
        .or(() -> when(Fact.ONLY_NODE_EVICTED, /* condition= */ true, Exemption.ONLY_NODE_EVICTED))
        .or(() -> when(Fact.CLOCK_SKEW, reverted, Exemption.CLOCK_SKEW))
        .or(
            () ->
                failure(reverted)
                    .map(
                        cause ->
                            facts.contains(Fact.OBSERVED)
                                ? cause
                                : Exemption.FAILURE_NOT_OBSERVED));
  }

  /**
   * Returns the kind of failure that explains a lost write, if any.
   *
   * @param reverted whether the record still exists, but without the acknowledged value
   */
  private Optional<Exemption> failure(boolean reverted) {
    return when(Fact.FAILURE, stops >= replicas, Exemption.ALL_REPLICAS_FAILED)
        .or(() -> when(Fact.ISOLATION, stops > 0, Exemption.ISOLATED_NODE_STOPPED))
        .or(
            () ->
                when(
                    Fact.RECORDS_EVICTED,
                    hasFault() && !reverted,
                    Exemption.EVICTED_AFTER_FAILURE));
  }

  private Optional<Exemption> when(Fact fact, boolean condition, Exemption exemption) {
    return Optional.of(exemption).filter(_ -> condition && facts.contains(fact));
  }

  @Override
  public String toString() {
    return "%d servers stopped with %d replicas, and %s".formatted(stops, replicas, facts);
  }
}
