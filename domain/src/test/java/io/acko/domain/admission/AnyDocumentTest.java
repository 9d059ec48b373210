package io.acko.domain.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.PropertySeed;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.RandomDocuments;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Validation is total and deterministic, even for malformed documents. */
@Tag("nightly")
class AnyDocumentTest {
  private static final long SEED = PropertySeed.VALUE;
  private static final int DOCUMENTS = Integer.getInteger("admission.documents", 1500);

  @Test
  @Tag("B052")
  void validatesAnyDocumentDeterministically() {
    Random random = new Random(SEED);
    RandomDocuments documents = new RandomDocuments(random);
    List<RuleExample> examples = RuleExamples.all();
    for (int i = 0; i < DOCUMENTS; i++) {
      AdmissionRequest request = examples.get(random.nextInt(examples.size())).request();
      JsonObject after = documents.mutated(documents.mutated(request.after())).asMap();
      JsonObject before = documents.mutated(request.after()).asMap();
      AdmissionRequest one =
          new AdmissionRequest(
              random.nextBoolean() ? AdmissionOperation.UPDATE : AdmissionOperation.CREATE,
              random.nextInt(4) == 0 ? ValidatedResourceKind.TEMPLATE : request.kind(),
              random.nextBoolean() ? Optional.of(before) : Optional.empty(),
              after,
              templates(random, documents),
              Optional.empty());
      AdmissionResult admission = SpecValidator.validate(one);
      assertThat(SpecValidator.validate(one)).as("-Dproperty.seed=%d", SEED).isEqualTo(admission);
      assertThat(admission.warnings()).extracting(ValidationFinding::text).doesNotContain("");
      assertThat(SpecDefaulter.applyDefaults(one))
          .as("-Dproperty.seed=%d", SEED)
          .isEqualTo(SpecDefaulter.applyDefaults(one));
    }
  }

  private static Map<String, ReadResult<JsonObject>> templates(
      Random random, RandomDocuments documents) {
    return switch (random.nextInt(3)) {
      case 0 -> Map.of();
      case 1 -> Map.of("t", new ReadResult.NotFound<>());
      default ->
          Map.of(
              "t",
              new ReadResult.Found<>(JsonObject.build().put("spec", documents.value(4)).build()));
    };
  }
}
