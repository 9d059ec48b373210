package io.acko.adapters.kubernetes.write;

import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.adapters.kubernetes.client.UncachedReader;
import io.acko.application.port.kubernetes.JobRepository;
import io.acko.domain.backup.job.BackupJob;
import io.acko.domain.backup.job.JobResults;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedEvent;
import io.acko.domain.observation.ObservedJob;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.Uid;
import java.util.List;
import java.util.Optional;

/** Reads and writes the Jobs of backups, restores and schedules, without a cache. */
public final class KubernetesJobRepository implements JobRepository {
  private final RestClient api;
  private final UncachedReader reader;
  private final KubernetesFailureMapper mapper;
  private final String fieldManager;

  public KubernetesJobRepository(
      RestClient api, KubernetesFailureMapper mapper, String fieldManager) {
    this.api = api;
    this.reader = new UncachedReader(api, mapper);
    this.mapper = mapper;
    this.fieldManager = fieldManager;
  }

  @Override
  public Reading<ObservedJob> read(String namespace, String name, Uid owner) {
    ReadResult<JsonObject> job = reader.object(jobs(namespace).below(name), "Jobs");
    if (job instanceof ReadResult.Unknown<JsonObject>(String why)) {
      return new Reading.Unknown<>(why);
    }
    return reader
        .list(
            ApiPath.collection(namespace, "v1", "pods")
                .with("labelSelector", BackupJob.OWNER_UID_LABEL + "=" + owner.text()))
        .map(pods -> pods.list("items").maps().stream().map(UncachedReader::stripped).toList())
        .map(
            pods ->
                new ObservedJob(
                    job.found(), pods, job.found().flatMap(one -> warning(namespace, one, pods))));
  }

  /**
   * Returns the latest warning Event of a Job in which no container has started. Only an Event
   * shows that a quota rejects the pod, or that its volume cannot be mounted.
   */
  private Optional<ObservedEvent> warning(String namespace, JsonObject job, List<JsonObject> pods) {
    if (pods.stream().anyMatch(JobResults::hasStartedContainer)) {
      return Optional.empty();
    }
    Uid subject = ObservedObject.uidOf(pods.isEmpty() ? job : pods.getFirst());
    ApiPath warnings =
        ApiPath.collection(namespace, "v1", "events")
            .with("fieldSelector", "type=Warning,involvedObject.uid=" + subject.text());
    return reader
        .items(warnings)
        .known()
        .flatMap(all -> ObservedEvent.latest(all.stream().map(ObservedEvent::of)));
  }

  @Override
  public StepOutcome create(JsonObject job) {
    ApiPath path = jobs(job.text("metadata", "namespace").orElse(""));
    return mapper.write(() -> api.create(path.with("fieldManager", fieldManager), job));
  }

  @Override
  public StepOutcome delete(String namespace, String name, Uid job) {
    JsonObject options =
        JsonObject.of("propagationPolicy", "Foreground")
            .with("preconditions", JsonObject.of("uid", job.text()));
    return mapper.delete(() -> api.delete(jobs(namespace).below(name), options));
  }

  private static ApiPath jobs(String namespace) {
    return ApiPath.collection(namespace, "batch/v1", "jobs");
  }
}
