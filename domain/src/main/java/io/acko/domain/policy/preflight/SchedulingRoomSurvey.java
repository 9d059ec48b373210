package io.acko.domain.policy.preflight;

import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.SchedulingFacts;
import io.acko.domain.observation.SchedulingRoom;
import io.acko.domain.observation.UnwatchedResourceQuery;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The last attempt to find the {@link SchedulingRoom}, which one reconcile passes to the next.
 *
 * <p>The answer costs a list of all Kubernetes nodes, and a list of pods for up to 24 of them. The
 * operator therefore reads it only while the status has a problem that more pods could end or that
 * a scale-up has caused, and only once for each spec and {@link #INTERVAL}.
 *
 * @param generation the generation of the cluster at that time
 */
public record SchedulingRoomSurvey(SchedulingRoom room, Instant time, long generation) {
  /** The state before the first attempt. */
  public static final SchedulingRoomSurvey NONE =
      new SchedulingRoomSurvey(SchedulingRoom.UNKNOWN, Instant.EPOCH, /* generation= */ -1);

  private static final Duration INTERVAL = Duration.ofMinutes(2);

  /** The waits whose advice can include more pods. */
  private static final Set<Reason> WAITS_FOR_ROOM =
      Set.of(
          Reason.INSUFFICIENT_CAPACITY,
          Reason.CAPACITY_THRESHOLD,
          Reason.DELETED_RECORDS_WOULD_RETURN,
          Reason.SPEC_WOULD_LOSE_DATA,
          Reason.MIGRATIONS_HELD_TOO_LONG);

  /** A pod that the cluster has from some size on. */
  private record Slot(String pod, int rack) {}

  /** Returns whether the advice of the status depends on the answer. */
  public static boolean isNeededFor(ClusterStatus status, ClusterResource resource) {
    boolean scalesUp =
        resource
            .appliedSpec()
            .filter(applied -> applied.size() < resource.spec().size())
            .isPresent();
    return status.problems().stream()
        .anyMatch(problem -> mayAdviseMorePods(problem) || (scalesUp && isPendingForLong(problem)));
  }

  private static boolean isPendingForLong(Problem problem) {
    return problem.reason() == Reason.POD_PENDING && problem.needsPerson();
  }

  private static boolean mayAdviseMorePods(Problem problem) {
    return problem.lacksRoom() || WAITS_FOR_ROOM.contains(problem.reason());
  }

  /** Returns whether it is time for another attempt. */
  public boolean isOutdated(ObservedCluster observed, Instant now) {
    return generation != observed.resource().generation()
        || Duration.between(time, now).abs().compareTo(INTERVAL) >= 0;
  }

  /** Returns what {@link #after} needs. */
  public static UnwatchedResourceQuery query(ObservedCluster observed) {
    return PodPlacement.addTo(
        UnwatchedResourceQuery.NOTHING,
        observed,
        slots(observed).stream().map(Slot::pod).filter(pod -> !isScheduled(observed, pod)).toList(),
        RackTopology.of(observed).statefulSets().stream().map(SuccessorCheck::template).toList());
  }

  /**
   * Returns the survey after another attempt. If the read has failed, the earlier answer stays, so
   * that a timeout does not change the advice.
   */
  public SchedulingRoomSurvey after(
      ObservedCluster observed, UnwatchedResources read, Instant now) {
    SchedulingRoom next =
        read.scheduling()
            .flatMap(reading -> reading.known())
            .flatMap(facts -> measure(observed.withUnwatched(read), facts, now))
            .filter(
                found ->
                    !found.unplaced().equals(room.unplaced())
                        || found.spareMemoryBytes() != room.spareMemoryBytes())
            .orElse(room);
    return new SchedulingRoomSurvey(next, now, observed.resource().generation());
  }

  /** Places the pods without a Kubernetes node one after the other, up to the largest size. */
  private static Optional<SchedulingRoom> measure(
      ObservedCluster observed, SchedulingFacts facts, Instant now) {
    RackTopology topology = RackTopology.of(observed);
    List<String> scheduled =
        topology.pods().stream().filter(pod -> isScheduled(observed, pod)).toList();
    List<Slot> slots = slots(observed);
    if (scheduled.isEmpty()
        || slots.stream().anyMatch(slot -> topology.forRack(slot.rack()).isEmpty())) {
      return Optional.empty();
    }

    // A running pod shows what mutating admission adds to the template.
    String model = scheduled.getFirst();
    PodPlacement placement =
        PodPlacement.ofSuccessor(observed, facts, topology.forPod(model).orElseThrow(), model)
            .withoutStop();
    double spareMemory = placement.spareMemoryBytes(scheduled);

    List<Integer> unplaced = new ArrayList<>();
    for (int size = 1; size <= slots.size(); size++) {
      Slot slot = slots.get(size - 1);
      // The facts are newer than the observation. A pod that only they show on a Kubernetes node
      // has already taken its room there, and must not be placed a second time.
      if (isScheduled(observed, slot.pod())
          || facts.pod(observed.resource().key().namespace(), slot.pod()).isPresent()) {
        continue;
      }
      RackStatefulSet set = topology.forRack(slot.rack()).orElseThrow();
      PodPlacement pending = placement.ofPending(set, slot.pod());
      List<JsonObject> nodes = pending.possibleNodes();
      if (nodes.isEmpty()) {
        unplaced.add(size);
      } else {
        placement = placement.withScheduled(pending, nodes.getFirst());
      }
    }
    return Optional.of(new SchedulingRoom(unplaced, spareMemory, Optional.of(now)));
  }

  /**
   * Returns the pods in the order in which a growing {@code spec.size} adds them. The racks take
   * turns, as in {@link ClusterSpec#rackSizes}.
   */
  private static List<Slot> slots(ObservedCluster observed) {
    List<Rack> racks = observed.spec().racks();
    List<Slot> slots = new ArrayList<>();
    for (int index = 0; index < ClusterSpec.MAX_SIZE; index++) {
      int rack = racks.get(index % racks.size()).id();
      slots.add(new Slot(observed.names().pod(rack, index / racks.size()), rack));
    }
    return slots;
  }

  private static boolean isScheduled(ObservedCluster observed, String pod) {
    return observed.pod(pod).flatMap(ObservedPod::nodeName).isPresent();
  }
}
