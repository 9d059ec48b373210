package io.acko.domain.observation;

import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A rack whose ConfigMap was copied from another Kubernetes namespace, for example by Velero.
 *
 * <p>The ConfigMap still refers to the original cluster, so the rack's pods wait in their first
 * init container. If the pods were also copied, they still have the annotations with which the
 * operator instructed the original pods. The operator first clears those annotations, and then
 * rewrites the ConfigMap. Between these two steps, the operator gives the pods no new instruction.
 * Any instruction on a waiting pod must therefore come from the original cluster.
 *
 * @param origin the Kubernetes namespace that the ConfigMap was written for
 */
public record CopiedRack(ObservedCluster observed, int id, String origin) {

  /** Returns the rack if its ConfigMap names another Kubernetes namespace than the cluster's. */
  public static Optional<CopiedRack> of(ObservedCluster observed, int rack) {
    return observed
        .configMapEntry(rack, StartupFiles.KUBERNETES_NAMESPACE)
        .filter(namespace -> !namespace.equals(observed.resource().key().namespace()))
        .map(origin -> new CopiedRack(observed, rack, origin));
  }

  /** Returns the pod's rack if the pod waits for the operator to rewrite the ConfigMap. */
  public static Optional<CopiedRack> awaitedBy(ObservedCluster observed, ObservedPod pod) {
    return of(observed, pod.rack()).filter(_ -> hasNotStarted(pod));
  }

  /**
   * Returns the rack's pods that the observation lacks. They must be looked up by name, because a
   * copied pod has no owner, and is observed only after the StatefulSet has adopted it.
   */
  Stream<ObjectRef> unobservedPods() {
    return IntStream.range(0, observed.spec().sizeOf(id))
        .mapToObj(ordinal -> observed.names().pod(id, ordinal))
        .filter(name -> observed.pod(name).isEmpty())
        .map(name -> new ObjectRef(ObjectKind.POD, name));
  }

  /**
   * Returns whether a waiting pod of the rack has a copied instruction. Also returns true if the
   * rack may have a pod that the operator has not observed.
   */
  public boolean mayHaveCopiedInstructions() {
    return unobservedPods()
            .anyMatch(pod -> !(observed.unwatched().of(pod) instanceof ObjectLookup.Absent))
        || observed.pods().stream()
            .anyMatch(
                pod -> pod.rack() == id && hasNotStarted(pod) && instruction(pod).isPresent());
  }

  /** Returns the first annotation of the pod that has an instruction for an init container. */
  public static Optional<String> instruction(ObservedPod pod) {
    return Stream.of(
            pod.network().advertisedAddresses().map(_ -> ObjectNames.ADVERTISED_ADDRESSES),
            pod.volumes()
                .filter(volumes -> !volumes.command().isEmpty())
                .map(_ -> ObjectNames.VOLUME_INIT_COMMAND),
            pod.refill()
                .filter(refill -> !refill.command().isEmpty())
                .map(_ -> ObjectNames.REFILL_COMMAND))
        .flatMap(Optional::stream)
        .findFirst();
  }

  private static boolean hasNotStarted(ObservedPod pod) {
    return pod.server() == ServerContainerState.ABSENT && !pod.terminating();
  }
}
