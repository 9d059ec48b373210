package io.acko.domain.status;

import io.acko.domain.spec.Uid;
import java.time.Instant;

/**
 * A restart of a pod or of its Aerospike container, whatever caused it.
 *
 * @param uid the UID of the pod after the restart
 * @param cause the changed fields, the operation or another human-readable cause
 */
public record PodRestart(Instant at, String pod, Uid uid, String cause) {}
