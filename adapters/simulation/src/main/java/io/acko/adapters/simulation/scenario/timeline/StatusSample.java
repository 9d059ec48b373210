package io.acko.adapters.simulation.scenario.timeline;

import io.acko.domain.status.ClusterStatus;
import java.time.Duration;

/** A status that the operator wrote. It holds until the next sample. */
public record StatusSample(Duration at, ClusterStatus status) {}
