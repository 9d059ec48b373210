package io.acko.domain.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.admission.rule.ResourceKind;
import io.acko.domain.document.MapValue;
import io.acko.domain.document.RandomDocuments;
import io.acko.domain.failure.Finding;
import io.acko.domain.failure.ReadResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rules answer for every document, however it is malformed, and always the same. */
@Tag("slow")
class AnyDocumentTest {
  private static final long SEED = Long.getLong("admission.seed", System.nanoTime());

  @Test
  @Tag("B052")
  void noDocumentIsTooBadToBeJudged() {
    Random random = new Random(SEED);
    RandomDocuments documents = new RandomDocuments(random);
    List<Example> examples = Examples.all();
    for (int i = 0; i < 6000; i++) {
      AdmissionRequest request = examples.get(random.nextInt(examples.size())).request();
      MapValue after = documents.mutated(documents.mutated(request.after())).asMap();
      MapValue before = documents.mutated(request.after()).asMap();
      AdmissionRequest one =
          new AdmissionRequest(
              random.nextBoolean() ? Operation.UPDATE : Operation.CREATE,
              random.nextInt(4) == 0 ? ResourceKind.TEMPLATE : request.kind(),
              random.nextBoolean() ? Optional.of(before) : Optional.empty(),
              after,
              templates(random, documents));
      Admission admission = AdmissionPolicy.judge(one);
      assertThat(AdmissionPolicy.judge(one)).as("-Dadmission.seed=%d", SEED).isEqualTo(admission);
      assertThat(admission.warnings()).extracting(Finding::text).doesNotContain("");
      assertThat(Defaulting.complete(one))
          .as("-Dadmission.seed=%d", SEED)
          .isEqualTo(Defaulting.complete(one));
    }
  }

  private static Map<String, ReadResult<MapValue>> templates(
      Random random, RandomDocuments documents) {
    return switch (random.nextInt(3)) {
      case 0 -> Map.of();
      case 1 -> Map.of("t", new ReadResult.NotFound<>());
      default ->
          Map.of(
              "t",
              new ReadResult.Found<>(MapValue.build().put("spec", documents.value(4)).build()));
    };
  }
}
