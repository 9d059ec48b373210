package io.acko.domain.disruption.tracking;

import io.acko.domain.disruption.facts.MissingWrites;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ObservedRefill;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.Refill;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Tracks a refill, in which a pod restarts with empty storage and the other Aerospike nodes copy
 * the records back to it (ADR 0073).
 *
 * <p>Tracking begins when the old pod is deleted. An init container of the new pod empties the
 * storage only after the operator has authorized it. If another node fails before that, the refill
 * is abandoned and the pod keeps its data, which may now be the last copy.
 */
public final class RefillTracker {
  /**
   * How long the journal entry for a restart with refill stays usable. The operator writes the
   * entry to the status, waits for a delay, and then deletes the pod. If the restart has not
   * started this long after the delay, the operator writes a new entry. An entry is thus recent
   * when its pod is deleted, and its age later shows how long the cluster may have been unobserved.
   */
  public static final Duration MAX_RECORD_AGE = Duration.ofMinutes(1);

  /**
   * A tolerance for comparing server uptimes. An uptime is rounded down, and was read some seconds
   * before it is evaluated.
   */
  private static final Duration UPTIME_TOLERANCE = Duration.ofSeconds(5);

  private RefillTracker() {}

  /**
   * Starts or advances the tracked refill. This method must run before the last stable snapshot and
   * the journal are updated.
   */
  static DisruptionState track(DisruptionState state, SafetyContext context) {
    Optional<Refill> started =
        state.journal().entries().reversed().stream()
            .filter(restart -> restart.stage() != Disruption.Stage.STARTED)
            .filter(restart -> DisruptionProgress.hasStarted(restart, context.observed()))
            .flatMap(restart -> start(restart, state, context).stream())
            .findFirst();
    Optional<Refill> known = state.refill();
    boolean isNew =
        started.isPresent()
            && (known.isEmpty() || !known.get().previous().equals(started.get().previous()));
    Optional<Refill> latest = isNew ? started : known;
    if (latest.isEmpty()) {
      return state;
    }
    return state.withRefill(advance(latest.get(), state, context));
  }

  /** Ends the refill in a cluster that is stable. */
  static DisruptionState complete(DisruptionState state) {
    Optional<Refill> inProgress = state.refill().filter(Refill::isInProgress);
    if (inProgress.isEmpty()) {
      return state;
    }

    Refill refill = inProgress.get();
    if (refill.isUndecided()) {
      return state.withRefill(refill.abandoned("the pod was removed"));
    }
    return state.withRefill(refill.withStage(Refill.Stage.COMPLETED));
  }

  private static Optional<Refill> start(
      Disruption restart, DisruptionState state, SafetyContext context) {
    if (restart.refill().isEmpty() || restart.pods().isEmpty()) {
      return Optional.empty();
    }

    Map.Entry<String, Uid> pod = restart.pods().firstEntry();
    SortedMap<String, Uid> peers = peers(restart, state, context);
    Refill refill =
        new Refill(
            pod.getKey(),
            pod.getValue(),
            /* replacement= */ Optional.empty(),
            peers,
            restart.refill().get(),
            restart.startTime(),
            Refill.Stage.PENDING,
            /* cause= */ "");
    if (restart.stage() == Disruption.Stage.CANCELLED) {
      return Optional.of(refill.abandoned("the pod was deleted after its restart was cancelled"));
    }
    if (peers.isEmpty() && restart.type() instanceof DisruptionType.Repair) {
      return Optional.of(refill.abandoned("the cluster changed while the pod was deleted"));
    }
    if (peers.isEmpty() || refill.plan().namespaces().isEmpty()) {
      return Optional.of(
          refill.abandoned(
              "the other nodes could not hold all replicas of its records, which needs more pods"
                  + " than replicas, each with room and complete data, and no"
                  + " write-commit-level-override of master"));
    }
    // The operator sees the restart late. While it was not watching, the old server may have been
    // isolated and accepted writes that no other node has.
    if (context.now().isAfter(restart.startTime().plus(StartupFiles.REFILL_TIMEOUT))) {
      return Optional.of(refill.abandoned("the operator did not observe the restart in time"));
    }
    return Optional.of(refill);
  }

  /**
   * Returns the other members at the time of the safety checks; empty if the cluster has changed
   * since.
   */
  private static SortedMap<String, Uid> peers(
      Disruption restart, DisruptionState state, SafetyContext context) {
    SortedMap<String, Uid> peers = new TreeMap<>();
    if (restart.type() instanceof DisruptionType.Repair) {
      // The cluster was not recorded as stable while the pod was broken, so the present members are
      // used instead of the last stable snapshot.
      List<String> others =
          context.members().stream().filter(name -> !restart.pods().containsKey(name)).toList();
      boolean changed =
          others.stream()
              .anyMatch(
                  name ->
                      context.pod(name).isEmpty()
                          || context
                              .observed()
                              .clusterKey(name)
                              .map(restart.clusterKey()::equals)
                              .is(false));
      return changed ? peers : context.uids(others);
    }
    state
        .lastStable()
        .filter(stable -> stable.clusterKey().equals(restart.clusterKey()))
        .ifPresent(stable -> peers.putAll(stable.pods()));
    peers.keySet().removeAll(restart.pods().keySet());
    return peers;
  }

