package io.acko.adapters.kubernetes.write;

import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.adapters.kubernetes.client.UncachedReader;
import io.acko.application.port.kubernetes.BackupClient;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.BackupKey;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.ClusterKey;
import java.util.List;
import java.util.Optional;

/** Creates and reads backups, restores and schedules with one request each. */
public final class KubernetesBackupClient implements BackupClient {
  private final RestClient api;
  private final KubernetesFailureMapper mapper;
  private final UncachedReader reader;

  public KubernetesBackupClient(RestClient api, KubernetesFailureMapper mapper) {
    this.api = api;
    this.mapper = mapper;
    this.reader = new UncachedReader(api, mapper);
  }

  @Override
  public StepOutcome create(BackupKey key, JsonObject spec) {
    JsonObject object =
        JsonObject.build()
            .put("apiVersion", BackupKind.API_VERSION)
            .put("kind", key.kind().kind())
            .put("metadata", JsonObject.build().put("name", key.name()).build())
            .put("spec", spec)
            .build();
    return mapper.write(() -> api.create(ApiPath.collection(key.namespace(), key.kind()), object));
  }

  @Override
  public ReadResult<JsonObject> stored(BackupKey key) {
    return reader.object(ApiPath.of(key), key.kind().kind() + "s");
  }

  @Override
  public Reading<List<JsonObject>> list(BackupKind kind, ClusterKey cluster) {
    return switch (reader.listIfInstalled(ApiPath.collection(cluster.namespace(), kind))) {
      case Reading.Unknown<JsonObject>(String why) -> new Reading.Unknown<>(why);
      case Reading.Known<JsonObject>(JsonObject list) ->
          new Reading.Known<>(
              list.list("items").maps().stream()
                  .filter(
                      one -> one.text("spec", "clusterName").equals(Optional.of(cluster.name())))
                  .map(UncachedReader::stripped)
                  .toList());
    };
  }
}
