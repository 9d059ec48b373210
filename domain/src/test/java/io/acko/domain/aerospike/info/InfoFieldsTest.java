package io.acko.domain.aerospike.info;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A value is known only if its key occurs exactly once. */
class InfoFieldsTest {
  @Test
  void missingOrRepeatedKeyIsUnknown() {
    InfoFields fields = InfoFields.read("once=1;twice=2;twice=2", ';').known().orElseThrow();

    assertThat(fields.text("once").known()).contains("1");
    assertThat(fields.text("twice").unknownReason()).contains("twice occurs 2 times");
    assertThat(fields.text("never").unknownReason()).contains("never is missing");
  }
}
