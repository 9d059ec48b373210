package io.acko.adapters.simulation.kubernetes;

import io.acko.adapters.simulation.engine.World;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Function;

/** A whole Kubernetes: store, watches, and the controllers over them. */
public final class SimulatedKubernetes {
  private static final List<String> HOSTS =
      List.of("host-a", "host-b", "host-c", "host-d", "host-e", "host-f", "host-g", "host-h");

  private final ObjectStore store;
  private final WatchHub watches;
  private final FaultInjectingApi front;
  private final Kubelet kubelet;
  private final Scheduler scheduler;
  private final PvcController claims;

  /** A Kubernetes in which everything works. */
  public SimulatedKubernetes(World world) {
    this(world, true);
  }

  private SimulatedKubernetes(World world, boolean controlled) {
    store = new ObjectStore(world);
    watches = new WatchHub(world, store);
    front = new FaultInjectingApi(store);
    kubelet = new Kubelet(world, store);
    scheduler = new Scheduler(world, store, HOSTS);
    claims = new PvcController(world, store);
    if (controlled) {
      control(world);
    }
  }

  /** An API server alone: nothing but what is written happens. */
  public static SimulatedKubernetes withoutControllers(World world) {
    return new SimulatedKubernetes(world, false);
  }

  /** An API server with its controllers, but nobody who binds or runs pods. */
  public static SimulatedKubernetes withoutNodes(World world) {
    SimulatedKubernetes kubernetes = new SimulatedKubernetes(world, false);
    kubernetes.store.listen(new GarbageCollector(world, kubernetes.store));
    kubernetes.store.listen(new StatefulSetController(world, kubernetes.store));
    kubernetes.store.listen(kubernetes.claims);
    return kubernetes;
  }

  private void control(World world) {
    store.listen(new GarbageCollector(world, store));
    store.listen(new StatefulSetController(world, store));
    store.listen(claims);
    store.listen(scheduler);
    store.listen(kubelet);
  }

  public ObjectStore store() {
    return store;
  }

  public WatchHub watches() {
    return watches;
  }

  /** What the operator talks to, faults included. */
  public FaultInjectingApi front() {
    return front;
  }

  /** Lets somebody decide which pods crash or stay mute. */
  public void decideFatesBy(PodBehavior fate) {
    kubelet.decideFatesBy(fate);
  }

  /** Lets servers end at their start, as with a bad file; the kubelet tries again and again. */
  public void askBeforeStart(Function<StoredObject, Optional<ContainerExit>> server) {
    kubelet.askBeforeStart(server);
  }

  /** Ends the server in a pod, which its kubelet starts again. */
  public void crash(ObjectKey pod) {
    kubelet.crash(pod);
  }

  /** Takes the host of a pod away; the control plane finds out by and by. */
  public void loseHostOf(ObjectKey pod) {
    kubelet.loseHostOf(pod);
  }

  /** From now on there are these hosts instead of the eight usual ones. */
  public void hosts(List<String> names) {
    scheduler.hosts(names);
  }

  /** The hosts to which pods may be bound. */
  public SortedSet<String> openHosts() {
    return scheduler.open();
  }

  /** Lets no more pods be bound to a host, as {@code kubectl cordon} does, or lets them again. */
  public void cordon(String host, boolean shut) {
    scheduler.close(host, shut);
  }

  /** Opens or shuts a pod's readiness gate. */
  public void gate(ObjectKey pod, boolean open) {
    kubelet.gate(pod, open);
  }

  /** From now on a host has this to give to new pods. */
  public void room(String host, NodeCapacity room) {
    scheduler.room(host, room);
  }

  /** Volumes that are asked for from now on take so much longer to be made, or to grow. */
  public void delayVolumesBy(Duration time) {
    claims.delayBy(time);
  }
}
