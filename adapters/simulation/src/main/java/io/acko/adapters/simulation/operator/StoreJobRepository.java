package io.acko.adapters.simulation.operator;

import io.acko.adapters.simulation.kubernetes.FaultInjectingApi;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.application.port.kubernetes.JobRepository;
import io.acko.domain.backup.job.BackupJob;
import io.acko.domain.failure.ApiRequest;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedEvent;
import io.acko.domain.observation.ObservedJob;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.Uid;
import java.util.List;
import java.util.Optional;

/** Reads and writes Jobs in the store. */
public final class StoreJobRepository implements JobRepository {

  private final FaultInjectingApi api;

  public StoreJobRepository(FaultInjectingApi api) {
    this.api = api;
  }

  @Override
  public Reading<ObservedJob> read(String namespace, String name, Uid owner) {
    if (api.failedRead().isPresent()) {
      return new Reading.Unknown<>("the API server did not answer");
    }
    Optional<StoredObject> job = api.store().get(new ObjectKey(Kinds.JOB, namespace, name));
    List<JsonObject> pods =
        api.store().list(Kinds.JOB_POD).stream()
            .filter(pod -> pod.label(BackupJob.OWNER_UID_LABEL).equals(Optional.of(owner.text())))
            .map(StoredObject::body)
            .toList();
    return new Reading.Known<>(
        new ObservedJob(
            job.map(StoredObject::body),
            pods,
            job.filter(_ -> pods.isEmpty()).flatMap(this::warning)));
  }

  private Optional<ObservedEvent> warning(StoredObject job) {
    return ObservedEvent.latest(
        api.store().list(Kinds.EVENT).stream()
            .filter(event -> event.written().map("involvedObject").has("uid", job.uid().text()))
            .map(event -> ObservedEvent.of(event.body()))
            .filter(ObservedEvent::warning));
  }

  @Override
  public StepOutcome create(JsonObject job) {
    ObjectKey key =
        new ObjectKey(
            Kinds.JOB,
            job.text("metadata", "namespace").orElseThrow(),
            job.text("metadata", "name").orElseThrow());
    return WriteResponseMapper.of(
        key,
        job,
        api.write(
            FaultInjectingApi.Verb.CREATE,
            key,
            () -> api.store().create(StoreWriter.OPERATOR, key, job)));
  }

  /** Deletes in the background, which is harder for the operator: the pods outlive the Job. */
  @Override
  public StepOutcome delete(String namespace, String name, Uid job) {
    ObjectKey key = new ObjectKey(Kinds.JOB, namespace, name);
    WriteCondition same = new WriteCondition(Optional.of(job), Optional.empty());
    return api.store().get(key).isEmpty()
        ? new StepOutcome.Unchanged()
        : WriteResponseMapper.of(
            ApiRequest.Verb.DELETE,
            key,
            api.write(
                FaultInjectingApi.Verb.DELETE,
                key,
                () -> api.store().delete(StoreWriter.OPERATOR, key, same)));
  }
}
