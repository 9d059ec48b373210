package io.acko.domain.spec;

import io.acko.domain.json.JsonValue;
import java.util.Optional;

/** A number of pods, either absolute or as a percentage. */
public record IntOrPercent(int number, boolean percent) {

  /** Zero pods. */
  public static final IntOrPercent NONE = new IntOrPercent(0, /* percent= */ false);

  /** Parses {@code 2} or {@code "25%"}; empty for anything else. */
  public static Optional<IntOrPercent> read(Optional<JsonValue> value) {
    String text = value.flatMap(JsonValue::asText).orElse("").strip();
    boolean percent = text.endsWith("%");
    return JsonValue.of(percent ? text.substring(0, text.length() - 1) : text)
        .asInteger()
        .filter(number -> number >= 0)
        .map(number -> new IntOrPercent(number, percent));
  }

  /** Resolves the value against a total, rounding a percentage down. */
  public int of(int total) {
    return percent ? (int) (Math.min(number, 100L) * total / 100) : number;
  }

  /** Resolves the value against a total, rounding a percentage up as a PDB does. */
  public int roundedUp(int total) {
    return percent ? Math.ceilDiv(Math.min(number, 100) * total, 100) : number;
  }
}
