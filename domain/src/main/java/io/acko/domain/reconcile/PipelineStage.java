package io.acko.domain.reconcile;

import io.acko.domain.plan.PlannedStep;
import io.acko.domain.policy.ReconcilePolicy;
import java.util.List;
import java.util.Set;

/**
 * A named group of policies that run under the same conditions.
 *
 * @param modes the modes in which the stage runs
 * @param blockedBy what keeps the stage's steps from running when it happens earlier in a reconcile
 * @param protective whether the stage protects running pods; see {@link #protecting}
 * @param policies the policies, in evaluation order
 * @param dependencies the writes of earlier stages that must succeed before the stage's steps run
 * @param steps how the steps of one policy relate to each other
 */
record PipelineStage(
    String name,
    Set<Mode> modes,
    Set<BlockedBy> blockedBy,
    boolean protective,
    List<ReconcilePolicy> policies,
    Set<Dependency> dependencies,
    Steps steps) {

  PipelineStage(
      String name, Set<Mode> modes, Set<BlockedBy> blockedBy, ReconcilePolicy... policies) {
    this(
        name,
        modes,
        blockedBy,
        /* protective= */ false,
        List.of(policies),
        Set.of(),
        Steps.SEQUENTIAL);
  }

  /** Returns a stage that nothing blocks and that uses the last valid spec (ADR 0060). */
  static PipelineStage protecting(String name, Set<Mode> modes, ReconcilePolicy... policies) {
    return new PipelineStage(
        name,
        modes,
        Set.of(),
        /* protective= */ true,
        List.of(policies),
        Set.of(),
        Steps.INDEPENDENT);
  }

  PipelineStage dependingOn(Dependency... writes) {
    return new PipelineStage(name, modes, blockedBy, protective, policies, Set.of(writes), steps);
  }

  PipelineStage with(Steps kind) {
    return new PipelineStage(name, modes, blockedBy, protective, policies, dependencies, kind);
  }

  PlannedStep.Role role() {
    if (steps == Steps.MONITORING) {
      return PlannedStep.Role.MONITORING;
    }
    return protective ? PlannedStep.Role.PROTECTIVE : PlannedStep.Role.REQUIRED;
  }

  /** How the steps of one policy relate to each other. */
  enum Steps {
    /** Each step depends on those before it. */
    SEQUENTIAL,
    /** Each step writes its own object, and depends on no object of another rack. */
    INDEPENDENT,
    /** Independent, and a failure affects only the condition {@code MonitoringActive}. */
    MONITORING
  }

  /** The mode of a cluster. If several apply, the last one in this list wins. */
  enum Mode {
    /** The operator applies the spec. */
    ACTIVE,
    /** All pods are stopped or are being stopped, so no policy may wait for an Aerospike node. */
    HIBERNATED,
    /** The circuit breaker is open, or is backing off after a transient failure. */
    BREAKER_OPEN,
    /** {@code spec.paused} is true, or deletion protection keeps a deleted cluster running. */
    PAUSED,
    /** The resource has a deletion timestamp, and its deletion proceeds. */
    DELETING
  }

  /** Something that happens earlier in a reconcile and can block a stage. */
  enum BlockedBy {
    /** The spec failed validation. A blocked stage is not evaluated. */
    INVALID_SPEC,
    /** A policy is waiting. A blocked stage is still evaluated, so that its waits are reported. */
    WAIT
  }
}
