package io.acko.adapters.testkit.bench;

import java.time.Duration;

/**
 * The cost of one operation.
 *
 * @param took the time from applying the spec to the phase Completed
 */
public record OperationMeasurement(String name, Duration took, ResourceUsage cost) {}
