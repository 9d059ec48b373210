package io.acko.adapters.crd.model.spec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** Retry and circuit breaker settings for failed reconciles. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value =
        "!has(self.initialBackoff) || !has(self.maxBackoff) || duration(self.initialBackoff) <= duration(self.maxBackoff)",
    messageExpression =
        "'initialBackoff ' + self.initialBackoff + ' is longer than maxBackoff ' + "
            + "self.maxBackoff + ': lower initialBackoff or raise maxBackoff'",
    message =
        "initialBackoff is longer than maxBackoff: lower initialBackoff or raise " + "maxBackoff")
@ValidationRule(
    value =
        "!has(self.openDuration) || !has(self.maxOpenDuration) || duration(self.openDuration) <= duration(self.maxOpenDuration)",
    messageExpression =
        "'openDuration ' + self.openDuration + ' is longer than maxOpenDuration ' + "
            + "self.maxOpenDuration + ': lower openDuration or raise maxOpenDuration'",
    message =
        "openDuration is longer than maxOpenDuration: lower openDuration or raise "
            + "maxOpenDuration")
record CircuitBreakerSpec(
    @JsonPropertyDescription(
            "Number of consecutive transient failures that opens the circuit breaker. A "
                + "permanent failure opens it immediately.")
        @Min(1)
        @Max(100)
        @Nullable Integer failureThreshold,
    @JsonPropertyDescription(
            "Retry delay after the first transient failure, for example 1s. It doubles "
                + "after each further failure. A value below 1s is treated as 1s.")
        @Size(min = 2, max = 32)
        @Pattern(Durations.PATTERN)
        @Nullable String initialBackoff,
    @JsonPropertyDescription(
            "Maximum retry delay, for example 5m. It is also the interval between trial "
                + "reconciles after transient failures have opened the circuit breaker. A value "
                + "below 30s is treated as 30s.")
        @Size(min = 2, max = 32)
        @Pattern(Durations.PATTERN)
        @Nullable String maxBackoff,
    @JsonPropertyDescription(
            "Time between a permanent failure and the first trial reconcile, for example "
                + "30m. It doubles after each failed trial. A value below 30s is treated as 30s.")
        @Size(min = 2, max = 32)
        @Pattern(Durations.PATTERN)
        @Nullable String openDuration,
    @JsonPropertyDescription(
            "Maximum time between trial reconciles after a permanent failure, for example "
                + "4h. A value below 30s is treated as 30s.")
        @Size(min = 2, max = 32)
        @Pattern(Durations.PATTERN)
        @Nullable String maxOpenDuration) {}
