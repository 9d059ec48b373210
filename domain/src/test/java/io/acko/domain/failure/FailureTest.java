package io.acko.domain.failure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailureTest {

  /** A wrong "permanent" delays a cluster for half an hour, so each one is listed here. */
  @Test
  void onlyReasonsThatNeedAnotherInputArePermanent() {
    assertThat(FailureReason.values())
        .filteredOn(reason -> reason.kind() != FailureKind.TRANSIENT)
        .containsExactlyInAnyOrder(
            FailureReason.INVALID_SPEC,
            FailureReason.REJECTED_BY_API_SERVER,
            FailureReason.REJECTED_BY_AEROSPIKE,
            FailureReason.BINS_MISSING,
            FailureReason.INVALID_NAME,
            FailureReason.NAMESPACE_NOT_EMPTY,
            FailureReason.CLUSTER_DELETED,
            FailureReason.ALREADY_ACCEPTED);
  }

  @Test
  void anInvalidSpecIsPermanentAndAnUnknownCauseIsNot() {
    assertThat(new Failure.InvalidSpec(List.of()).kind()).isEqualTo(FailureKind.PERMANENT);
    assertThat(new Failure.Unexpected("a bug").kind()).isEqualTo(FailureKind.TRANSIENT);
  }

  @Test
  void everyReasonIsExplainedInClauses() {
    for (FailureReason reason : FailureReason.values()) {
      assertThat(List.of(reason.meaning(), reason.advice(), reason.clusterAdvice().text()))
          .allMatch(text -> text.matches("[a-z].*[^.]"));
    }
  }

  @Test
  void adviceForAClusterDoesNotNeedTheDeletedPreflightPod() {
    assertThat(FailureReason.CONTAINER_CRASHED.command()).contains(AdviceCommand.PREVIOUS_LOG);
    assertThat(FailureReason.values())
        .filteredOn(FailureReason::concernsPod)
        .noneMatch(reason -> reason.clusterAdvice().text().contains("kubectl"));
  }

  @Test
  void reasonsOfAClusterDoNotConcernABackup() {
    assertThat(FailureReason.values())
        .filteredOn(FailureReason::concernsBackup)
        .contains(FailureReason.BUCKET_NOT_FOUND)
        .doesNotContain(FailureReason.TIMEOUT, FailureReason.OOM_KILLED);
  }

  @Test
  void everyReasonSurvivesTheStatus() {
    assertThat(FailureReason.values())
        .allSatisfy(reason -> assertThat(FailureReason.of(reason.text())).isEqualTo(reason));
    assertThat(FailureReason.of("FromANewerOperator")).isEqualTo(FailureReason.UNEXPECTED);
  }

  @ParameterizedTest
  @CsvSource({
    "IMAGE_PULL_FAILED, true",
    "CONTAINER_CRASHED, true",
    "POD_NOT_CREATED, true",
    "INVALID_SPEC, false",
    "REJECTED_BY_API_SERVER, false",
    "TIMEOUT, false"
  })
  void distinguishesAFailedPodFromAFailedRequest(FailureReason reason, boolean concernsPod) {
    assertThat(reason.concernsPod()).isEqualTo(concernsPod);
  }

  @ParameterizedTest(name = "{0} violations")
  @CsvSource({"1, 1, ]", "20, 20, ]", "21, 20, 1 more", "25, 20, 5 more"})
  void anInvalidSpecListsItsFirstViolationsAndCountsTheRest(int count, int listed, String end) {
    ValidationFinding violation =
        new ValidationFinding("size", Severity.ERROR, "spec.size", "9", "is 9", "use 8");

    String message = new Failure.InvalidSpec(Collections.nCopies(count, violation)).message();

    assertThat(Pattern.compile("spec\\.size").matcher(message).results()).hasSize(listed);
    assertThat(message).endsWith(end);
  }
}
