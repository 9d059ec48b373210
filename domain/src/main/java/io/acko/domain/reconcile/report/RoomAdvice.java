package io.acko.domain.reconcile.report;

import io.acko.domain.capacity.ClusterCapacity;
import io.acko.domain.capacity.Forecast;
import io.acko.domain.capacity.Headroom;
import io.acko.domain.capacity.LargerSizes;
import io.acko.domain.capacity.Layout;
import io.acko.domain.capacity.TighterLimits;
import io.acko.domain.capacity.Usage;
import io.acko.domain.failure.Advice;
import io.acko.domain.failure.LastResort;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.manifest.SchedulingConstraints;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.BreachedLimit;
import io.acko.domain.observation.CapacitySetting;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ObservedStorageUsage;
import io.acko.domain.observation.SchedulingRoom;
import io.acko.domain.observation.ServiceState;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.storage.DeletedRecords;
import io.acko.domain.state.storage.NonPersistentNamespaces;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.Category;
import io.acko.domain.status.DeleteHistory;
import io.acko.domain.status.NamespaceStatus;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Gives one piece of advice to all problems that come from a lack of room. The advice starts from
 * the cluster that the spec describes, so it does not ask for room that the spec already has.
 *
 * <p>The advice is the first of these that is possible: more pods on the present Kubernetes nodes,
 * larger sizes, or more Kubernetes nodes. If the operator cannot see the nodes, the user must
 * choose.
 *
 * <p>While writes are rejected, ending that comes before ample room. If fewer pods than that let
 * writes resume, they are the first step, and the remaining warning advises the second.
 */
final class RoomAdvice {

  private final ObservedCluster observed;
  private final ClusterCapacity measured;
  private final boolean settled;
  private final SchedulingRoom room;

  private RoomAdvice(ObservedCluster observed, ClusterCapacity measured) {
    this.observed = observed;
    this.measured = measured;
    this.room = observed.schedulingRoom();
    this.settled =
        observed.pods().size() >= observed.spec().size()
            && observed.pods().stream().allMatch(pod -> ServiceState.isStable(observed, pod));
  }

  /**
   * Returns the advice for one of the problems that more room would end. It is empty for any other
   * problem, if the usage is unknown, or if no edit is found.
   *
   * @param all the problems of the running servers
   */
  static Optional<Advice> of(Problem problem, List<Problem> all, ObservedCluster observed) {
    List<Problem> lacking =
        all.stream()
            .filter(one -> one.lacksRoom() && !evictsWithoutThreshold(one, observed))
            .toList();
    return lacking.contains(problem)
        ? of(observed).flatMap(advice -> advice.advice(problem, lacking))
        : Optional.empty();
  }

  /**
   * Returns whether the spec gives the namespace room that the servers do not have yet, and whether
   * the records then stay below all limits. A warning may remain. It gets new advice only after the
   * change, because the usage is inexact while partitions migrate. Pods that cannot be scheduled
   * are no such room.
   */
  static boolean isInSpec(ObservedCluster observed, Problem problem) {
    String namespace = problem.subject();
    return of(observed)
        .map(
            advice ->
                !isScaleUpStuck(observed)
                    && advice.addsRoom(namespace)
                    && (advice.endsBreaches(namespace) || advice.addsPodsAgainst(problem)))
        .orElseGet(
            () ->
                raisedLimits(observed).stream()
                    .anyMatch(limit -> limit.namespace().equals(namespace)));
  }

  /**
   * Returns the advice for a Pending pod of a scale-up that cannot finish, if the pods that can run
   * lack room. The first new pod may have ended the problem for which the user added the pods, so
   * the Pending pods can be all that the status still reports.
   */
  static Optional<Advice> ofPendingPod(Problem problem, ObservedCluster observed) {
    boolean isUnscheduled =
        problem.reason() == Reason.POD_PENDING
            && observed.pod(problem.subject()).filter(ObservedPod::awaitsNode).isPresent();
    boolean wasMember =
        observed
            .storedState()
            .disruption()
            .lastStable()
            .filter(stable -> stable.pods().containsKey(problem.subject()))
            .isPresent();
    return isUnscheduled && !wasMember && isScaleUpStuck(observed)
        ? of(observed).flatMap(RoomAdvice::insteadOfNeededScaleUp)
        : Optional.empty();
  }

