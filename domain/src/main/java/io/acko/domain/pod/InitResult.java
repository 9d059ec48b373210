package io.acko.domain.pod;

/** How an init container ends. */
public enum InitResult {
  /** The kubelet starts the next container. */
  SUCCEEDED,
  /** The log says why. The kubelet runs the container again after a delay. */
  FAILED
}
