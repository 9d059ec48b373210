package io.acko.domain.plan;

/** A change to the metadata of the cluster resource. */
public sealed interface MetadataPatch {
  record AddFinalizer(String finalizer) implements MetadataPatch {}

  record RemoveFinalizer(String finalizer) implements MetadataPatch {}

  /** Removes an annotation if it still has the value that was handled. */
  record RemoveAnnotation(String annotation, String value) implements MetadataPatch {}
}
