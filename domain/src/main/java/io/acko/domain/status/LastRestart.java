package io.acko.domain.status;

import java.time.Instant;

/** The reason and time of the operator's last restart of a pod. */
public record LastRestart(RestartReason reason, Instant at) {}
