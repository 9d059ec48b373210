package io.acko.domain.admission.rules;

import io.acko.domain.spec.CircuitBreakerOverrides;
import java.util.List;

/** Validates {@code spec.lifecycle.replaceLostPodsAfter}. */
final class LostPodRules {
  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.error(
              "replace-lost-pods-malformed",
              "spec.lifecycle.replaceLostPodsAfter",
              "'{}' is not a positive duration",
              "use a value such as 5m or 1h30m, or remove the field",
              FieldCheck.ifField(
                  field ->
                      field.isPresent()
                          && field.text().flatMap(CircuitBreakerOverrides::duration).isEmpty())));

  private LostPodRules() {}
}
