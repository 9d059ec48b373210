package io.acko.adapters.simulation.scenario.chart;

import java.time.Duration;

/** Something that must not be, and when it was seen. */
public record ObservedProblem(Duration at, String text) {}
