package io.acko.domain.admission.rules;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds duplicates in a list of fields. */
final class DuplicateFinder {
  private DuplicateFinder() {}

  /** Returns the fields whose key occurred earlier. Fields without a key are ignored. */
  static Stream<SpecField> of(
      Stream<SpecField> fields, Function<SpecField, ? extends Stream<?>> key) {
    Set<Object> seen = new HashSet<>();
    List<SpecField> repeated = new ArrayList<>();
    for (SpecField field : fields.toList()) {
      if (!key.apply(field).allMatch(seen::add)) {
        repeated.add(field);
      }
    }
    return repeated.stream();
  }

  /**
   * Reads the field with the given name from each item. Returns the fields that repeat the value of
   * an earlier item.
   */
  static Stream<SpecField> ofTexts(Stream<SpecField> items, String name) {
    return of(items.map(item -> item.at(name)), field -> field.text().stream());
  }
}
