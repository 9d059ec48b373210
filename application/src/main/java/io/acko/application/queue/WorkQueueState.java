package io.acko.application.queue;

import java.time.Duration;

/**
 * A snapshot of the work queue.
 *
 * @param clusters the number of known clusters
 * @param waiting the number of reconciles that are due but not started
 * @param running the number of running reconciles
 * @param overdue the longest wait of a due reconcile, or zero
 * @param longest the age of the oldest running reconcile, or zero
 */
public record WorkQueueState(
    int clusters, int waiting, int running, Duration overdue, Duration longest) {}
