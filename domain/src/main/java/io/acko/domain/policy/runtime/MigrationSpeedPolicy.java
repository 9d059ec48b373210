package io.acko.domain.policy.runtime;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.MigrationSettings;
import io.acko.domain.state.dynamicconfig.DynamicConfigPlan;

/**
 * Ends the higher speed that the pods' agents have given their migrations, once the spec sets the
 * speed itself. The agents read that from their ConfigMap too, but up to a minute later.
 */
public final class MigrationSpeedPolicy implements ReconcilePolicy {
  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    if (context.safety().nodes().stream().noneMatch(MigrationSpeedPolicy::isFaster)) {
      return new PolicyResult.InSync();
    }
    boolean setsSpeed =
        ServerConfig.migrationSpeed(context.spec()) == MigrationSettings.Speed.UNCHANGED
            || context
                .dynamicConfigPlan()
                .filter(DynamicConfigPlan::changesMigrationSpeed)
                .isPresent();
    return setsSpeed
        ? PolicyResult.of(context.request(MigrationRequest.RESTORE, (_, node) -> isFaster(node)))
        : new PolicyResult.InSync();
  }

  private static boolean isFaster(AerospikeNodeInfo node) {
    return node.migrationRequest().filter(MigrationRequest::raisesSpeed).isPresent();
  }
}
