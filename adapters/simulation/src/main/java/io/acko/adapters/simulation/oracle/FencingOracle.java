package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.kubernetes.FaultInjectingApi;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.application.port.runtime.LeaderStatus;

/**
 * Checks that the operator does not write without the lease. A paused former leader cannot know
 * that it lost the lease, so every destructive write also needs UID and version preconditions.
 */
public final class FencingOracle implements Oracle {
  private final LeaderStatus lease;
  private final OracleViolations violations;

  public FencingOracle(LeaderStatus lease, OracleViolations violations) {
    this.lease = lease;
    this.violations = violations;
  }

  @Override
  public void onRequest(FaultInjectingApi.Verb verb, ObjectKey key, WriteCondition expected) {
    boolean scales =
        key.kind().equals(Kinds.STATEFUL_SET)
            && (verb == FaultInjectingApi.Verb.PATCH
                || (verb == FaultInjectingApi.Verb.APPLY && expected.uid().isPresent()));
    if ((verb == FaultInjectingApi.Verb.DELETE || scales)
        && (expected.uid().isEmpty() || expected.version().isEmpty())) {
      violations.reportBlocking(this, verb + " of " + key + " lacks a precondition: " + expected);
    }
  }

  @Override
  public void onResponse(FaultInjectingApi.Verb verb, ObjectKey key, WriteResponse response) {
    if (!lease.isLeader()) {
      violations.reportBlocking(this, verb + " of " + key + " without the lease");
    }
  }
}
