package io.acko.bootstrap.blackbox;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodList;
import io.fabric8.kubernetes.client.dsl.FilterWatchListDeletable;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** What happened to the pods of a cluster since it was first ready. */
final class PodHistory implements AutoCloseable {
  private final Set<String> ready = new HashSet<>();
  private final List<String> deleted = new ArrayList<>();
  private final SharedIndexInformer<Pod> informer;
  private int fewestReady;

  PodHistory(FilterWatchListDeletable<Pod, PodList, PodResource> pods) {
    pods.list().getItems().stream().filter(PodHistory::isReady).forEach(this::changed);
    fewestReady = ready.size();
    informer =
        pods.inform(
            new ResourceEventHandler<>() {
              @Override
              public void onAdd(Pod pod) {
                changed(pod);
              }

              @Override
              public void onUpdate(Pod before, Pod pod) {
                // After a broken watch, a replacement arrives as an update.
                if (!before.getMetadata().getUid().equals(pod.getMetadata().getUid())) {
                  removed(before);
                }
                changed(pod);
              }

              @Override
              public void onDelete(Pod pod, boolean finalStateUnknown) {
                removed(pod);
              }
            });
  }

  static boolean isReady(Pod pod) {
    return Readiness.isPodReady(pod) && !pod.isMarkedForDeletion();
  }

  /** Returns the names of the deleted pods in order. A restart deletes a pod once. */
  synchronized List<String> deleted() {
    return List.copyOf(deleted);
  }

  /** Returns the lowest number of pods that were ready at the same time. */
  synchronized int fewestReady() {
    return fewestReady;
  }

  private synchronized void changed(Pod pod) {
    if (isReady(pod)) {
      ready.add(pod.getMetadata().getName());
    } else {
      unready(pod);
    }
  }

  private synchronized void removed(Pod pod) {
    deleted.add(pod.getMetadata().getName());
    unready(pod);
  }

  private void unready(Pod pod) {
    ready.remove(pod.getMetadata().getName());
    fewestReady = Math.min(fewestReady, ready.size());
  }

  @Override
  public void close() {
    informer.close();
  }
}
