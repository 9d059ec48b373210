package io.acko.domain.json;

import io.acko.domain.api.PublicApi;
import java.util.Locale;
import java.util.Optional;

/**
 * An enum whose constants are written as text, in the Kubernetes API or in a file. Renaming a
 * constant changes its default text.
 */
@PublicApi(only = "text")
public interface ApiEnum {
  /** Returns the name of the constant. */
  String name();

  /** Returns the text; by default {@code InProgress} for {@code IN_PROGRESS}. */
  default String text() {
    StringBuilder text = new StringBuilder();
    for (String word : name().split("_", -1)) {
      text.append(word.charAt(0)).append(word.substring(1).toLowerCase(Locale.ROOT));
    }
    return text.toString();
  }

  /** Returns the constant with this text, if there is one. */
  static <E extends ApiEnum> Optional<E> parse(E[] constants, String text) {
    for (E constant : constants) {
      if (constant.text().equals(text)) {
        return Optional.of(constant);
      }
    }
    return Optional.empty();
  }
}