  private Optional<Advice> insteadOfNeededScaleUp() {
    Set<String> names = measured.loads().keySet();
    ClusterCapacity cluster = expected(names);
    int size = observed.spec().size();
    Layout running = cluster.layout().withSize(Math.max(1, size - room.missingNodes(size)));
    return new Headroom(cluster.with(running), names).isEnough()
        ? Optional.empty()
        : Optional.of(insteadOfScaleUp(cluster, names));
  }

  /** More room does not end an eviction that no threshold of the servers explains. */
  private static boolean evictsWithoutThreshold(Problem problem, ObservedCluster observed) {
    return problem.reason() == Reason.RECORDS_EVICTED
        && observed.aerospike().nodes().values().stream()
            .flatMap(node -> node.known().stream())
            .flatMap(node -> storage(node, problem.subject()))
            .allMatch(
                storage ->
                    storage.evictionThreshold(CapacitySetting.EVICT_USED).isEmpty()
                        && storage
                            .evictionThreshold(CapacitySetting.EVICT_INDEXES_MEMORY)
                            .isEmpty());
  }

  private static Optional<RoomAdvice> of(ObservedCluster observed) {
    return NamespaceStatusCalculator.capacity(observed)
        .map(measured -> new RoomAdvice(observed, measured));
  }

  private boolean addsRoom(String namespace) {
    boolean addsPods =
        observed
            .resource()
            .appliedSpec()
            .filter(applied -> applied.size() < observed.spec().size())
            .isPresent();
    Headroom present = new Headroom(measured, Set.of(namespace));
    // The room counts as added only when the migrations after the last step have ended.
    if (!settled && (addsPods || present.gainsFrom(raisedLimits(observed)))) {
      return true;
    }
    return present.gainsFrom(
        measured.forecast().relievedIn(measured.with(specifiedNodes()).forecast()));
  }

  private static List<Usage> raisedLimits(ObservedCluster observed) {
    return observed
        .resource()
        .appliedSpec()
        .map(applied -> TighterLimits.between(observed.spec(), applied, observed.names()))
        .orElse(List.of());
  }

  private boolean endsBreaches(String namespace) {
    return Forecast.of(measured.loads(), specified(), Forecast.Margin.NONE).reached().stream()
        .noneMatch(usage -> usage.namespace().equals(namespace));
  }

  /** Returns whether the pods that the spec adds let the rejected writes resume. */
  private boolean addsPodsAgainst(Problem problem) {
    return problem.is(Category.STOP_WRITES)
        && !settled
        && acceptsWrites(Math.min(observed.spec().size(), ClusterSpec.MAX_SIZE), List.of(problem));
  }

  private boolean acceptsWrites(int size, List<Problem> outages) {
    Set<String> names = outages.stream().map(Problem::subject).collect(Collectors.toSet());
    boolean needsBlocks =
        outages.stream().anyMatch(one -> one.reason() == Reason.OUT_OF_FREE_BLOCKS);
    return new Headroom(expected(names).with(specifiedNodes()), names)
        .acceptsWritesWith(size, needsBlocks);
  }

  /** Returns the layout that the cluster has once the spec is applied. */
  private Layout specified() {
    return specifiedNodes().withSize(Math.clamp(observed.spec().size(), 1, ClusterSpec.MAX_SIZE));
  }

