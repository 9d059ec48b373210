package io.acko.adapters.simulation.scenario.chart;

import java.time.Duration;

/** A failed check and its time. */
public record ObservedProblem(Duration at, String text) {}
