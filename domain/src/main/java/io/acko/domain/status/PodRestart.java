package io.acko.domain.status;

import io.acko.domain.spec.Uid;
import java.time.Instant;

/**
 * One restart of a pod or of its server, by whomever.
 *
 * @param uid of the pod that came of it
 * @param cause the fields that were changed, the operation, or what else is known, for a person
 */
public record PodRestart(Instant at, String pod, Uid uid, String cause) {}