  /** Returns the present nodes with the limits and the replication factors of an edited spec. */
  private Layout specifiedNodes() {
    ClusterSpec spec = observed.spec();
    if (observed.status().appliedSpec().filter(spec::equalsExceptForPause).isPresent()) {
      return measured.layout();
    }
    Layout layout = measured.layout().withReplicas(ReplicationFactors.of(spec).byNamespace());
    for (ObservedPod pod : observed.pods()) {
      Rack rack = spec.rack(pod.rack()).orElse(spec.racks().getFirst());
      layout =
          layout.with(List.of(pod.name()), node -> node.asSpecified(spec, rack, observed.names()));
    }
    return layout;
  }

  private Optional<Advice> advice(Problem problem, List<Problem> lacking) {
    Set<String> names =
        lacking.stream().map(Problem::subject).collect(Collectors.toCollection(TreeSet::new));
    ClusterCapacity cluster = expected(names);
    if (isScaleUpStuck(observed)) {
      return Optional.of(insteadOfScaleUp(cluster, names).or(problem.advice().lastResorts()));
    }
    if (new Headroom(cluster, Set.of(problem.subject())).isEnough()
        && (!settled || endsByItself(problem))) {
      return Optional.of(
          Advice.of(
              settled
                  ? "wait, because the namespace has enough room again; this report ends by itself"
                  : "the spec has enough room, so bring back any missing pod and wait for the migrations"));
    }

    boolean onlyQuotas =
        lacking.stream()
                .allMatch(
                    one ->
                        one.reason() == Reason.SET_QUOTA
                            || one.reason() == Reason.NO_ROOM_FOR_NODE_LOSS)
            && lacking.stream().anyMatch(one -> one.reason() == Reason.SET_QUOTA);
    Headroom headroom = new Headroom(cluster, names);
    // A quota is a limit that the user has chosen, and no reason to add machines.
    Optional<Advice> edit =
        onlyQuotas
            ? withoutMorePods(headroom)
            : firstStep(headroom, lacking).or(() -> edits(headroom));
    return edit.map(advice -> advice.or(problem.advice().lastResorts()));
  }

  /** Returns the cluster of the spec, with all records that it must hold. */
  private ClusterCapacity expected(Set<String> namespaces) {
    ClusterCapacity cluster = measured.with(specified());
    for (String name : namespaces) {
      // The other pods will load their deleted records too, when they restart.
      double bytes = ReturnedRecords.in(observed, name).map(ReturnedRecords::copyBytes).orElse(0.0);
      // The servers count too few records while partitions migrate.
      long records =
          Optional.ofNullable(observed.status().namespaces().get(name))
              .filter(_ -> !settled)
              .map(NamespaceStatus::records)
              .orElse(0L);
      cluster = cluster.withAtLeast(name, records, bytes);
    }
    return cluster;
  }

  /** Returns false if the servers contradict a forecast that has found enough room. */
  private boolean endsByItself(Problem problem) {

    boolean isWarning =
        problem.is(Category.CAPACITY) && problem.reason() != Reason.LAST_BLOCKS_IN_USE;
    return !isWarning
        && observed.aerospike().nodes().values().stream()
            .flatMap(node -> node.known().stream())
            .noneMatch(
                node ->
                    storage(node, problem.subject())
                        .anyMatch(
                            storage ->
                                BreachedLimit.of(storage, node.host()).isPresent()
                                    || storage.hasAtMostWritableBlocks(1)
                                    || storage.hasReachedEvictionThreshold()
                                    || !storage.fullSets().isEmpty()));
  }

