package io.acko.adapters.testkit.kubelet;

import io.acko.domain.spec.ResourceVersion;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import org.jspecify.annotations.Nullable;

/** Writes a pod's status when it differs from the last written or observed one. */
final class PodStatusWriter {

  private final KubernetesClient client;
  private @Nullable PodStatus written;
  private @Nullable Pod response;

  PodStatusWriter(KubernetesClient client) {
    this.client = client;
  }

  void write(Pod seen, PodSnapshot progress) {
    // Use the response to the last write if it is newer than the watched pod. Otherwise a lagging
    // watch causes more writes, which increase the lag.
    Pod pod = response == null || version(seen).isAtLeast(version(response)) ? seen : response;
    PodStatus status = PodStatusFactory.of(pod, progress);
    if (status.equals(written) && stillThere(pod, status)) {
      return;
    }
    Pod body =
        new PodBuilder()
            .withNewMetadata()
            .withNamespace(pod.getMetadata().getNamespace())
            .withName(pod.getMetadata().getName())
            .withUid(pod.getMetadata().getUid())
            .endMetadata()
            .withStatus(status)
            .build();
    response = client.pods().resource(body).subresource("status").patch(FieldOwner.apply());
    written = status;
  }

  /** Deletes the pod with a UID precondition. */
  void delete(Pod pod) {
    ObjectMeta meta = pod.getMetadata();
    client.raw(
        "/api/v1/namespaces/" + meta.getNamespace() + "/pods/" + meta.getName(),
        "DELETE",
        new DeleteOptionsBuilder()
            .withApiVersion("v1")
            .withKind("DeleteOptions")
            .withGracePeriodSeconds(0L)
            .withNewPreconditions()
            .withUid(meta.getUid())
            .endPreconditions()
            .build());
  }

  /**
   * Returns whether the pod still has the conditions that this kubelet wrote. Another client can
   * remove them by replacing the whole list.
   */
  private static boolean stillThere(Pod pod, PodStatus status) {
    return status.getConditions().stream()
        .allMatch(
            ours ->
                pod.getStatus().getConditions().stream()
                    .anyMatch(
                        seen ->
                            seen.getType().equals(ours.getType())
                                && seen.getStatus().equals(ours.getStatus())));
  }

  private static ResourceVersion version(Pod pod) {
    return new ResourceVersion(pod.getMetadata().getResourceVersion());
  }
}
