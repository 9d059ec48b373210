package io.acko.domain.admission.rules;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageReferenceTest {

  /** The registry's name and port must not affect the edition. */
  @ParameterizedTest
  @CsvSource({
    "aerospike:ce-8.1.1.1, false",
    "enterprise.example/aerospike:ce-8.1.1.1, false",
    "registry.local:5000/aerospike:ee-8.0.0.1, true",
    "registry.local:5000/aerospike, false",
    "aerospike/aerospike-server-enterprise:8.1.1.1, true",
    "aerospike@sha256:0123456789abcdef, false"
  })
  @Tag("B058")
  void detectsEditionFromImageNameAndTag(String image, boolean enterprise) {
    assertThat(ImageReference.of(image).isEnterprise()).isEqualTo(enterprise);
  }
}