  /**
   * Returns the scale-up that ends an outage, although it gives less than ample room. It is empty
   * if there is no outage, or if one edit gives ample room as soon and without harm.
   */
  private Optional<Advice> firstStep(Headroom headroom, List<Problem> lacking) {
    List<Problem> outages = lacking.stream().filter(one -> one.is(Category.STOP_WRITES)).toList();
    boolean hasNodesForAll =
        room.isKnown() && headroom.size().filter(size -> room.missingNodes(size) == 0).isPresent();
    if (outages.isEmpty() || hasNodesForAll) {
      return Optional.empty();
    }
    Optional<Integer> fewest =
        IntStream.rangeClosed(observed.spec().size() + 1, ClusterSpec.MAX_SIZE)
            .filter(size -> acceptsWrites(size, outages))
            .boxed()
            .findFirst();
    if (fewest.isEmpty()) {
      return Optional.empty();
    }
    int size = fewest.get();
    if (!room.isKnown()) {
      return podsCanShareNodes() && headroom.size().isPresent()
          ? Optional.empty()
          : Optional.of(offerBoth(size, headroom));
    }
    if (room.missingNodes(size) == 0) {
      return Optional.of(resumeWrites(room.largestSizeUpTo(ClusterSpec.MAX_SIZE)));
    }
    Optional<Advice> restarts =
        possibleSizes(headroom, measured)
            .map(sizes -> enlarge(sizes, headroom, observed.spec().size()));
    if (restarts.isEmpty()) {
      return Optional.of(resumeWrites(size));
    }
    return restarts
        .filter(_ -> undoesDeletes(headroom) && !canTurnOnRefill(headroom))
        .map(
            harmful ->
                resumeWrites(size)
                    .or(
                        new LastResort(
                            "without another Kubernetes node, " + harmful.action(),
                            harmful.command(),
                            LastResort.DELETES_RETURN)));
  }

  private Advice resumeWrites(int size) {
    return addPods(size)
        .after("first let writes resume, and then follow the status for further room: ");
  }

  private Optional<Advice> edits(Headroom headroom) {
    return headroom.size().map(size -> bestOf(size, headroom)).or(() -> withoutMorePods(headroom));
  }

  /** Advises larger sizes if more pods are no way out. An edit that would wait gets no command. */
  private Optional<Advice> withoutMorePods(Headroom headroom) {
    return possibleSizes(headroom, measured)
        .map(sizes -> enlarge(sizes, headroom, observed.spec().size()))
        .or(
            () ->
                headroom.settings().map(sizes -> Advice.of(sizes.text() + aboutDeletes(headroom))));
  }

  /** Chooses between a cluster of this size and larger sizes for the present pods. */
  private Advice bestOf(int size, Headroom headroom) {
    if (!room.isKnown()) {
      return offerBoth(size, headroom);
    }
    if (room.missingNodes(size) == 0) {
      return addPods(size);
    }
    String noPods =
        "the Kubernetes nodes have no room for the %d pods that the records need, so "
            .formatted(size);
    return possibleSizes(headroom, measured)
        .map(sizes -> enlarge(sizes, headroom, observed.spec().size()).after(noPods))
        .orElseGet(() -> addPods(size));
  }

  private Advice addPods(int size) {
    return Advice.of(
        SchedulingRoom.afterProviding(room.missingNodes(size), raiseSize(size)), resize(size));
  }

  private static String raiseSize(int size) {
    return "raise spec.size to %d, which restarts no pod".formatted(size);
  }

  private String resize(int size) {
    return SpecPatch.resize(observed.resource().key(), size);
  }

  /** Returns whether the spec adds pods that find no Kubernetes node. */
  private static boolean isScaleUpStuck(ObservedCluster observed) {
    int size = observed.spec().size();
    return size <= ClusterSpec.MAX_SIZE
        && observed
            .resource()
            .appliedSpec()
            .filter(applied -> observed.schedulingRoom().missingNodes(applied.size(), size) > 0)
            .isPresent();
  }

  /** Advises going back to the pods that can run, or else the Kubernetes nodes for all pods. */
  private Advice insteadOfScaleUp(ClusterCapacity cluster, Set<String> namespaces) {
    int size = observed.spec().size();
    int missing = room.missingNodes(size);
    return goBack(cluster, namespaces)
        .orElseGet(() -> Advice.of(SchedulingRoom.provide(missing)))
        .after(
            "the scale-up cannot finish, because the Kubernetes nodes have room for only %d of the %d pods; "
                .formatted(size - missing, size));
  }

