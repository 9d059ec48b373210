package io.acko.adapters.simulation.operator;

import io.acko.adapters.crd.mapping.BackupMapping;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.FaultInjectingApi;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStatus;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.application.port.kubernetes.BackupRepository;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.failure.ApiRequest;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.BackupMetadata;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.BackupKey;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.BackupSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Reads backups, restores and schedules from a cache that lags behind the store. */
public final class StoreBackupRepository implements BackupRepository {

  private static final Function<StoredObject, Optional<BackupResource>> RESOURCE =
      StoreBackupRepository::convert;

  private final FaultInjectingApi api;
  private final Map<BackupKey, BackupResource> cache = new TreeMap<>();

  /** Creates a repository that reports each resource, and then each change after {@code lag}. */
  public StoreBackupRepository(
      SimulationEngine engine,
      FaultInjectingApi api,
      Duration lag,
      Consumer<BackupResource> onChange) {
    this.api = api;
    Consumer<StoreChange> watch =
        change ->
            resource(change.after())
                .ifPresent(
                    resource ->
                        engine.after(
                            lag,
                            () -> {
                              cache.put(resource.metadata().key(), resource);
                              if (change.kind() == StoreChange.Kind.DELETED) {
                                cache.remove(resource.metadata().key());
                              }
                              onChange.accept(resource);
                            }));
    api.store().everything().stream()
        .flatMap(object -> resource(object).stream())
        .forEach(resource -> cache.put(resource.metadata().key(), resource));
    engine.after(Duration.ZERO, () -> List.copyOf(cache.values()).forEach(onChange));
    api.store().listen(watch::accept);
  }

  /** Converts an object if it is a backup, restore or schedule. */
  static Optional<BackupResource> resource(StoredObject object) {
    return object.as(RESOURCE);
  }

  private static Optional<BackupResource> convert(StoredObject object) {
    return Stream.of(BackupKind.values())
        .filter(kind -> kind.kind().equals(object.key().kind()))
        .map(kind -> BackupMapping.read(kind, object.body()))
        .findAny();
  }

  /** Returns the key of a resource in the store. */
  public static ObjectKey keyOf(BackupKey key) {
    return new ObjectKey(key.kind().kind(), key.namespace(), key.name());
  }

  @Override
  public ReadResult<BackupResource> read(BackupKey key) {
    return ReadResult.of(Optional.ofNullable(cache.get(key)));
  }

  @Override
  public Reading<List<BackupResource>> list(String namespace) {
    return new Reading.Known<>(
        cache.values().stream()
            .filter(one -> one.metadata().key().namespace().equals(namespace))
            .toList());
  }

  @Override
  public StepOutcome updateStatus(BackupResource resource) {
    ObjectKey key = keyOf(resource.metadata().key());
    ObjectStatus status = new ObjectStatus.Fields(BackupMapping.writeStatus(resource));
    return writeExisting(
        FaultInjectingApi.Verb.STATUS,
        key,
        () ->
            api.store()
                .updateStatus(StoreWriter.OPERATOR, key, unchanged(resource.metadata()), status));
  }

  @Override
  public StepOutcome annotate(BackupMetadata resource, String name, String value) {
    ObjectKey key = keyOf(resource.key());
    JsonObject patch =
        JsonObject.of("metadata", JsonObject.of("annotations", JsonObject.of(name, value)));
    return writeExisting(
        FaultInjectingApi.Verb.PATCH,
        key,
        () ->
            api.store()
                .edit(
                    StoreWriter.OPERATOR,
                    key,
                    unchanged(resource),
                    object -> object.overlaidBy(patch)));
  }

  @Override
  public StepOutcome removeRetryTokens(BackupMetadata resource) {
    ObjectKey key = keyOf(resource.key());
    List<ForceRetryAnnotation> tokens = resource.retryTokens();
    if (!api.store()
        .get(key)
        .flatMap(StoreBackupRepository::resource)
        .filter(live -> live.metadata().retryTokens().containsAll(tokens))
        .isPresent()) {
      return new StepOutcome.Conflict("the annotations of " + key + " have changed");
    }
    UnaryOperator<JsonObject> removal =
        object -> {
          JsonObject annotations = object.map("metadata").map("annotations");
          for (ForceRetryAnnotation token : tokens) {
            annotations = annotations.without(token.annotation());
          }
          return object.with("metadata", object.map("metadata").with("annotations", annotations));
        };
    WriteCondition same = new WriteCondition(Optional.of(resource.uid()), Optional.empty());
    return writeExisting(
        FaultInjectingApi.Verb.PATCH,
        key,
        () -> api.store().edit(StoreWriter.OPERATOR, key, same, removal));
  }

  @Override
  public StepOutcome createBackup(BackupKey backup, Map<String, String> labels, BackupSpec spec) {
    ObjectKey key = keyOf(backup);
    JsonObject object =
        key.with(spec.document())
            .overlaidBy(
                JsonObject.of("metadata", JsonObject.of("labels", JsonObject.ofTexts(labels))));
    return WriteResponseMapper.of(
        key,
        object,
        api.write(
            FaultInjectingApi.Verb.CREATE,
            key,
            () -> api.store().create(StoreWriter.OPERATOR, key, object)));
  }

  @Override
  public StepOutcome deleteBackup(BackupMetadata backup) {
    ObjectKey key = keyOf(backup.key());
    return api.store().get(key).isEmpty()
        ? new StepOutcome.Unchanged()
        : writeExisting(
            FaultInjectingApi.Verb.DELETE,
            key,
            () -> api.store().delete(StoreWriter.OPERATOR, key, unchanged(backup)));
  }

  @Override
  public void record(BackupMetadata about, ClusterEvent event) {
    new StoreEventRecorder(api).record(keyOf(about.key()), about.uid(), event);
  }

  private StepOutcome writeExisting(
      FaultInjectingApi.Verb verb, ObjectKey key, Supplier<WriteResponse> write) {
    return api.store().get(key).isEmpty()
        ? new StepOutcome.Conflict(key + " no longer exists")
        : WriteResponseMapper.of(
            verb == FaultInjectingApi.Verb.STATUS
                ? ApiRequest.Verb.WRITE_STATUS
                : ApiRequest.Verb.WRITE,
            key,
            api.write(verb, key, write));
  }

  private static WriteCondition unchanged(BackupMetadata resource) {
    return new WriteCondition(Optional.of(resource.uid()), Optional.of(resource.version()));
  }
}
