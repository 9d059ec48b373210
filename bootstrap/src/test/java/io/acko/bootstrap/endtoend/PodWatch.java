package io.acko.bootstrap.endtoend;

import io.acko.domain.spec.ObjectNames;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Watches the database pods of a namespace and records their availability. */
final class PodWatch implements ResourceEventHandler<Pod>, AutoCloseable {
  private final SortedMap<String, Pod> pods = new TreeMap<>();
  private final SortedMap<String, Set<String>> uids = new TreeMap<>();
  private final Set<String> begun = new HashSet<>();
  private final SharedIndexInformer<Pod> informer;
  private int minAvailable;
  private int maxTerminating;

  PodWatch(OperatorFixture rig) {
    informer =
        rig.client
            .pods()
            .inNamespace(rig.namespace.name())
            .withLabel(ObjectNames.INSTANCE_LABEL)
            .inform(this);
    reset();
  }

  /** Resets the recorded values. */
  synchronized void reset() {
    minAvailable = serving();
    maxTerminating = 0;
    uids.clear();
    pods.forEach((name, pod) -> uids.put(name, new HashSet<>(Set.of(uid(pod)))));
  }

  /**
   * Returns the minimum number of running pods that had become ready and were not terminating. A
   * probe failure on a loaded machine does not count as a disruption.
   */
  synchronized int minAvailable() {
    return minAvailable;
  }

  /** Returns the maximum number of pods that were terminating at once. */
  synchronized int maxTerminating() {
    return maxTerminating;
  }

  /** Returns how often each pod was recreated. */
  synchronized SortedMap<String, Integer> recreations() {
    SortedMap<String, Integer> recreated = new TreeMap<>();
    for (Map.Entry<String, Set<String>> known : uids.entrySet()) {
      recreated.put(known.getKey(), known.getValue().size() - 1);
    }
    return recreated;
  }

  @Override
  public synchronized void onAdd(Pod pod) {
    pods.put(pod.getMetadata().getName(), pod);
    uids.computeIfAbsent(pod.getMetadata().getName(), _ -> new HashSet<>()).add(uid(pod));
    sample();
  }

  @Override
  public synchronized void onUpdate(Pod old, Pod pod) {
    onAdd(pod);
  }

  @Override
  public synchronized void onDelete(Pod pod, boolean deletedFinalStateUnknown) {
    pods.remove(pod.getMetadata().getName());
    sample();
  }

  private void sample() {
    pods.values().stream().filter(PodWatch::isReady).map(PodWatch::runId).forEach(begun::add);
    minAvailable = Math.min(minAvailable, serving());
    maxTerminating =
        Math.max(maxTerminating, (int) pods.values().stream().filter(PodWatch::leaves).count());
  }

  private int serving() {
    return (int)
        pods.values().stream()
            .filter(pod -> begun.contains(runId(pod)) && runs(pod) && !leaves(pod))
            .count();
  }

  private static boolean leaves(Pod pod) {
    return pod.getMetadata().getDeletionTimestamp() != null;
  }

  static boolean isReady(Pod pod) {
    return pod.getStatus().getConditions().stream()
        .anyMatch(one -> one.getType().equals("Ready") && one.getStatus().equals("True"));
  }

  private static boolean runs(Pod pod) {
    return pod.getStatus().getContainerStatuses().stream()
        .allMatch(container -> container.getState().getRunning() != null);
  }

  /** Identifies one run of a pod's containers. */
  private static String runId(Pod pod) {
    return uid(pod)
        + pod.getStatus().getContainerStatuses().stream()
            .map(ContainerStatus::getRestartCount)
            .toList();
  }

  private static String uid(Pod pod) {
    return pod.getMetadata().getUid();
  }

  @Override
  public void close() {
    informer.close();
  }
}
