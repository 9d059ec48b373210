package io.acko.domain.status;

/**
 * A scale-down that is rolled back because records were missing afterwards. It is not retried for
 * the same generation.
 *
 * @param replicas the replica count to restore
 * @param missing a human-readable description of the missing records
 * @param generation the generation that requested the scale-down
 */
public record ScaleDownRollback(
    String statefulSet, int replicas, String missing, long generation) {}
