package io.acko.adapters.simulation.scenario.timeline;

import java.time.Duration;

/** A failed check and its time. */
public record ObservedProblem(Duration at, String text) {}
