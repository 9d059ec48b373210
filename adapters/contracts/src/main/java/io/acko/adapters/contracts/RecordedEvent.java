package io.acko.adapters.contracts;

import io.acko.domain.api.PublicApi;
import io.acko.domain.plan.ClusterEvent;

/** An event as it is read back from where an adapter has recorded it. */
@PublicApi
public record RecordedEvent(ClusterEvent.Severity severity, String reason, String message) {}
