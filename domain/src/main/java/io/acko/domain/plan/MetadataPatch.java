package io.acko.domain.plan;

/** What can be changed of the cluster resource's metadata. */
public sealed interface MetadataPatch {
  record AddFinalizer(String finalizer) implements MetadataPatch {}

  record RemoveFinalizer(String finalizer) implements MetadataPatch {}

  /** Removes an annotation if it still has the value that was handled. */
  record RemoveAnnotation(String annotation, String value) implements MetadataPatch {}
}
