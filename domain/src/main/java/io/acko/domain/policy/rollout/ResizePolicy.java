package io.acko.domain.policy.rollout;

import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonObject;
import io.acko.domain.manifest.PodShape;
import io.acko.domain.observation.ContainerSize;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ResizeNote;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.policy.resize.InPlaceChange;
import io.acko.domain.policy.resize.ResizeRules;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.state.topology.DesiredRevision;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Gives running pods an {@link InPlaceChange}, one pod at a time. It annotates the pod, requests
 * the resize, waits for the kubelet, and then records the new pod spec hash. Each step is read from
 * the pod, so a new operator process continues it.
 *
 * <p>A resize stops no server, so it needs no safety check. It also works in an unstable cluster,
 * where more memory may be the cure.
 */
public final class ResizePolicy implements ReconcilePolicy {
  /** A kubelet that does nothing causes no watch event. */
  private static final Duration RECHECK = Duration.ofSeconds(5);

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    List<InPlaceChange> changes =
        InPlaceChange.pending(context.safety()).stream()
            .filter(InPlaceChange::avoidsRestart)
            .toList();
    List<WriteStep> records =
        changes.stream()
            .filter(InPlaceChange::isInEffect)
            .map(one -> record(context, one))
            .toList();
    if (!records.isEmpty() || changes.isEmpty()) {
      return PolicyResult.of(records);
    }
    // A pod that is not ready may be about to be killed again.
    InPlaceChange next =
        changes.stream()
            .min(
                Comparator.comparing((InPlaceChange one) -> one.pod().size().note().isEmpty())
                    .thenComparing(one -> one.pod().ready()))
            .orElseThrow();
    return advance(context, next);
  }

  private static PolicyResult advance(ReconcileContext context, InPlaceChange change) {
    ObservedPod pod = change.pod();
    if (change.note().isEmpty()) {
      return begin(context, change, 1);
    }
    ResizeNote note = change.note().get();
    if (pod.size().requests(change.sizes())) {
      return PodRepair.isPossible(context)
          ? new PolicyResult.InSync()
          : PolicyResult.waitFor(
              Reason.RESIZING_POD,
              "Waiting for the kubelet to give %s %s%s"
                  .formatted(
                      pod.name(),
                      change.describe(),
                      pod.size().obstacle().map(words -> " (" + words + ")").orElse("")),
              RECHECK);
    }
    // After a stop of the operator, the old note would leave the kubelet no time.
    return context.now().isBefore(note.since().plus(ResizeRules.ATTEMPT))
        ? PolicyResult.of(
            List.of(
                new WriteStep.ResizePod(
                    pod.name(), change.sizes(), note, WritePrecondition.of(pod))))
        : begin(context, change, note.refusal().isPresent() ? note.attempt() : note.attempt() + 1);
  }

  private static PolicyResult begin(ReconcileContext context, InPlaceChange change, int attempt) {
    Instant now = context.now().truncatedTo(ChronoUnit.SECONDS);
    Map<String, ContainerSize> earlier =
        change.pod().size().note().map(ResizeNote::touched).orElse(Map.of());
    ResizeNote note =
        new ResizeNote(
            change.podSpecHash(),
            now,
            attempt,
            ContainerSize.merged(earlier, change.sizes()),
            Optional.empty());
    return PolicyResult.of(
        List.of(WriteStep.Annotate.of(change.pod(), ResizeNote.ANNOTATION, note.text())));
  }

  /** A pod from an older template keeps its template hash, so that it is still reported as such. */
  private static WriteStep record(ReconcileContext context, InPlaceChange change) {
    ObservedPod pod = change.pod();
    JsonObject set = context.topology().forPod(pod.name()).orElseThrow().object().body();
    boolean hasTemplate =
        DesiredRevision.annotation(set, ObjectNames.FIXED_HASH)
            .equals(Optional.of(pod.size().fixedHash()));
    JsonObject annotations =
        JsonObject.build()
            .put(ObjectNames.POD_SPEC_HASH, change.podSpecHash())
            .put(
                ObjectNames.UPDATED_SHAPE,
                PodShape.of(context.observed(), context.spec(), context.resource().rack(pod.rack()))
                    .text())
            .putText(
                ObjectNames.TEMPLATE_HASH,
                DesiredRevision.annotation(set, ObjectNames.TEMPLATE_HASH).filter(_ -> hasTemplate))
            .build()
            .with(ResizeNote.ANNOTATION, JsonNull.NULL);
    return new WriteStep.MergeMetadata(
        pod.ref(), JsonObject.of("annotations", annotations), WritePrecondition.of(pod));
  }
}
