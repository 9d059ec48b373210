package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.acko.domain.admission.AdmissionRequest;
import io.acko.domain.admission.AdmissionResult;
import io.acko.domain.admission.SpecValidator;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PolicyTest {
  @Test
  void deniesMoreNodesThanCommunityEditionAllows() {
    var spec = Map.of("size", 9, "image", "docker.io/library/aerospike:ce-8.2.0.2");

    var result = SpecValidator.validate(AdmissionRequest.creation(spec));

    var finding = assertInstanceOf(AdmissionResult.Denied.class, result).findings().getFirst();
    assertEquals("cluster-size-above-limit", finding.rule());
    assertEquals("use 8 or less", finding.fix());
  }
}
