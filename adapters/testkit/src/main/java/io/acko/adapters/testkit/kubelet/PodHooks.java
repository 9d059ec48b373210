package io.acko.adapters.testkit.kubelet;

import io.acko.adapters.simulation.aerospike.conf.HostEnvironment;
import io.acko.adapters.testkit.aerospike.ServerBehaviour;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Fault injection hooks for simulated pods.
 *
 * @param behaviour the network behaviour of a pod's server, polled at the interval {@link
 *     PodTiming#recheck()} while the pod is ready
 * @param rejection the startup error for an {@code aerospike.conf}, if any
 * @param pullable whether an image can be pulled
 * @param machine the host properties of a Kubernetes node, by name
 */
public record PodHooks(
    Function<Pod, ServerBehaviour> behaviour,
    Function<String, Optional<String>> rejection,
    Predicate<String> pullable,
    Function<String, HostEnvironment> machine) {

  /** Creates hooks for healthy hosts. */
  public PodHooks(
      Function<Pod, ServerBehaviour> behaviour,
      Function<String, Optional<String>> rejection,
      Predicate<String> pullable) {
    this(behaviour, rejection, pullable, _ -> HostEnvironment.GOOD);
  }

  /** Returns hooks that inject no faults. */
  public static PodHooks none() {
    return new PodHooks(_ -> new ServerBehaviour.Normal(), _ -> Optional.empty(), _ -> true);
  }

  public PodHooks withHosts(Function<String, HostEnvironment> byNode) {
    return new PodHooks(behaviour, rejection, pullable, byNode);
  }
}