  /**
   * Returns the refill with the stage that the new pod shows, or abandons the refill if it cannot
   * continue.
   */
  private static Refill advance(Refill stored, DisruptionState state, SafetyContext context) {
    Optional<ObservedPod> pod = context.pod(stored.pod());
    // The init container may have emptied the storage just before the operator withdrew the
    // authorization, so its report overrides the stored stage.
    if ((stored.isUndecided() || stored.stage() == Refill.Stage.ABANDONED)
        && pod.filter(one -> stored.isFor(one.uid()))
            .flatMap(ObservedPod::refill)
            .filter(ObservedRefill::isEmptied)
            .isPresent()) {
      return stored.withStage(Refill.Stage.REFILLING);
    }
    if (!stored.isUndecided()) {
      return stored;
    }
    Optional<ObservedPod> living =
        pod.filter(one -> !one.terminating() && !one.uid().equals(stored.previous()));
    Optional<Uid> uid = living.map(ObservedPod::uid);
    if (stored.replacement().isPresent()
        && !stored.replacement().equals(uid)
        && !isRepaired(stored, state)) {
      return stored.abandoned("the new pod was deleted");
    }
    Refill refill = stored.replacement().equals(uid) ? stored : stored.withReplacement(uid);
    Optional<String> cause =
        living
            .flatMap(RefillTracker::whyKept)
            .or(() -> blocker(refill, context))
            .or(() -> missedWrites(refill, state, context));
    if (cause.isPresent()) {
      return refill.abandoned(cause.get());
    }

    boolean isAuthorized =
        living.flatMap(ObservedPod::refill).filter(ObservedRefill::isAuthorized).isPresent();
    return isAuthorized ? refill.withStage(Refill.Stage.AUTHORIZED) : refill;
  }

  /**
   * Returns whether the operator itself is replacing the new pod of the refill. That happens if the
   * spec changes again before the pod has started.
   */
  private static boolean isRepaired(Refill refill, DisruptionState state) {
    return state.journal().active().stream()
        .filter(entry -> entry.type() instanceof DisruptionType.Repair)
        .anyMatch(repair -> repair.pods().values().stream().anyMatch(refill::isFor));
  }

  /**
   * Returns why the new pod keeps its stored records; empty if its init container may still empty
   * the storage.
   */
  private static Optional<String> whyKept(ObservedPod pod) {
    if (pod.refill().isEmpty()) {
      return Optional.of("the new pod has no init container " + ObjectNames.REFILL_CONTAINER);
    }
    return pod.refill().get().report().map(why -> why.isBlank() ? "the pod has started" : why);
  }

  /**
   * The old pod still takes writes after the checks of its restart, and a peer can reject their
   * replicas. The server of a repaired pod was already down at its checks.
   */
  private static Optional<String> missedWrites(
      Refill refill, DisruptionState state, SafetyContext context) {
    if (state.journal().repairsByRefill(refill.previous())) {
      return Optional.empty();
    }
    return refill.plan().namespaces().stream()
        .map(namespace -> new MissingWrites(context, namespace))
        .flatMap(writes -> refill.peers().keySet().stream().filter(writes::arePossibleOn))
        .findFirst()
        .map(peer -> peer + " may have missed writes");
  }

  /**
   * Returns why the refill must be abandoned; empty if it can continue. A node that does not
   * respond only delays the authorization.
   */
  private static Optional<String> blocker(Refill refill, SafetyContext context) {
    if (!context.spec().requestsRefill()) {
      return Optional.of("the spec no longer requests it");
    }
    if (context.now().isBefore(refill.startTime())) {
      return Optional.of("the operator's clock was set back");
    }
    // Uptimes are compared only if every node has responded. After a query has timed out, the other
    // responses are too old for that.
    boolean timely =
        refill.peers().keySet().stream().allMatch(name -> context.node(name).known().isPresent());
    Duration elapsed = Duration.between(refill.startTime(), context.now()).minus(UPTIME_TOLERANCE);
    for (Map.Entry<String, Uid> peer : refill.peers().entrySet()) {
      String name = peer.getKey();
      Reading<AerospikeNodeInfo> node = context.node(name);
      Optional<ObservedPod> pod = context.pod(name);
      if (pod.isPresent() && pod.get().server() == ServerContainerState.UNKNOWN) {
        return Optional.of("Kubernetes does not know whether " + name + " still runs");
      }
      boolean runs =
          pod.isPresent() && pod.get().uid().equals(peer.getValue()) && pod.get().isServerStarted();
      if (!runs
          || (timely
              && node.flatMap(one -> one.host().uptime())
                  .map(uptime -> uptime.compareTo(elapsed) < 0)
                  .is(true))) {
        return Optional.of(name + " has stopped or restarted");
      }
      if (node.flatMap(one -> one.membership().size())
          .map(size -> size < refill.peers().size())
          .is(true)) {
        return Optional.of("another Aerospike node has left the cluster");
      }
    }
    return Optional.empty();
  }
}
