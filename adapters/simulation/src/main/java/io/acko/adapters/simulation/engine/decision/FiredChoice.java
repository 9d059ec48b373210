package io.acko.adapters.simulation.engine.decision;

import java.time.Duration;

/**
 * A decision as it fired.
 *
 * @param at when in the run
 */
public record FiredChoice(Duration at, RandomChoice decision) {}
