package io.acko.adapters.simulation.kubernetes;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.domain.json.JsonObject;
import io.acko.domain.pod.migration.MigrationTimes;
import io.acko.domain.spec.ObjectNames;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Simulates the kubelet: starts, probes and terminates the containers of pods. */
final class Kubelet implements StoreChange.Listener {
  private static final Duration FIRST_CRASH_WAIT = Duration.ofSeconds(10);
  private static final Duration LONGEST_CRASH_WAIT = Duration.ofMinutes(5);
  private static final Duration PROBE_PERIOD = Duration.ofSeconds(10);
  private static final Duration JOIN_PROBE_PERIOD = Duration.ofSeconds(2);
  private static final Duration NODE_GRACE_PERIOD = Duration.ofSeconds(40);
  private static final Duration ADMISSION_TIME = Duration.ofSeconds(1);
  private static final Duration RESIZE_TIME = Duration.ofSeconds(2);
  private static final Duration INIT_POLL_INTERVAL = Duration.ofSeconds(2);

  /** A server stops by itself, so it does not use up a grace period of hours. */
  private static final int LONGEST_END_SECONDS = 600;

  /** Without a preStop hook, a server with little data has stopped after this time (measured). */
  private static final Duration FASTEST_END = Duration.ofMillis(400);

  private final SimulationEngine engine;
  private final ObjectStore store;
  private final RandomStream random;
  private final Scheduler scheduler;
  private final ProjectedFiles files;

  /** The UIDs of the pods whose startup has begun. */
  private final Set<String> begun = new TreeSet<>();

  /** The UIDs of the pods that are terminating, or whose Kubernetes node has failed. */
  private final Set<String> ending = new TreeSet<>();

  /** The UIDs of the pods whose server crashed while their Kubernetes node was unreachable. */
  private final Set<String> crashedUnnoticed = new TreeSet<>();

  /** How long each pod waits if the current run of its server fails to start, by UID. */
  private final Map<String, Duration> crashWaits = new TreeMap<>();

  private InitProcesses initProcesses = InitProcesses.NONE;
  private Predicate<StoredObject> mayInitialize = _ -> true;
  private PodBehavior behavior = PodBehavior.HEALTHY;
  private Function<StoredObject, Optional<ContainerExit>> startupCheck = _ -> Optional.empty();
  private Predicate<StoredObject> joinCheck = _ -> true;
  private Predicate<StoredObject> isHookWaiting = _ -> false;

  /** The number of pod IPs assigned so far. */
  private int addresses;

  private boolean ipv6Only;

  Kubelet(SimulationEngine engine, ObjectStore store, Scheduler scheduler) {
    this.scheduler = scheduler;
    this.engine = engine;
    this.store = store;
    this.files = new ProjectedFiles(engine);
    this.random = engine.seed().stream("kubelet");
  }

  void delayInitContainersUnless(Predicate<StoredObject> check) {
    mayInitialize = check;
  }

  void delayEndWhile(Predicate<StoredObject> check) {
    isHookWaiting = check;
  }

  void setPodBehavior(PodBehavior next) {
    behavior = next;
  }

  void setStartupCheck(Function<StoredObject, Optional<ContainerExit>> server) {
    startupCheck = server;
  }

  void setInitProcesses(InitProcesses processes) {
    initProcesses = processes;
  }

  /** Ends the run of a container whose agent has given up before it started the server. */
  void failStart(StoredObject seen, ContainerExit end) {
    living(seen)
        .filter(pod -> pod.pod().running() && pod.pod().address().equals(seen.pod().address()))
        .ifPresent(
            pod -> crashed(pod, end, crashWaits.getOrDefault(pod.uid().text(), FIRST_CRASH_WAIT)));
  }

  /** Gives new pods only an IPv6 address, with which the server cannot start. */
  void useIpv6Only() {
    ipv6Only = true;
  }

  void setJoinCheck(Predicate<StoredObject> server) {
    joinCheck = server;
  }

  @Override
  public void changed(StoreChange change) {
    files.changed(change);
    if (!change.isOf(Kinds.POD)) {
      return;
    }
    StoredObject pod = change.after();
    if (pod.pod().resize().isPresent() && !pod.spec().equals(change.before().spec())) {
      engine.after(RESIZE_TIME, () -> resize(pod));
    }
    if (change.kind() == StoreChange.Kind.DELETED) {
      begun.remove(pod.uid().text());
      crashWaits.remove(pod.uid().text());
      ending.remove(pod.uid().text());
    } else if (pod.terminating()) {
      end(pod);
    } else if (!pod.pod().node().isEmpty() && begun.add(pod.uid().text())) {
      Duration pull = random.between(Duration.ofMillis(500), Duration.ofSeconds(15));
      if (pod.forbiddenSysctl().isPresent()) {
        engine.after(ADMISSION_TIME, () -> refuse(pod));
      } else {
        engine.after(pull, () -> mount(pod));
      }
    } else if (isGated(pod) && !pod.pod().nodeUnreachable()) {
      updateReadiness(pod);
    } else if (isGateClosed(pod) != isGateClosed(change.before())) {
      engine.after(JOIN_PROBE_PERIOD, () -> probe(pod, pod.pod().address()));
    }
  }

