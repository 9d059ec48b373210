package io.acko.domain.status;

import io.acko.domain.spec.Uid;
import java.util.Optional;

/**
 * What the operator remembers about one server process, so that it can later tell whether and how
 * that process has stopped, even if its pod no longer exists.
 *
 * @param pod the UID of its pod
 * @param container the ID of its container; absent if the kubelet had not reported one
 * @param failed whether the server has crashed, or was last seen on a lost Kubernetes node
 * @param node its Kubernetes node. It is dropped once the operator has seen the pod leave, because
 *     a later failure of that node does not concern the server
 */
public record RecordedServer(
    Uid pod, Optional<String> container, boolean failed, Optional<String> node) {
  /** Creates the record of a server of which no stop is known. */
  public RecordedServer(Uid pod, Optional<String> container) {
    this(pod, container, /* failed= */ false, /* node= */ Optional.empty());
  }

  /** Returns whether both are known to describe the same process. */
  public boolean isSameProcessAs(RecordedServer other) {
    return pod.equals(other.pod) && container.isPresent() && container.equals(other.container);
  }

  /** Returns whether both are known to describe different processes. */
  public boolean isOtherProcessThan(RecordedServer other) {
    return !pod.equals(other.pod)
        || (container.isPresent() && other.container.isPresent() && !isSameProcessAs(other));
  }
}
