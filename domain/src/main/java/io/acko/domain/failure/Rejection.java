package io.acko.domain.failure;

/** What an error of the API server means, according to {@link RejectionRules}. */
public sealed interface Rejection {
  /** The object has changed since it was read, or its Kubernetes namespace is being deleted. */
  record Outdated(String message) implements Rejection {}

  /** A PDB does not allow the pod eviction now. */
  record EvictionBlocked(String message) implements Rejection {}

  /** The request has failed. */
  record Failed(Failure failure) implements Rejection {}
}