  /** Carries out a resize, or tries again later if the Kubernetes node is full or has failed. */
  private void resize(StoredObject seen) {
    living(seen)
        .filter(pod -> pod.pod().resize().isPresent() && pod.spec().equals(seen.spec()))
        .ifPresent(
            pod -> {
              if (ending.contains(pod.uid().text())) {
                engine.after(PROBE_PERIOD, () -> resize(pod));
              } else if (PendingResize.needsRoom(pod) && scheduler.isFull(pod.pod().node())) {
                var deferred =
                    new PendingResize(PendingResize.inEffect(pod), /* isDeferred= */ true);
                update(pod, state -> state.withResize(Optional.of(deferred)));
                engine.after(PROBE_PERIOD, () -> resize(pod));
              } else {
                update(pod, state -> state.withResize(Optional.empty()));
              }
            });
  }

  private void refuse(StoredObject seen) {
    living(seen).ifPresent(pod -> update(pod, state -> state.refused(engine.now())));
  }

  /** Updates pod readiness after a readiness gate change. */
  private void updateReadiness(StoredObject pod) {
    PodState updated =
        pod.pod().probed(pod.pod().containersReady(), /* gated= */ true, engine.now());
    if (updated.ready() != pod.pod().ready() && !hasFailingContainer(pod)) {
      update(pod, _ -> updated);
    }
  }

  /**
   * Mounts the volumes and then runs the init containers. If a volume refers to a Secret or
   * ConfigMap with the name {@link StoredObject#ABSENT}, the pod stays in ContainerCreating.
   */
  private void mount(StoredObject seen) {
    if (seen.mountsAbsentObject()) {
      living(seen)
          .ifPresent(pod -> update(pod, state -> state.unreadySince(Optional.of(pod.createdAt()))));
    } else {
      initialize(seen);
    }
  }

  private void initialize(StoredObject seen) {
    living(seen)
        .ifPresent(
            pod -> {
              if (mayInitialize.test(pod)) {
                runInitContainers(pod, pod.spec().list("initContainers").maps(), FIRST_CRASH_WAIT);
              } else {
                engine.after(INIT_POLL_INTERVAL, () -> initialize(pod));
              }
            });
  }

  /**
   * Runs these init containers one after the other, and then the server. A container that fails
   * runs again. The model does not show that failure in the pod's status.
   */
  private void runInitContainers(StoredObject seen, List<JsonObject> left, Duration crashWait) {
    Optional<StoredObject> pod = living(seen);
    if (pod.isEmpty() || left.isEmpty() || StoredObject.isUnpullable(left.getFirst())) {
      start(seen, FIRST_CRASH_WAIT);
      return;
    }
    initProcesses.run(
        pod.get(),
        left.getFirst(),
        () -> living(seen).isPresent(),
        end -> {
          if (end.exitCode() == 0) {
            report(seen, left.getFirst().text("name").orElse(""), end.message());
            runInitContainers(seen, left.subList(1, left.size()), FIRST_CRASH_WAIT);
          } else {
            engine.after(crashWait, () -> runInitContainers(seen, left, backedOff(crashWait)));
          }
        });
  }

  /** Shows the success of an init container, if the operator reads that container's status. */
  private void report(StoredObject seen, String container, String message) {
    StoredObject pod = living(seen).orElseThrow();
    switch (container) {
      case ObjectNames.INIT_CONTAINER -> update(pod, state -> state.withConfReport(message));
      case ObjectNames.VOLUMES_CONTAINER -> update(pod, PodState::withVolumesPrepared);
      case ObjectNames.REFILL_CONTAINER -> update(pod, state -> state.withRefillReport(message));
      default -> {}
    }
  }

  private static Duration backedOff(Duration wait) {
    return Collections.min(List.of(wait.multipliedBy(2), LONGEST_CRASH_WAIT));
  }

