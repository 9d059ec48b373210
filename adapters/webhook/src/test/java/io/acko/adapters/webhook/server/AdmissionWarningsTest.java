package io.acko.adapters.webhook.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.failure.Severity;
import io.acko.domain.failure.ValidationFinding;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AdmissionWarningsTest {
  private static ValidationFinding warning(String path, String message) {
    return new ValidationFinding("some-rule", Severity.WARNING, path, "", message, "fix it");
  }

  @Test
  void shortWarningIsOneLine() {
    assertThat(AdmissionWarnings.of(List.of(warning("spec.image", "has no tag"))))
        .containsExactly("spec.image: has no tag; fix it [some-rule]");
  }

  @Test
  void wrapsLongWarningWithoutLoss() {
    String words =
        IntStream.range(0, 80).mapToObj(n -> "word" + n).collect(Collectors.joining(" "));
    List<String> lines = AdmissionWarnings.of(List.of(warning("spec", words)));
    assertThat(lines).hasSizeGreaterThan(3);
    String together =
        lines.stream().map(line -> line.replaceFirst("^… ", "")).collect(Collectors.joining(" "));
    assertThat(together).isEqualTo("spec: " + words + "; fix it [some-rule]");
  }

  @Test
  void countsWarningsThatDoNotFit() {
    List<String> lines =
        AdmissionWarnings.of(Collections.nCopies(1_000, warning("spec.size", "is too large")));
    assertThat(lines.getLast()).isEqualTo("and " + (1_000 - lines.size() + 1) + " more warnings");
  }

  @Test
  void alwaysRespectsApiLimits() {
    Random random = new Random(7);
    for (int i = 0; i < 300; i++) {
      List<ValidationFinding> findings =
          IntStream.range(0, random.nextInt(60))
              .mapToObj(_ -> warning(text(random), text(random)))
              .toList();
      List<String> lines = AdmissionWarnings.of(findings);
      assertThat(lines)
          .allSatisfy(
              line ->
                  assertThat(line)
                      .isNotBlank()
                      .hasSizeLessThanOrEqualTo(AdmissionWarnings.LINE)
                      .doesNotContainPattern("\\p{Cntrl}"));
      assertThat(lines.stream().mapToInt(l -> l.getBytes(StandardCharsets.UTF_8).length).sum())
          .isLessThanOrEqualTo(AdmissionWarnings.TOTAL_BYTES);
      assertThat(lines.isEmpty()).isEqualTo(findings.isEmpty());
    }
  }

  private static String text(Random random) {
    return random
        .ints(random.nextInt(400), 0, 6)
        .mapToObj(n -> List.of("a", " ", "\n", "é", "\ud83d\ude00", "x").get(n))
        .collect(Collectors.joining());
  }
}
