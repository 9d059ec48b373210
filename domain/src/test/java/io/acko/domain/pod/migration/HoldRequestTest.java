package io.acko.domain.pod.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.pod.InfoReply;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The decisions of the preStop hook. */
class HoldRequestTest {
  private static final Duration NOW = Duration.ofSeconds(2);
  private static final Duration RETRY_AT = Duration.ofMillis(3_200);
  private static final HoldRequest SENT = new HoldRequest(173, 7, Optional.empty());
  private static final HoldRequest REFUSED = new HoldRequest(173, 7, Optional.of(RETRY_AT));

  private static Optional<ServiceSettings> settings(int limit, int threads) {
    return Optional.of(new ServiceSettings(limit, threads));
  }

  @ParameterizedTest
  @CsvSource({"false, 1, true", "false, 0, false", "true, 1, false"})
  void podMayRequestAHold(boolean isUnanswered, int seconds, boolean may) {
    HoldDeadline deadline = new HoldDeadline(Optional.of(Duration.ofSeconds(seconds)));

    assertThat(LeaveRules.mayRequestHold(isUnanswered, deadline)).isEqualTo(may);
  }

  @Test
  void onlyAStableClusterGetsAHold() {
    assertThat(LeaveRules.stabilityCommand(MigrationExamples.cluster(3, "A", 5, false)))
        .isEqualTo("cluster-stable:size=3;ignore-migrations=false");
    assertThat(LeaveRules.isStable(new InfoReply.Response("A0"))).isTrue();
    assertThat(LeaveRules.isStable(new InfoReply.Response("ERROR::unstable-cluster"))).isFalse();
    assertThat(LeaveRules.isStable(new InfoReply.Silence())).isFalse();
  }

  @Test
  void asksForTheSizeOfTheCompleteCluster() {
    assertThat(HoldRequest.first(3, new ServiceSettings(7, 1)).request()).isEqualTo(SENT);
  }

  @Test
  void waitsForTheAnswer() {
    assertThat(SENT.isDue(NOW)).isTrue();
    assertThat(SENT.next(settings(173, 0), NOW)).isEqualTo(new HoldRequest.Await(SENT));
    assertThat(SENT.next(Optional.empty(), NOW)).isEqualTo(new HoldRequest.Await(SENT));
    assertThat(SENT.next(settings(0, 0), NOW)).isEqualTo(new HoldRequest.End());
  }

  @ParameterizedTest
  @CsvSource({"7, 1", "0, 1", "7, 0"})
  void takesEveryOtherAnswerForARefusal(int limit, int threads) {
    assertThat(SENT.next(settings(limit, threads), NOW)).isEqualTo(new HoldRequest.Await(REFUSED));
  }

  @Test
  void repeatsARefusedRequestAfterAPause() {
    assertThat(REFUSED.isDue(RETRY_AT.minusMillis(1))).isFalse();
    assertThat(REFUSED.isDue(RETRY_AT)).isTrue();
    assertThat(REFUSED.next(settings(0, 0), RETRY_AT))
        .isEqualTo(new HoldRequest.Send(new HoldRequest(173, 0, Optional.empty())));
    assertThat(REFUSED.next(Optional.empty(), RETRY_AT)).isEqualTo(new HoldRequest.End());
  }

  @Test
  void takesBackOnlyARequestThatIsStillSet() {
    assertThat(SENT.mustBeTakenBack(settings(173, 1))).isTrue();
    assertThat(SENT.mustBeTakenBack(settings(0, 0))).isFalse();
    assertThat(SENT.mustBeTakenBack(Optional.empty())).isTrue();
    assertThat(REFUSED.mustBeTakenBack(Optional.empty())).isFalse();
  }
}
