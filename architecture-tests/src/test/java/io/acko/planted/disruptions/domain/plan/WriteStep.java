package io.acko.planted.disruptions.domain.plan;

import io.acko.domain.plan.WritePrecondition;
import java.util.Optional;

/** Stands in for the production interface, which is sealed. */
interface WriteStep {
  record NoPrecondition(String pod) implements WriteStep {}

  record OptionalPrecondition(Optional<WritePrecondition> precondition) implements WriteStep {}

  record Innocent(String pod, WritePrecondition precondition) implements WriteStep {}
}