  private void start(StoredObject seen, Duration crashWait) {
    living(seen)
        .ifPresent(
            pod -> {
              if (lacksServerImage(pod)) {
                update(pod, state -> state.pullFailed(engine.now()));
                return;
              }
              if (ipv6Only) {
                update(
                    pod,
                    state ->
                        state
                            .started("fd00::" + ++addresses, engine.now())
                            .failing("Error", ContainerExit.ERROR, engine.now()));
                return;
              }
              Optional<ContainerExit> end = endsAtOnce(pod);
              if (end.isPresent()) {
                crashed(pod, end.get(), crashWait);
                return;
              }
              crashWaits.put(pod.uid().text(), crashWait);
              String ip = "10.0." + ++addresses / 250 + "." + (addresses % 250 + 1);
              initProcesses.changeAddress(pod, ip);
              update(pod, state -> state.started(ip, engine.now()));
              // A preflight pod has no data to load.
              Duration warming =
                  pod.isPreflightPod()
                      ? Duration.ofSeconds(3)
                      : random.between(Duration.ofSeconds(1), Duration.ofSeconds(20));
              engine.after(warming, () -> probe(pod, ip));
            });
  }

  /** Whether the image of the server, or of an init container before it, cannot be pulled. */
  static boolean lacksServerImage(StoredObject pod) {
    return pod.unpullableContainer()
        .filter(
            container ->
                container.has("name", ObjectNames.SERVER_CONTAINER)
                    || pod.spec().objects("initContainers").anyMatch(container::equals))
        .isPresent();
  }

  private Optional<ContainerExit> endsAtOnce(StoredObject pod) {
    return behavior.crashes(pod) ? Optional.of(ContainerExit.ERROR) : startupCheck.apply(pod);
  }

  private void crashed(StoredObject pod, ContainerExit end, Duration wait) {
    String why =
        "CrashLoopBackOff: aerospike-server, exit code "
            + end.exitCode()
            + ": back-off "
            + wait.toSeconds()
            + "s restarting";
    update(pod, state -> state.failing(why, end, engine.now()));
    if (!pod.isPreflightPod()) {
      engine.after(wait, () -> start(pod, backedOff(wait)));
    }
  }

  /** Probes the server until the probe first succeeds. The IP identifies one run of the server. */
  private void probe(StoredObject seen, String ip) {
    living(seen)
        .filter(pod -> pod.pod().running() && pod.pod().address().equals(ip))
        .ifPresent(
            pod -> {
              if (isGateClosed(pod)) {
                update(
                    pod, state -> state.probed(/* succeeds= */ false, isGated(pod), engine.now()));
              } else if (!joinCheck.test(pod)) {
                engine.after(JOIN_PROBE_PERIOD, () -> probe(pod, ip));
              } else if (behavior.passesProbes(pod)) {
                update(
                    pod, state -> state.probed(/* succeeds= */ true, isGated(pod), engine.now()));
              } else {
                engine.after(PROBE_PERIOD, () -> probe(pod, ip));
              }
            });
  }

  /** Kills the server container. It restarts in the same pod after a short delay. */
  void crash(ObjectKey key) {
    crash(key, () -> random.between(Duration.ofMillis(300), FIRST_CRASH_WAIT));
  }

  void crash(ObjectKey key, Supplier<Duration> delay) {
    store
        .get(key)
        .filter(pod -> pod.pod().running() && !pod.terminating())
        .ifPresent(
            pod -> {
              if (ending.contains(pod.uid().text())) {
                // The kubelet of a failed Kubernetes node restarts nothing until it returns.
                crashedUnnoticed.add(pod.uid().text());
                return;
              }
              update(
                  pod,
                  state ->
                      state.failing("Error: exit code 137", ContainerExit.KILLED, engine.now()));
              engine.after(delay.get(), () -> start(pod, FIRST_CRASH_WAIT));
            });
  }

  /**
   * Simulates a Kubernetes node failure: the pod looks healthy until the heartbeat times out, then
   * is unknown, and finally is force-deleted by a user who has shut the node down.
   *
   * @param outage if present, the node instead returns after being unreachable for this long
   * @param reboots whether it returns by a reboot; otherwise its containers keep running
   */
  void failNodeOf(ObjectKey key, Optional<Duration> outage, boolean reboots) {
    store
        .get(key)
        .filter(pod -> pod.pod().running())
        .ifPresent(
            pod -> {
              ending.add(pod.uid().text());
              engine.after(NODE_GRACE_PERIOD, () -> markUnreachable(pod));
              Duration forced = random.between(Duration.ofSeconds(10), Duration.ofMinutes(4));
              engine.after(
                  NODE_GRACE_PERIOD.plus(outage.orElse(forced)),
                  () -> endOutage(pod, outage.isPresent(), reboots));
            });
  }