  /**
   * Returns the edit that gives up the Pending pods. There is none if the smaller size would also
   * remove a pod that has a Kubernetes node, because the others have no room for its records.
   */
  private Optional<Advice> goBack(ClusterCapacity cluster, Set<String> namespaces) {
    int size = room.largestSizeUpTo(observed.spec().size());
    boolean removesOnlyPendingPods =
        size + room.missingNodes(observed.spec().size()) == observed.spec().size();
    // A pod of the applied spec may be Pending too, but it has records.
    int applied = observed.resource().appliedSpec().map(ClusterSpec::size).orElse(1);
    if (!removesOnlyPendingPods || size < applied) {
      return Optional.empty();
    }

    Headroom headroom = new Headroom(cluster.with(cluster.layout().withSize(size)), namespaces);
    if (headroom.isEnough()) {
      return Optional.of(Advice.of(lowerSize(size) + ", which is enough", resize(size)));
    }
    return possibleSizes(headroom, measured.with(measured.layout().withSize(size)))
        .map(sizes -> enlarge(sizes, headroom, size));
  }

  private static String lowerSize(int size) {
    return "lower spec.size to " + size;
  }

  /** Returns the larger sizes that make room, if they can be rolled out in the running cluster. */
  private Optional<LargerSizes> possibleSizes(Headroom headroom, ClusterCapacity running) {
    if (!headroom.needsRestart()) {
      return headroom.settings();
    }
    boolean mayRestart =
        running.allowsRestart()
            && room.missingNodes(headroom.cluster().layout().nodes().size()) == 0
            && !needsConsentToRestart(running.layout())
            && headroom.namespaces().stream().noneMatch(this::losesWritesInRestart);
    return headroom
        .settings()
        .filter(_ -> mayRestart)
        .filter(
            sizes ->
                SizesPatch.addedMemoryRequest(observed.spec(), sizes) <= room.spareMemoryBytes());
  }

  /** Returns whether a restart waits for consent, because a namespace has only one copy. */
  private boolean needsConsentToRestart(Layout layout) {
    ClusterSpec spec = observed.spec();
    Stream<String> atRisk =
        layout.nodes().size() == 1
            ? NonPersistentNamespaces.namespaces(spec, observed.names()).stream()
            : layout.replicas().entrySet().stream()
                .filter(factor -> factor.getValue() == 1)
                .map(Map.Entry::getKey);
    return atRisk.anyMatch(name -> !spec.lifecycle().cacheNamespaces().contains(name));
  }

  /** Advises the larger sizes for this many pods, with a command if one can set them all. */
  private Advice enlarge(LargerSizes sizes, Headroom headroom, int size) {
    SpecPatch patch = new SpecPatch(observed.resource());
    String start = "";
    if (size < observed.spec().size()) {
      start = lowerSize(size) + " and ";
      patch.set(patch.spec(), "size", JsonValue.of(size));
    }
    Optional<String> patched = SizesPatch.addTo(patch, observed, sizes);
    if (returnsRecords(headroom) && canTurnOnRefill(headroom)) {

      JsonValue refill = JsonValue.of("Refill");
      patch
          .spec()
          .at("lifecycle")
          .ifPresentOrElse(
              section -> patch.set(section, "onPlannedRestart", refill),
              () ->
                  patch.set(patch.spec(), "lifecycle", JsonObject.of("onPlannedRestart", refill)));
    }

    String end =
        returnsRecords(headroom) ? againstReturningRecords(headroom) : aboutDeletes(headroom);
    if (patched.isEmpty()) {
      return Advice.of(start + sizes.text() + end);
    }
    String restart = headroom.needsRestart() ? ", which restarts the pods" : "";
    return Advice.of(start + patched.get() + restart + end, patch.command());
  }

