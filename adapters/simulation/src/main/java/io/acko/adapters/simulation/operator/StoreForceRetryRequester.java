package io.acko.adapters.simulation.operator;

import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.application.port.kubernetes.ForceRetryRequester;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.failure.ApiRequest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ClusterKey;

/** Annotates clusters in the store on behalf of the CLI user. */
public final class StoreForceRetryRequester implements ForceRetryRequester {
  private final ObjectStore store;

  public StoreForceRetryRequester(ObjectStore store) {
    this.store = store;
  }

  @Override
  public StepOutcome annotate(ClusterKey key, ForceRetryAnnotation token) {
    JsonValue value = JsonValue.of(token.value());
    return WriteResponseMapper.of(
        ApiRequest.Verb.WRITE,
        ObjectKey.of(key),
        store.edit(
            StoreWriter.USER,
            ObjectKey.of(key),
            WriteCondition.ANY,
            whole -> {
              JsonObject metadata = whole.map("metadata");
              JsonObject annotations = metadata.map("annotations").with(token.annotation(), value);
              return whole.with("metadata", metadata.with("annotations", annotations));
            }));
  }
}
