package io.acko.adapters.crd.model.status;

import static io.acko.domain.json.ImmutableSortedMap.mapValues;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.json.ApiEnum;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.Refill;
import io.acko.domain.status.RefillPlan;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The stored state of a {@link Refill}. In a refill, a restarted pod empties its storage and gets
 * its records from the other replicas, so that deleted records cannot return from its disk. The pod
 * empties nothing until the operator authorizes it.
 */
record RefillStatus(
    @JsonPropertyDescription("Name of the pod.") String pod,
    @JsonPropertyDescription("Pending, Authorized, Refilling, Completed or Abandoned.")
        String phase,
    @JsonPropertyDescription(
            "Why the refill was abandoned. Deleted records may then have returned.")
        String cause,
    @JsonPropertyDescription("UID of the pod that was deleted.") String previousUid,
    @JsonPropertyDescription("UID of the one pod that may empty its storage.")
        String replacementUid,
    @JsonPropertyDescription("UIDs of the pods that hold the other replicas, by pod name.")
        Map<String, String> peers,
    @JsonPropertyDescription("What is emptied, and when.") Optional<RefillPlanStatus> plan,
    @JsonPropertyDescription("Time at which the restart was recorded.") Instant startTime) {

  static RefillStatus of(Refill refill) {
    return new RefillStatus(
        refill.pod(),
        refill.stage().text(),
        refill.cause(),
        refill.previous().text(),
        refill.replacement().map(Uid::text).orElse(""),
        mapValues(refill.peers(), Uid::text),
        Optional.of(RefillPlanStatus.of(refill.plan())),
        refill.startTime());
  }

  /** Returns nothing for an unknown phase, so that no pod is authorized for a refill. */
  Optional<Refill> toDomain() {
    return ApiEnum.parse(Refill.Stage.values(), phase)
        .map(
            stage ->
                new Refill(
                    pod,
                    new Uid(previousUid),
                    Optional.of(replacementUid).filter(uid -> !uid.isEmpty()).map(Uid::new),
                    mapValues(peers, Uid::new),
                    plan.map(RefillPlanStatus::toDomain)
                        .orElse(new RefillPlan(List.of(), /* awaitsMigrations= */ false)),
                    startTime,
                    stage,
                    cause));
  }
}
