package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifField;

import io.acko.domain.json.JsonNumber;
import io.acko.domain.json.JsonString;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.IntOrPercent;
import java.util.Optional;
import java.util.regex.Pattern;

/** Checks of fields that hold a number of pods or a percentage, such as {@code maxUnavailable}. */
final class PodCountChecks {
  private static final Pattern PERCENTAGE = Pattern.compile("[0-9]{1,9}%");

  private PodCountChecks() {}

  /**
   * Reports a malformed value. A number must be at least {@code min}, and a percentage must be
   * between {@code min} and 100.
   */
  static FieldCheck ifMalformed(int min) {
    return ifField(
        field -> field.isPresent() && !isQuotedNumber(field) && valid(field, min).isEmpty());
  }

  /** Returns whether the field is a string of digits. A separate rule reports such a value. */
  static boolean isQuotedNumber(SpecField field) {
    return field.value() instanceof JsonString && field.value().asInteger().isPresent();
  }

  /** Parses the field strictly: Kubernetes rejects a quoted number without a percent sign. */
  static Optional<IntOrPercent> valid(SpecField field, int min) {
    if (!(field.value() instanceof JsonNumber)
        && !PERCENTAGE.matcher(field.text().orElse("")).matches()) {
      return Optional.empty();
    }
    return IntOrPercent.read(Optional.of(field.value()))
        .filter(share -> share.number() >= min && (!share.percent() || share.number() <= 100));
  }

  static boolean coversAllPods(IntOrPercent share, ClusterSpec spec) {
    return share.percent()
        ? share.number() == 100
        : spec.size() > 0 && share.number() >= spec.size();
  }
}
