package io.acko.domain.disruption.checks;

/**
 * A failed safety check.
 *
 * @param message the message for the status; it must not contain fast-changing values, because each
 *     change causes a status write
 */
public record FailedSafetyCheck(SafetyCheck check, String message) {}
