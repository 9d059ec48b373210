package io.acko.planted.disruptions.domain;

import io.acko.domain.plan.WritePrecondition;
import java.util.Optional;

record DisruptMaybe(String pod, Optional<WritePrecondition> precondition) {}
