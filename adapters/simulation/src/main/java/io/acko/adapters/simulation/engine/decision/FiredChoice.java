package io.acko.adapters.simulation.engine.decision;

import java.time.Duration;

/**
 * A choice that took effect.
 *
 * @param at the time since the start of the run
 */
public record FiredChoice(Duration at, RandomChoice choice) {}
