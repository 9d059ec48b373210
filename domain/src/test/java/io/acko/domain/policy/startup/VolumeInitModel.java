package io.acko.domain.policy.startup;

import io.acko.domain.Clusters;
import io.acko.domain.TestPod;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ObservedVolumeInit;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import io.acko.domain.spec.VolumeInitMethod;
import io.acko.domain.state.storage.VolumeInitState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A model of one PVC, its successive pods, the kubelet, and operators with stale caches.
 *
 * @param emptied whether the volume was erased since it became pending
 * @param records whether the volume may hold data that must be kept
 * @param harmed the violated invariant, if any
 */
record VolumeInitModel(
    Claim claim, Pod pod, List<View> views, boolean emptied, boolean records, String harmed) {
  static final String FIRST_MARK = "first";
  static final String LATER_MARK = "later";
  private static final int PODS = 2;
  private static final int CLAIMS = 2;
  private static final int DISCARDS = 1;

  /** A PVC. Equal values count as the same version, because they lead to the same decision. */
  record Claim(int made, String state, int discards) {}

  /** The progress of the init containers. */
  enum Phase {
    PREPARING,
    WAITING,
    RUNNING
  }

  /** A pod in the API server. Pods are numbered from 1. */
  record Recorded(int number, boolean exists, String mark, String order, boolean carriedOut) {
    static final Recorded NONE = new Recorded(0, false, FIRST_MARK, "", false);
  }

  /**
   * A pod and its kubelet.
   *
   * @param heard the command that the kubelet exposes, which may be stale
   * @param done whether the completion file exists
   */
  record Pod(Recorded recorded, String heard, Phase phase, boolean done) {
    static final Pod NONE = new Pod(Recorded.NONE, "", Phase.PREPARING, false);

    static Pod made(int number, String mark) {
      return new Pod(new Recorded(number, true, mark, "", false), "", Phase.PREPARING, false);
    }

    Pod ordered(String next) {
      Recorded more =
          new Recorded(recorded.number(), true, recorded.mark(), next, recorded.carriedOut());
      return new Pod(more, heard, phase, done);
    }

    Pod hearing() {
      return new Pod(recorded, recorded.order(), phase, done);
    }

    Pod at(Phase next, boolean ended, boolean kept) {
      Recorded more =
          new Recorded(recorded.number(), true, recorded.mark(), recorded.order(), ended);
      return new Pod(more, heard, next, kept);
    }

    Pod gone() {
      return new Pod(
          new Recorded(recorded.number(), false, recorded.mark(), "", false),
          "",
          Phase.PREPARING,
          false);
    }
  }

  /** The cache of one operator. */
  record View(Claim claim, Recorded pod) {}

  VolumeInitModel {
    views = List.copyOf(views);
  }

  /** Starts with a PVC and no pod. A PVC taken over from ACKO has data and no state. */
  static VolumeInitModel start(boolean takenOver, int operators) {
    Claim claim =
        new Claim(
            1,
            takenOver
                ? ""
                : new VolumeInitState.Pending(VolumeInitState.Task.INIT, FIRST_MARK).text(),
            0);
    return new VolumeInitModel(
        claim,
        Pod.NONE,
        Collections.nCopies(operators, new View(claim, Recorded.NONE)),
        false,
        takenOver,
        "");
  }

  /**
   * Returns all successor states.
   *
   * @param guarded whether PVC writes have a version precondition
   */
  List<VolumeInitModel> next(VolumeInitMethod method, boolean guarded) {
    List<VolumeInitModel> next = new ArrayList<>();
    for (int i = 0; i < views.size(); i++) {
      next.add(seen(i, new View(claim, views.get(i).pod())));
      next.add(seen(i, new View(views.get(i).claim(), pod.recorded())));
      next.add(recording(views.get(i), method, guarded));
      next.add(ordering(views.get(i), method));
      next.add(discarding(views.get(i)));
    }
    next.addAll(surroundings());
    return next.stream().filter(cluster -> !cluster.equals(this)).toList();
  }

  /** Returns the actions of the kubelet, the StatefulSet controller and the user. */
  private List<VolumeInitModel> surroundings() {
    List<VolumeInitModel> next = new ArrayList<>();
    if (pod.recorded().exists()) {
      next.add(with(pod.hearing()));
      next.add(goingOn());
      next.add(interrupted());
      next.add(with(pod.at(Phase.PREPARING, false, pod.done()))); // The init containers run again.
      next.add(with(pod.gone()));
    } else {
      if (pod.recorded().number() < PODS + (views.size() == 1 ? 1 : 0)) {
        next.add(with(Pod.made(pod.recorded().number() + 1, mark())));
        next.add(with(Pod.made(pod.recorded().number() + 1, LATER_MARK)));
      }
      if (claim.made() < CLAIMS) {
        Claim another =
            new Claim(
                claim.made() + 1,
                new VolumeInitState.Pending(VolumeInitState.Task.INIT, mark()).text(),
                0);
        next.add(new VolumeInitModel(another, pod, views, false, false, harmed));
      }
    }
    return next;
  }

  /** The StatefulSet is recreated at most once, with a new marker. */
  private String mark() {
    return pod.recorded().mark();
  }

  private VolumeInitModel recording(View view, VolumeInitMethod method, boolean guarded) {
    Optional<VolumeInitState> state =
        view.pod().exists() ? handover(view, method).next(observed(view.pod())) : Optional.empty();
    return (!guarded || view.claim().equals(claim)) && state.isPresent()
        ? with(new Claim(claim.made(), state.get().text(), claim.discards()))
        : this;
  }

  private VolumeInitModel ordering(View view, VolumeInitMethod method) {
    Optional<String> order =
        view.pod().exists()
            ? VolumeInitCommand.next(observed(view.pod()), List.of(handover(view, method)), 1)
            : Optional.empty();
    return view.pod().equals(pod.recorded()) && order.isPresent()
        ? with(pod.ordered(order.get()))
        : this;
  }

  /** The user approves the reuse of a removed pod's PVC. */
  private VolumeInitModel discarding(View view) {
    boolean may =
        !pod.recorded().exists()
            && view.claim().equals(claim)
            && claim.discards() < DISCARDS
            && VolumeInitState.read(claim.state()) instanceof VolumeInitState.InUse;
    return may
        ? new VolumeInitModel(
            new Claim(
                claim.made(),
                new VolumeInitState.Pending(VolumeInitState.Task.WIPE, mark()).text(),
                claim.discards() + 1),
            pod,
            views,
            false,
            false,
            harmed)
        : this;
  }

  private VolumeInitModel goingOn() {
    boolean prepare = pod.heard().startsWith("prepare");
    boolean start = pod.heard().equals(VolumeInitCommand.START);
    return switch (pod.phase()) {
      case PREPARING ->
          start || (prepare && pod.done())
              ? with(pod.at(Phase.WAITING, true, pod.done()))
              : prepare ? emptying().with(pod.at(Phase.WAITING, true, true)) : this;
      case WAITING -> start ? running() : this;
      case RUNNING -> this;
    };
  }

  /** The container is restarted while erasing the volume. */
  private VolumeInitModel interrupted() {
    return pod.phase() == Phase.PREPARING && pod.heard().startsWith("prepare") && !pod.done()
        ? emptying()
        : this;
  }

  private VolumeInitModel emptying() {
    return new VolumeInitModel(
        claim, pod, views, true, false, records ? "records were emptied" : harmed);
  }

  private VolumeInitModel running() {
    boolean due =
        VolumeInitState.read(claim.state()) instanceof VolumeInitState.Pending
            || VolumeInitState.read(claim.state()) instanceof VolumeInitState.InProgress;
    return new VolumeInitModel(
        claim,
        pod.at(Phase.RUNNING, true, pod.done()),
        views,
        emptied,
        true,
        due ? "a server runs on a volume that is due" : harmed);
  }

  private VolumeInitModel seen(int operator, View view) {
    List<View> all = new ArrayList<>(views);
    all.set(operator, view);
    return new VolumeInitModel(claim, pod, all, emptied, records, harmed);
  }

  private VolumeInitModel with(Claim other) {
    return new VolumeInitModel(other, pod, views, emptied, records, harmed);
  }

  private VolumeInitModel with(Pod other) {
    return new VolumeInitModel(claim, other, views, emptied, records, harmed);
  }

  /** Returns the state that is reached without further faults. A running pod keeps running. */
  VolumeInitModel settled(VolumeInitMethod method) {
    VolumeInitModel cluster =
        pod.recorded().exists() ? this : with(Pod.made(pod.recorded().number() + 1, mark()));
    for (int i = 0; i < 12 && cluster.pod().phase() != Phase.RUNNING; i++) {
      cluster = cluster.settling(method);
    }
    return cluster;
  }

  private VolumeInitModel settling(VolumeInitMethod method) {
    VolumeInitModel seen = seen(0, new View(claim, pod.recorded()));
    VolumeInitModel recorded = seen.recording(seen.views().getFirst(), method, true);
    VolumeInitModel fresh = recorded.seen(0, new View(recorded.claim(), recorded.pod().recorded()));
    VolumeInitModel ordered = fresh.ordering(fresh.views().getFirst(), method);
    return ordered.with(ordered.pod().hearing()).goingOn();
  }

  private static VolumeInitStateMachine handover(View view, VolumeInitMethod method) {
    return new VolumeInitStateMachine(
        "data",
        VolumeInitState.read(view.claim().state()),
        method,
        method,
        /* mayHaveStarted= */ false);
  }

  private static ObservedPod observed(Recorded pod) {
    return Pods.waiting(
        new Uid("pod-" + pod.number()),
        new ResourceVersion("150"),
        new ObservedVolumeInit(pod.mark(), pod.order(), pod.carriedOut(), Optional.empty()));
  }

  /** Builds pods that differ only in their volume state. */
  static final class Pods {
    private static final ObservedPod POD = Clusters.pod("demo-0-0", false, Clusters.spec(1));

    private Pods() {}

    static ObservedPod waiting(Uid uid, ResourceVersion version, ObservedVolumeInit volumes) {
      return TestPod.from(POD).uid(uid).version(version).volumes(Optional.of(volumes)).build();
    }
  }
}
