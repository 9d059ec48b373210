package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.adapters.crd.model.spec.SchemaEnums;
import io.acko.domain.json.ApiEnum;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.time.Instant;
import java.util.Optional;

/** One condition, in the format of the Kubernetes API conventions. */
record ConditionStatus(
    @JsonPropertyDescription("Type of the condition.")
        @Required
        @Size(max = 316)
        @Pattern(
            "^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$")
        String type,
    @JsonPropertyDescription("Status of the condition: True, False or Unknown.")
        @Required
        @SchemaFrom(type = SchemaEnums.ConditionState.class)
        String status,
    @JsonPropertyDescription("The metadata.generation that the condition describes.") @Min(0)
        long observedGeneration,
    @JsonPropertyDescription("Time at which the status last changed.") @Required
        Instant lastTransitionTime,
    @JsonPropertyDescription("Machine-readable reason for the status.")
        @Required
        @Size(min = 1, max = 1024)
        @Pattern("^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$")
        String reason,
    @JsonPropertyDescription("Human-readable details.")
        @Required
        @Size(max = 32768)
        @JsonInclude(JsonInclude.Include.ALWAYS)
        String message) {

  private static final String VALID_REASON = "[A-Za-z]([A-Za-z0-9_,:]{0,1022}[A-Za-z0-9_])?";
  private static final int MAX_MESSAGE_LENGTH = 32_000;

  /**
   * Converts a condition. Replaces an invalid reason and truncates a long message, because the API
   * server would otherwise reject the whole status.
   */
  static ConditionStatus of(Condition condition) {
    String message = condition.message();
    return new ConditionStatus(
        condition.type().text(),
        condition.status().text(),
        condition.observedGeneration(),
        condition.lastTransitionTime(),
        condition.reason().matches(VALID_REASON) ? condition.reason() : "Unspecified",
        message.substring(0, Math.min(message.length(), MAX_MESSAGE_LENGTH)));
  }

  /** Returns nothing for a condition type that this operator does not know. */
  Optional<Condition> toDomain() {
    Condition.Status truth =
        ApiEnum.parse(Condition.Status.values(), status).orElse(Condition.Status.UNKNOWN);
    return ConditionType.of(type)
        .map(
            known ->
                new Condition(
                    known, truth, reason, message, observedGeneration, lastTransitionTime));
  }
}
