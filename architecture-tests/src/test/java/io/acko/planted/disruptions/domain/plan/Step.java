package io.acko.planted.disruptions.domain.plan;

import io.acko.domain.plan.WritePrecondition;
import java.util.Optional;

/** Stands in for the production interface, which is sealed. */
interface Step {
  record NoPrecondition(String pod) implements Step {}

  record OptionalPrecondition(Optional<WritePrecondition> precondition) implements Step {}

  record Innocent(String pod, WritePrecondition precondition) implements Step {}
}
