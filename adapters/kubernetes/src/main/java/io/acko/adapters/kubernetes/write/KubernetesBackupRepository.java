package io.acko.adapters.kubernetes.write;

import io.acko.adapters.crd.mapping.BackupMapping;
import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.GuardedJsonPatch;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.adapters.kubernetes.informer.InformerClusterWatch;
import io.acko.application.port.kubernetes.BackupRepository;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.BackupMetadata;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.spec.BackupKey;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.BackupSpec;
import io.acko.domain.spec.ObjectKind;
import java.util.List;
import java.util.Map;

/**
 * Reads backups, restores and schedules from the informer caches, and writes them with
 * preconditions.
 */
public final class KubernetesBackupRepository implements BackupRepository {
  private final InformerClusterWatch caches;
  private final RestClient api;
  private final KubernetesFailureMapper mapper;
  private final KubernetesEventRecorder events;
  private final KubernetesStatusWriter statuses;
  private final String fieldManager;

  public KubernetesBackupRepository(
      InformerClusterWatch caches,
      RestClient api,
      KubernetesFailureMapper mapper,
      KubernetesEventRecorder events,
      String fieldManager) {
    this.caches = caches;
    this.api = api;
    this.mapper = mapper;
    this.events = events;
    this.statuses = new KubernetesStatusWriter(api, mapper, fieldManager);
    this.fieldManager = fieldManager;
  }

  @Override
  public ReadResult<BackupResource> read(BackupKey key) {
    return caches.backup(key);
  }

  @Override
  public Reading<List<BackupResource>> list(String namespace) {
    return caches.backupsIn(namespace);
  }

  @Override
  public StepOutcome updateStatus(BackupResource resource) {
    BackupKey key = resource.metadata().key();
    return statuses.replace(
        ApiPath.of(key),
        key.toString(),
        precondition(resource.metadata()),
        () -> BackupMapping.writeStatus(resource));
  }

  @Override
  public StepOutcome annotate(BackupMetadata resource, String name, String value) {
    JsonObject metadata = identity(resource).with("annotations", JsonObject.of(name, value));
    return patch(resource, RestClient.ContentType.MERGE_PATCH, JsonObject.of("metadata", metadata));
  }

  @Override
  public StepOutcome removeRetryTokens(BackupMetadata resource) {
    GuardedJsonPatch patch = GuardedJsonPatch.ofObject(precondition(resource));
    resource
        .retryTokens()
        .forEach(token -> patch.removeAnnotation(token.annotation(), token.value()));
    return patch(resource, RestClient.ContentType.JSON_PATCH, patch.build());
  }

  private StepOutcome patch(BackupMetadata resource, RestClient.ContentType type, JsonValue body) {
    ApiPath path = ApiPath.of(resource.key()).with("fieldManager", fieldManager);
    return mapper.write(() -> api.patch(path, type, body));
  }

  @Override
  public StepOutcome createBackup(BackupKey key, Map<String, String> labels, BackupSpec spec) {
    JsonObject metadata =
        JsonObject.of("name", key.name()).with("labels", JsonObject.ofTexts(labels));
    JsonObject backup =
        JsonObject.build()
            .put("apiVersion", BackupKind.API_VERSION)
            .put("kind", key.kind().kind())
            .put("metadata", metadata)
            .put("spec", spec.document())
            .build();
    ApiPath path =
        ApiPath.collection(key.namespace(), key.kind()).with("fieldManager", fieldManager);
    return mapper.write(() -> api.create(path, backup));
  }

  @Override
  public StepOutcome deleteBackup(BackupMetadata backup) {
    JsonObject preconditions = identity(backup);
    return mapper.delete(
        () -> api.delete(ApiPath.of(backup.key()), JsonObject.of("preconditions", preconditions)));
  }

  @Override
  public void record(BackupMetadata about, ClusterEvent event) {
    BackupKey key = about.key();
    events.record(
        ObjectKind.of(key.kind()), key.namespace(), key.name(), precondition(about), event);
  }

  private static WritePrecondition precondition(BackupMetadata resource) {
    return new WritePrecondition(resource.uid(), resource.version());
  }

  private static JsonObject identity(BackupMetadata resource) {
    return JsonObject.ofTexts(
        Map.of("uid", resource.uid().text(), "resourceVersion", resource.version().text()));
  }
}