  /**
   * Advises more pods, and larger sizes as the alternative, because the operator cannot see the
   * Kubernetes nodes. If the pods cannot share a node, the advice starts with the nodes it needs.
   */
  private Advice offerBoth(int size, Headroom headroom) {
    String edit = raiseSize(size);
    Optional<String> settings = possibleSizes(headroom, measured).map(LargerSizes::text);
    boolean returnsRecords = returnsRecords(headroom);
    if (podsCanShareNodes()) {
      return Advice.of(
          settings
                  .filter(_ -> !returnsRecords)
                  .map(other -> other + aboutDeletes(headroom) + ", or ")
                  .orElse("")
              + edit,
          resize(size));
    }

    String sideEffect = returnsRecords ? againstReturningRecords(headroom) : aboutDeletes(headroom);
    String action =
        settings
            .map(
                other ->
                    "if %d Kubernetes nodes can each run one of these pods, %s; otherwise %s%s"
                        .formatted(size, edit, other, sideEffect))
            .orElse(
                "provide %d Kubernetes nodes that can each run one of these pods, and %s"
                    .formatted(size, edit));
    return Advice.of(action + "; to add the pods", resize(size));
  }

  private boolean returnsRecords(Headroom headroom) {
    return headroom.needsRestart()
        && headroom.namespaces().stream()
            .anyMatch(name -> ReturnedRecords.in(observed, name).isPresent());
  }

  /** Returns a warning if the restarts for larger sizes would undo known deletes. */
  private String aboutDeletes(Headroom headroom) {
    if (!undoesDeletes(headroom)) {
      return "";
    }
    return LastResort.ALTHOUGH_DELETES_RETURN
        + (canTurnOnRefill(headroom)
            ? " unless you also set spec.lifecycle.onPlannedRestart to Refill"
            : "");
  }

  private boolean undoesDeletes(Headroom headroom) {
    DeleteHistory history = observed.storedState().disruption().deletes();
    return headroom.needsRestart()
        && !refills(headroom)
        && headroom.namespaces().stream()
            .anyMatch(name -> DeletedRecords.wouldReturn(observed, history, name));
  }

  private boolean refills(Headroom headroom) {
    return observed.spec().lifecycle().refillsOnRestart() && allowsRefill(headroom);
  }

  private boolean canTurnOnRefill(Headroom headroom) {
    return !observed.spec().lifecycle().refillsOnRestart() && allowsRefill(headroom);
  }

  /** The operator skips a requested refill if the other nodes are full. */
  private boolean allowsRefill(Headroom headroom) {
    return measured.layout().holdsAllReplicasWithout(1)
        && measured.layout().nodes().stream()
            .allMatch(
                node ->
                    headroom.namespaces().stream()
                        .allMatch(name -> measured.allowsRefill(List.of(node.pod()), name)));
  }

  /**
   * Each restarted pod would give its deleted records to the pods that still have the small
   * storage. The rollout would then wait for room halfway, unless the pods restart empty.
   */
  private String againstReturningRecords(Headroom headroom) {
    if (refills(headroom)) {
      return "";
    }
    return canTurnOnRefill(headroom)
        ? ", and in the same edit set spec.lifecycle.onPlannedRestart to Refill, so that the restarts bring no more deleted records back"
        : ", although its restarts bring more deleted records back";
  }

  private boolean podsCanShareNodes() {
    return RackTopology.of(observed).statefulSets().stream()
        .map(set -> set.object().body().map("spec").map("template").map("spec"))
        .allMatch(podSpec -> SchedulingConstraints.read(podSpec).podAntiAffinity().isEmpty());
  }

  /**
   * Returns whether a restart would erase writes that a node without free blocks has missed. That
   * applies to records that are only in memory.
   */
  private boolean losesWritesInRestart(String namespace) {
    return observed.aerospike().nodes().values().stream()
        .flatMap(node -> node.known().stream())
        .flatMap(node -> storage(node, namespace))
        .anyMatch(
            storage ->
                storage.files() + storage.devices() == 0 && storage.hasAtMostWritableBlocks(0));
  }

  private static Stream<ObservedStorageUsage> storage(AerospikeNodeInfo node, String namespace) {
    return node
        .namespaces()
        .known()
        .map(all -> all.get(namespace))
        .map(ObservedNamespace::storage)
        .stream();
  }
}
