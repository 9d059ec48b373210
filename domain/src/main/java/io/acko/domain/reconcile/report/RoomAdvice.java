package io.acko.domain.reconcile.report;

import io.acko.domain.capacity.ClusterCapacity;
import io.acko.domain.capacity.Forecast;
import io.acko.domain.capacity.Headroom;
import io.acko.domain.capacity.Layout;
import io.acko.domain.capacity.TighterLimits;
import io.acko.domain.capacity.Usage;
import io.acko.domain.failure.Advice;
import io.acko.domain.manifest.SchedulingConstraints;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.BreachedLimit;
import io.acko.domain.observation.CapacitySetting;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ObservedStorageUsage;
import io.acko.domain.observation.ServiceState;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.Category;
import io.acko.domain.status.NamespaceStatus;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives one piece of advice to all problems that come from a lack of room. The advice starts from
 * the cluster that the spec describes, so it does not ask for room that the spec already has.
 */
final class RoomAdvice {

  private final ObservedCluster observed;
  private final ClusterCapacity measured;
  private final boolean settled;

  private RoomAdvice(ObservedCluster observed, ClusterCapacity measured) {
    this.observed = observed;
    this.measured = measured;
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
        ? of(observed).flatMap(room -> room.advice(problem, lacking))
        : Optional.empty();
  }

  /**
   * Returns whether the spec gives the namespace room that the servers do not have yet, and whether
   * the records then stay below all limits. A warning may remain. It gets new advice only after the
   * change, because the usage is inexact while partitions migrate.
   */
  static boolean isInSpec(ObservedCluster observed, String namespace) {
    return of(observed)
        .map(advice -> advice.addsRoom(namespace) && advice.endsBreaches(namespace))
        .orElseGet(
            () ->
                raisedLimits(observed).stream()
                    .anyMatch(limit -> limit.namespace().equals(namespace)));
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
    Optional<Advice> edit = onlyQuotas ? headroom.settings().map(Advice::of) : edits(headroom);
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

  private Optional<Advice> edits(Headroom headroom) {
    return headroom
        .size()
        .map(size -> addPods(size, headroom))
        .or(() -> headroom.settings().map(Advice::of));
  }

  /**
   * Advises more pods, and larger settings as the alternative. If the pods cannot share a
   * Kubernetes node, the advice starts with the nodes that it needs. Only the user knows whether
   * such nodes can be had, for example from an autoscaler.
   */
  private Advice addPods(int size, Headroom headroom) {
    ClusterKey key = observed.resource().key();
    String edit = "raise spec.size to %d, which restarts no pod".formatted(size);
    String command =
        "kubectl patch asc %s -n %s --type=merge -p '{\"spec\":{\"size\":%d}}'"
            .formatted(key.name(), key.namespace(), size);
    boolean restarts = headroom.needsRestart();
    boolean mayRestart =
        measured.allowsRestart()
            && headroom.namespaces().stream().noneMatch(this::losesWritesInRestart);
    Optional<String> settings = headroom.settings().filter(_ -> !restarts || mayRestart);
    boolean returnsRecords =
        restarts
            && headroom.namespaces().stream()
                .anyMatch(name -> ReturnedRecords.in(observed, name).isPresent());
    if (podsCanShareNodes()) {
      return Advice.of(
          settings.filter(_ -> !returnsRecords).map(other -> other + ", or ").orElse("") + edit,
          command);
    }
    String sideEffect = returnsRecords ? againstReturningRecords() : "";
    String action =
        settings
            .map(
                other ->
                    "if %d Kubernetes nodes can each run one of these pods, %s; otherwise %s%s"
                        .formatted(size, edit, other, sideEffect))
            .orElse(
                "provide %d Kubernetes nodes that can each run one of these pods, and %s"
                    .formatted(size, edit));
    return Advice.of(action + "; to add the pods", command);
  }

  /**
   * Each restarted pod would give its deleted records to the pods that still have the small
   * storage. The rollout would then wait for room halfway, unless the pods restart empty.
   */
  private String againstReturningRecords() {
    if (observed.spec().lifecycle().refillsOnRestart()) {
      return "";
    }
    return measured.layout().holdsAllReplicasWithout(1)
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
