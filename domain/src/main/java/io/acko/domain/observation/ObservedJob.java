package io.acko.domain.observation;

import io.acko.domain.api.Provisional;
import io.acko.domain.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * The Job of a backup, restore or schedule, as the API server returns it.
 *
 * @param pods the pods of all of the resource's Jobs; they can outlive their Job
 * @param warning the last Warning Event that explains a delayed start. The Event concerns either a
 *     Job that has no pod, or a pod that has started no container
 */
@Provisional
public record ObservedJob(
    Optional<JsonObject> job, List<JsonObject> pods, Optional<ObservedEvent> warning) {

  /** Neither a Job nor a pod exists. */
  public static final ObservedJob NONE =
      new ObservedJob(Optional.empty(), List.of(), Optional.empty());

  public ObservedJob {
    pods = List.copyOf(pods);
  }
}
