package io.acko.adapters.simulation.operator;

import io.acko.adapters.simulation.kubernetes.FaultInjectingApi;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStatus;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.application.port.kubernetes.StatusWriter;
import io.acko.domain.failure.ApiRequest;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.status.ClusterStatus;
import java.util.Optional;

/** Writes a cluster's status to the store. */
final class StoreStatusWriter implements StatusWriter {
  private final FaultInjectingApi api;

  StoreStatusWriter(FaultInjectingApi api) {
    this.api = api;
  }

  @Override
  public StepOutcome update(
      ClusterResource resource, ResourceVersion version, ClusterStatus status) {
    ObjectKey key = ObjectKey.of(resource.key());
    WriteCondition same = new WriteCondition(Optional.of(resource.uid()), Optional.of(version));
    ObjectStatus next = new ObjectStatus.OfCluster(status);
    StepOutcome outcome =
        WriteResponseMapper.of(
            ApiRequest.Verb.WRITE_STATUS,
            key,
            api.write(
                FaultInjectingApi.Verb.STATUS,
                key,
                same,
                () -> api.store().updateStatus(StoreWriter.OPERATOR, key, same, next)));
    return outcome instanceof StepOutcome.Failed && api.store().get(key).isEmpty()
        ? new StepOutcome.Conflict(key + " no longer exists")
        : outcome;
  }
}
