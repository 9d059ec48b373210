package io.acko.application.queue;

import java.time.Duration;

/**
 * How the queue stands at a moment.
 *
 * @param clusters that are looked after
 * @param waiting whose pass is due and has not started
 * @param running whose pass is under way
 * @param overdue how long the one that waits longest has been due; zero when none is
 * @param longest how long the longest pass under way has taken; zero when none is
 */
public record WorkQueueState(
    int clusters, int waiting, int running, Duration overdue, Duration longest) {}