  private void endOutage(StoredObject pod, boolean returns, boolean reboots) {
    scheduler.markReachable(pod.pod().node());
    Optional<StoredObject> back = living(pod).filter(_ -> returns);
    if (back.isEmpty()) {
      store.finish(StoreWriter.KUBELET, pod.key(), pod.uid());
      return;
    }
    ending.remove(pod.uid().text());
    if (crashedUnnoticed.remove(pod.uid().text()) || reboots) {
      crash(pod.key());
    } else if (back.get().pod().running()) {
      update(
          back.get(),
          state ->
              state
                  .started(state.address(), engine.now())
                  .probed(state.containersReady(), isGated(pod), engine.now()));
    }
  }

  private void markUnreachable(StoredObject pod) {
    // If a replacement pod runs on the same Kubernetes node, the node's kubelet must be back.
    if (store
        .get(pod.key())
        .filter(now -> !now.uid().equals(pod.uid()) && now.pod().node().equals(pod.pod().node()))
        .isPresent()) {
      return;
    }
    scheduler.markUnreachable(pod.pod().node(), engine.now());
    WriteCondition same = new WriteCondition(Optional.of(pod.uid()), Optional.empty());
    store
        .get(pod.key())
        .ifPresent(
            now ->
                store.updateStatus(
                    StoreWriter.KUBELET, pod.key(), same, now.pod().unreachable(engine.now())));
  }

  void setReadinessGate(ObjectKey key, boolean open) {
    store
        .get(key)
        .ifPresent(
            pod ->
                update(
                    pod,
                    state ->
                        state
                            .gated(open)
                            .probed(state.containersReady(), isGated(pod), engine.now())));
  }

  /**
   * Terminates a deleted pod after a random part of its grace period. If the pod may hold (pause)
   * migrations, the shortest possible time grows by the timeout of the preStop hook.
   */
  private void end(StoredObject pod) {
    if (ending.add(pod.uid().text())) {
      int grace = pod.gracePeriodSeconds();
      Duration most =
          pod.pod().running()
              ? Duration.ofSeconds(Math.clamp(grace, 1, LONGEST_END_SECONDS))
              : Duration.ofSeconds(1);
      Duration least =
          most.compareTo(Duration.ofSeconds(1)) > 0 ? FASTEST_END : Duration.ofMillis(50);
      if (files.migrationHold(pod, engine.now()).filter(Duration::isZero).isEmpty()) {
        least = Collections.min(List.of(most, least.plus(MigrationTimes.HOOK_TIMEOUT)));
      }
      update(pod, state -> state.probed(/* succeeds= */ false, isGated(pod), engine.now()));
      Instant killed = engine.now().plus(most);
      engine.after(random.between(least, most), () -> finish(pod, killed));
    }
  }

  private void finish(StoredObject pod, Instant killed) {
    if (isHookWaiting.test(pod) && engine.now().isBefore(killed)) {
      Duration left = Duration.between(engine.now(), killed);
      engine.after(
          Collections.min(List.of(left, MigrationTimes.HOOK_TIMEOUT)), () -> finish(pod, killed));
    } else {
      store.finish(StoreWriter.KUBELET, pod.key(), pod.uid());
    }
  }

  /** Returns the current version of a pod; empty if it is gone, replaced or terminating. */
  private Optional<StoredObject> living(StoredObject seen) {
    return store.get(seen.key()).filter(pod -> pod.uid().equals(seen.uid()) && !pod.terminating());
  }

  private void update(StoredObject pod, UnaryOperator<PodState> change) {
    PodState next = change.apply(pod.pod());
    WriteCondition same = new WriteCondition(Optional.of(pod.uid()), Optional.empty());
    store.updateStatus(
        StoreWriter.KUBELET,
        pod.key(),
        same,
        next.ready() && hasFailingContainer(pod)
            ? next.unreadySince(pod.pod().notReadySince())
            : next);
  }

  private static boolean hasFailingContainer(StoredObject pod) {
    return pod.unpullableContainer().isPresent() || pod.hasCrashingExporter();
  }

  /** Whether the operator has set the annotation that makes the readiness probe fail. */
  private static boolean isGateClosed(StoredObject pod) {
    return pod.annotation(ObjectNames.READINESS_GATE_STATE)
        .equals(Optional.of(ObjectNames.GATE_CLOSED));
  }

  /**
   * Whether the pod has {@code spec.readinessGates}. This is independent of the annotation that
   * {@link #isGateClosed} reads.
   */
  private static boolean isGated(StoredObject pod) {
    return !pod.spec().list("readinessGates").isEmpty();
  }
}
