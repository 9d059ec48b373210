package io.acko.adapters.simulation.operator;

import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.application.port.kubernetes.BackupClient;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.BackupKey;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.ClusterKey;
import java.util.List;
import java.util.Optional;

/** Creates and reads backups, restores and schedules in the store, for the CLI. */
public final class StoreBackupClient implements BackupClient {
  private final ObjectStore store;

  public StoreBackupClient(ObjectStore store) {
    this.store = store;
  }

  @Override
  public StepOutcome create(BackupKey key, JsonObject spec) {
    return WriteResponseMapper.of(
        at(key), at(key).with(spec), store.create(StoreWriter.USER, at(key), at(key).with(spec)));
  }

  @Override
  public ReadResult<JsonObject> stored(BackupKey key) {
    return ReadResult.of(store.get(at(key)).map(StoreBackupClient::whole));
  }

  @Override
  public Reading<List<JsonObject>> list(BackupKind kind, ClusterKey cluster) {
    return new Reading.Known<>(
        store.list(kind.kind()).stream()
            .filter(one -> one.key().namespace().equals(cluster.namespace()))
            .map(StoreBackupClient::whole)
            .filter(one -> one.text("spec", "clusterName").equals(Optional.of(cluster.name())))
            .toList());
  }

  private static JsonObject whole(StoredObject object) {
    return object.body().with("kind", JsonValue.of(object.key().kind()));
  }

  private static ObjectKey at(BackupKey key) {
    return new ObjectKey(key.kind().kind(), key.namespace(), key.name());
  }
}
