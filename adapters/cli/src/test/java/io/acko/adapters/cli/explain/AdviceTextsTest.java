package io.acko.adapters.cli.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.failure.FailureReason;
import io.acko.domain.reconcile.report.RemediationHints;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the advice of all reasons. */
class AdviceTextsTest {
  @Test
  void noAdviceProposesToDeleteOrRecreateTheCluster() {
    StatusGlossary terms = new StatusGlossary();
    Stream<String> advice =
        Stream.concat(
            terms.kinds().keySet().stream().map(term -> terms.fix(term) + terms.lastResorts(term)),
            Stream.of(FailureReason.values()).map(RemediationHints::forCluster));

    assertThat(advice)
        .noneMatch(
            text ->
                text.matches("(?i).*((delet|recreat)(e|ing) the|creat(e|ing) a new) cluster.*"));
  }
}
