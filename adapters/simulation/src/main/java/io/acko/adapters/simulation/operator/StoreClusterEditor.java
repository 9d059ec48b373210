package io.acko.adapters.simulation.operator;

import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.application.port.kubernetes.ClusterEditor;
import io.acko.domain.failure.ApiRequest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.spec.ClusterKey;

/** Edits clusters in the store on behalf of the CLI user. */
final class StoreClusterEditor implements ClusterEditor {
  private final ObjectStore store;

  StoreClusterEditor(ObjectStore store) {
    this.store = store;
  }

  @Override
  public StepOutcome edit(ClusterKey key, WritePrecondition seen, JsonObject spec) {
    return WriteResponseMapper.of(
        ApiRequest.Verb.WRITE,
        ObjectKey.of(key),
        store.edit(
            StoreWriter.USER,
            ObjectKey.of(key),
            WriteCondition.of(seen),
            whole -> whole.with("spec", spec)));
  }
}
