package io.acko.adapters.simulation.operator;

import io.acko.adapters.simulation.kubernetes.FaultInjectingApi;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.application.port.kubernetes.EventRecorder;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.spec.Uid;

/** Stores events under names derived from their deduplication key. */
final class StoreEventRecorder implements EventRecorder {
  private final FaultInjectingApi api;

  StoreEventRecorder(FaultInjectingApi api) {
    this.api = api;
  }

  @Override
  public void record(ClusterResource about, ClusterEvent clusterEvent) {
    record(ObjectKey.of(about.key()), about.uid(), clusterEvent);
  }

  void record(ObjectKey about, Uid uid, ClusterEvent clusterEvent) {
    String name = about.name() + '.' + JsonDigest.of(uid.text() + clusterEvent.dedupKey());
    ObjectKey key = about.sibling(Kinds.EVENT, name);
    JsonObject event =
        JsonObject.build()
            .put(
                "type",
                clusterEvent.severity() == ClusterEvent.Severity.WARNING ? "Warning" : "Normal")
            .put("reason", clusterEvent.reason())
            .put("message", clusterEvent.message())
            .put("regarding", uid.text())
            .build();
    var _ =
        api.write(
            FaultInjectingApi.Verb.CREATE,
            key,
            () -> api.store().create(StoreWriter.OPERATOR, key, event));
  }
}
