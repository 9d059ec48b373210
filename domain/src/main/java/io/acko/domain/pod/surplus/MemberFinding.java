package io.acko.domain.pod.surplus;

import io.acko.domain.observation.RestartWitness;
import io.acko.domain.pod.witness.MemberReport;
import io.acko.domain.pod.witness.NamespaceReport;
import java.time.Instant;
import java.util.Optional;

/** What the report of one member shows about a {@link Claim}. */
public sealed interface MemberFinding {
  /** The proof cannot come. */
  record Objection(String reason) implements MemberFinding {}

  /** The member has not noticed the pod's departure yet. */
  record Unaware() implements MemberFinding {}

  /** The member still copies records. */
  record Migrating() implements MemberFinding {}

  /** The member is stable without the pod, but does not show every replica. */
  record Shortfall() implements MemberFinding {}

  /** The member is stable without the pod, and has its share of every replica. */
  record Complete() implements MemberFinding {}

  /**
   * Compares a report with what the witness says about that member.
   *
   * @param newKey the cluster that the members before this one have named in the same round
   */
  static MemberFinding of(
      Claim claim,
      RestartWitness.Member was,
      MemberReport now,
      Instant askedAt,
      Instant answeredAt,
      Optional<String> newKey) {
    if (!was.isSameProcess(now.uptime(), askedAt, answeredAt)) {
      return new Objection(was.host() + " has restarted, or the clocks differ");
    }
    if (now.has(claim.namespace(), NamespaceReport::mayBeIncomplete)) {
      return new Objection(was.host() + " may lack records or writes");
    }
    boolean isStable = now.state() == MemberReport.State.STABLE;
    if (!isStable && now.state() != MemberReport.State.MIGRATING) {
      return new Objection(was.host() + " is " + now.state().text());
    }
    int others = claim.members().size();
    if (now.size() == others + 1 && now.generation() == was.generation()) {
      return new Unaware();
    }
    if (now.size() != others
        || now.generation() != was.generation() + 1
        || !newKey.orElse(now.clusterKey()).equals(now.clusterKey())) {
      return new Objection("the cluster of " + was.host() + " has changed again");
    }
    if (!isStable) {
      return new Migrating();
    }
    return now.replicas(claim.namespace()).equals(Optional.of(claim.factor()))
            && !now.has(claim.namespace(), NamespaceReport::hasFreshPartitions)
        ? new Complete()
        : new Shortfall();
  }
}
