package io.acko.domain.spec;

import io.acko.domain.json.JsonValue;
import java.util.Optional;

/** A number of pods, told as a number or as a percentage of some whole. */
public record IntOrPercent(int number, boolean percent) {

  /** No pods at all. */
  public static final IntOrPercent NONE = new IntOrPercent(0, false);

  /** Reads {@code 2} or {@code "25%"}; what is neither counts as nothing told. */
  public static Optional<IntOrPercent> read(Optional<JsonValue> told) {
    String text = told.flatMap(JsonValue::asText).orElse("").strip();
    boolean percent = text.endsWith("%");
    return JsonValue.of(percent ? text.substring(0, text.length() - 1) : text)
        .asInteger()
        .filter(number -> number >= 0)
        .map(number -> new IntOrPercent(number, percent));
  }

  /** So many of a whole, rounded down: a share never permits more than it says. */
  public int of(int whole) {
    return percent ? (int) (Math.min(number, 100L) * whole / 100) : number;
  }

  /** So many of a whole as Kubernetes makes of it in a disruption budget. */
  public int roundedUp(int whole) {
    return percent ? Math.ceilDiv(Math.min(number, 100) * whole, 100) : number;
  }
}
