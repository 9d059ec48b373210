package io.acko.adapters.kubernetes.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.domain.failure.FailureKind;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonObject;
import io.acko.domain.reconcile.report.RemediationHints;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the rules on the answers that {@link ProvokedRejectionsTest} has recorded. */
class RecordedRejectionsTest {
  @ParameterizedTest
  @MethodSource("io.acko.adapters.kubernetes.client.RejectionCase#all")
  void answerHasReasonKindAndAdvice(RejectionCase one) throws IOException {
    JsonObject status =
        Files.readAllLines(RejectionCase.ANSWERS).stream()
            .map(JsonConverter::parseObject)
            .flatMap(line -> line.optionalMap(one.name()).stream())
            .findFirst()
            .orElseThrow(
                () -> new AssertionError("run ProvokedRejectionsTest with -Dgolden.write=true"));
    int code = status.integer("code").orElseThrow();

    String actual =
        RejectionCase.reasonOf(
            new ApiResponse.Rejected(one.request(), code, Optional.empty(), status));

    assertThat(actual).isEqualTo(one.reason());
    FailureReason reason = FailureReason.of(actual);
    assertThat(reason.kind() == FailureKind.PERMANENT)
        .isEqualTo(one.reason().equals("RejectedByAPIServer"));
    assertThat(RemediationHints.forCluster(reason))
        .contains(one.fields().text("advice").orElse(""));
  }
}
