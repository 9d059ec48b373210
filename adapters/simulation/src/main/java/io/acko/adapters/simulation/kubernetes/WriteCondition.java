package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import java.util.Optional;

/** The optional UID and resourceVersion preconditions of a write. */
public record WriteCondition(Optional<Uid> uid, Optional<ResourceVersion> version) {
  /** No preconditions. */
  public static final WriteCondition ANY = new WriteCondition(Optional.empty(), Optional.empty());

  public static WriteCondition of(WritePrecondition precondition) {
    return new WriteCondition(Optional.of(precondition.uid()), Optional.of(precondition.version()));
  }

  boolean isMetBy(StoredObject object) {
    return uid.map(object.uid()::equals).orElse(true)
        && version.map(object.resourceVersion()::equals).orElse(true);
  }
}
