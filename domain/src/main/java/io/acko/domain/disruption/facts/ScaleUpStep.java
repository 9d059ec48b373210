package io.acko.domain.disruption.facts;

import io.acko.domain.disruption.records.FormedCluster;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.scaleup.ScaleUpCalculator;
import io.acko.domain.state.storage.InheritedPvcs;
import io.acko.domain.state.topology.RackStatefulSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The part of a scale-up that may happen now.
 *
 * <p>A server drops a partition as soon as the new replicas have received it, and does not wait
 * until they have flushed it (8.1.2). If all replicas of a record moved to new servers at once, a
 * crash of these servers would lose the record. A cluster with records therefore gets fewer new
 * pods at a time than it has replicas, and at least one. {@link NewPods} says which earlier pods
 * still count against that number.
 *
 * <p>The first pod does not wait for a healthy cluster, because the cluster may need it. Former
 * members are not new, so they return together.
 *
 * @param replicas the replica count that each rack may have now, in spec order
 * @param awaited why no pod is added now; empty if a pod is added, if {@link ScaleUpCalculator}
 *     allows no more pods, or if the remaining pods are behind a pod that cannot start
 */
public record ScaleUpStep(List<Integer> replicas, Optional<NewPods.Wait> awaited) {
  public ScaleUpStep {
    replicas = List.copyOf(replicas);
  }

  public static ScaleUpStep of(SafetyContext context) {
    ObservedCluster observed = context.observed();
    List<Integer> limits = ScaleUpCalculator.replicas(observed);
    List<Integer> replicas = new ArrayList<>(ScaleUpCalculator.withoutNewPods(observed, limits));
    if (replicas.equals(limits)) {
      return new ScaleUpStep(limits, Optional.empty());
    }
    List<String> pods = pods(context, replicas);
    if (EmptyCluster.isKnown(context, pods)) {
      return new ScaleUpStep(limits, Optional.empty());
    }
    NewPods earlier = new NewPods(context, pods);
    List<Rack> racks = context.spec().racks();
    int missing = missingForMinimum(context, pods);
    List<Integer> growing =
        IntStream.range(0, racks.size())
            .filter(i -> replicas.get(i) < limits.get(i))
            .filter(i -> missing > 0 || !earlier.holdUp(racks.get(i)))
            .boxed()
            .toList();
    int allowed = Math.max(earlier.room(), missing);
    for (int added = 0; added < allowed; added++) {
      // The smallest rack grows first, so that the racks stay balanced between the steps.
      growing.stream()
          .filter(i -> replicas.get(i) < limits.get(i))
          .min(Comparator.comparing(replicas::get))
          .ifPresent(i -> replicas.set(i, replicas.get(i) + 1));
    }
    return new ScaleUpStep(
        replicas,
        allowed > 0 || growing.isEmpty() ? Optional.empty() : Optional.of(earlier.awaited()));
  }

  /** Returns whether a rack gets more pods now. */
  public static boolean isDue(SafetyContext context) {
    List<Rack> racks = context.spec().racks();
    List<Integer> replicas = of(context).replicas();
    return IntStream.range(0, racks.size())
        .anyMatch(
            i ->
                replicas.get(i)
                    > context
                        .topology()
                        .forRack(racks.get(i).id())
                        .map(RackStatefulSet::replicas)
                        .orElse(0));
  }

  /** Returns the pods that exist or return, including those of the racks that are being removed. */
  private static List<String> pods(SafetyContext context, List<Integer> replicas) {
    List<String> pods = new ArrayList<>();
    for (int i = 0; i < replicas.size(); i++) {
      for (int ordinal = 0; ordinal < replicas.get(i); ordinal++) {
        pods.add(context.observed().names().pod(context.spec().racks().get(i).id(), ordinal));
      }
    }
    context.topology().statefulSets().stream()
        .filter(set -> set.rack().isEmpty())
        .forEach(set -> pods.addAll(set.retainedPods()));
    InheritedPvcs inherited = InheritedPvcs.of(context.observed());
    inherited.unlistedRack().ifPresent(rack -> pods.addAll(inherited.pods(rack.id())));
    return pods;
  }

  /**
   * Returns how many more pods the servers need to reach a {@code min-cluster-size} from the spec.
   * Without these pods no cluster would form, and the migrations would never begin.
   */
  private static int missingForMinimum(SafetyContext context, List<String> pods) {
    MinClusterSize minimum = MinClusterSize.of(context);
    return minimum.required().isPresent() || !FormedCluster.allOf(context.observed()).isEmpty()
        ? 0
        : Math.max(0, minimum.size() - pods.size());
  }
}
