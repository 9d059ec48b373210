package io.acko.domain.pod.surplus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.acko.domain.observation.AgentState;
import io.acko.domain.observation.RestartWitness;
import io.acko.domain.pod.Responses;
import io.acko.domain.pod.witness.MemberReport;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each case breaks one condition of the proof, at the second of two members. */
class SurplusProofTest {
  private static final Instant WITNESSED = Instant.ofEpochSecond(1000);
  private static final String SILENT = "node";
  private static final String MIGRATING = "cluster-stable=";
  private static final Claim CLAIM =
      new Claim(
          "test",
          "A0",
          2,
          Stream.of("a", "b")
              .map(host -> new RestartWitness.Member(host, 7, Duration.ofSeconds(100), WITNESSED))
              .toList());

  private SurplusProof proof = SurplusProof.begin(CLAIM, Duration.ofSeconds(5));
  private Duration now = Duration.ofSeconds(5);
  private boolean canBeJoined = true;
  private List<String> silent = List.of();

  /**
   * Returns {@code proven}, {@code unanswered}, {@code again in PAUSE}, or the reason of the
   * failure.
   */
  private String round(String... changesByMember) {
    for (String changes : changesByMember) {
      Optional<MemberReport> report = Responses.report(Responses.RECOVERED + ";" + changes);
      SurplusProof.Answer answer =
          report
              .<SurplusProof.Answer>map(one -> new SurplusProof.Response(one, WITNESSED, WITNESSED))
              .orElse(new SurplusProof.Silence(Optional.empty(), canBeJoined));
      switch (proof.after(answer, now)) {
        case SurplusProof.Unanswered _ -> {
          return "unanswered";
        }
        case SurplusProof.Proven _ -> {
          return "proven";
        }
        case SurplusProof.Failed(String reason) -> {
          return reason;
        }
        case SurplusProof.NextMember(SurplusProof next) -> proof = next;
        case SurplusProof.NextRound(SurplusProof next, Duration pause, List<String> hosts) -> {
          silent = hosts;
          proof = next;
          return "again in " + pause.toMillis();
        }
      }
    }
    throw new AssertionError("the round has not ended");
  }

  @ParameterizedTest
  @CsvSource({"NOT_STARTED, true", "STARTING, true", "STARTED, false"})
  void agentOfASilentMemberShowsARestart(AgentState.Server server, boolean isEvidence) {
    AgentState agent = new AgentState("a", server, Optional.empty(), new TreeMap<>());

    SurplusProof.Outcome outcome =
        proof.after(new SurplusProof.Silence(Optional.of(agent), true), now);

    assertThat(outcome.equals(new SurplusProof.Failed("a has restarted"))).isEqualTo(isEvidence);
    assertThat(outcome instanceof SurplusProof.NextMember).isEqualTo(!isEvidence);
  }

  @Test
  void needsTwoConvincingRoundsInARow() {
    assertThat(round("", "")).isEqualTo("again in 200");
    assertThat(round(MIGRATING, "")).isEqualTo("again in 1000");
    assertThat(round("", "")).isEqualTo("again in 200");
    assertThat(round("", "")).isEqualTo("proven");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          uptime=99                                        | b has restarted, or the clocks differ
          sets=marked                                      | b may lack records or writes
          storage-engine.file[0].read_errors=1             | b may lack records or writes
          storage-engine.file[0].read_errors=0             | proven
          stop_writes=true                                 | b is full
          cluster-stable=;migrate-threads=0                | b is held
          cluster-stable=;data_used_pct=69                 | b is crowded
          cluster_generation=9                             | the cluster of b has changed again
          cluster_generation=4294967304                    | the cluster of b has changed again
          cluster_generation=7                             | the cluster of b has changed again
          cluster_size=3                                   | the cluster of b has changed again
          cluster_size=1                                   | the cluster of b has changed again
          cluster_key=C0;cluster-stable=C0                 | the cluster of b has changed again
          cluster_size=3;cluster_generation=7;cluster_key=A0 | again in 1000
          cluster-stable=                                  | again in 1000
          migrate_fresh_partitions=1                       | again in 1000
          effective_replication_factor=1                   | again in 1000
          replication-factor=3;effective_replication_factor=3 | again in 1000
          node                                             | again in 1000
          """)
  void oneMemberPreventsTheProof(String changes, String outcome) {
    round("", "");
    assertThat(round("", changes)).isEqualTo(outcome);
  }

  @Test
  void memberThatHasNotNoticedTheDepartureNamesNoNewCluster() {
    assertThat(round("cluster_size=3;cluster_generation=7;cluster_key=A0", ""))
        .isEqualTo("again in 1000");
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # same process, uptime, asked at, answered at
          true,  150, 1053, 1060
          false, 150, 1054, 1054
          true,  150, 1030, 1040
          false, 150, 1039, 1039
          """)
  void recognizesAProcessByItsStartTime(boolean isSame, int uptime, int asked, int answered) {
    assertThat(
            MemberFinding.of(
                CLAIM,
                CLAIM.members().getFirst(),
                Responses.member(Responses.RECOVERED + ";uptime=" + uptime),
                Instant.ofEpochSecond(asked),
                Instant.ofEpochSecond(answered),
                Optional.empty()))
        .isInstanceOf(isSame ? MemberFinding.Complete.class : MemberFinding.Objection.class);
  }

  @Test
  void silencesCountByTheirTimeAndNotByTheirNumber() {
    now = now.plusSeconds(29);
    IntStream.range(0, 100).forEach(_ -> assertThat(round(SILENT, SILENT)).startsWith("again"));
    assertThat(silent).containsExactly("a", "b");
    now = now.plusSeconds(1);
    assertThat(round(SILENT, SILENT)).isEqualTo("unanswered");
  }

  @Test
  void anyResponseEndsASilence() {
    now = now.plusSeconds(40);
    assertThat(round(SILENT, "")).startsWith("again");
    assertThat(silent).containsExactly("a");
    now = now.plusSeconds(29);
    assertThat(round(SILENT, SILENT)).startsWith("again");
  }

  @Test
  void longRoundWithAResponseIsNoSilence() {
    assertThatThrownBy(() -> round("")).hasMessage("the round has not ended");
    now = now.plusSeconds(40);
    assertThat(round(SILENT)).startsWith("again");
  }

  @Test
  void givesUpIfAStableMemberKeepsLackingReplicas() {
    String fresh = "migrate_fresh_partitions=1";
    assertThat(round("", fresh)).startsWith("again");
    now = now.plusSeconds(2);
    assertThat(round(MIGRATING, fresh)).startsWith("again");
    now = now.plusMillis(1_999);
    assertThat(round("", fresh)).startsWith("again");
    now = now.plusMillis(1);
    assertThat(round("", fresh))
        .isEqualTo("b is stable, but does not show 2 replicas of every partition");
  }

  @Test
  void waitsOnlyWhileMigrationsAdvance() {
    String advanced = MIGRATING + ";migrate_records_transmitted=1";
    round(MIGRATING, MIGRATING);
    now = now.plusSeconds(300);
    assertThat(round(advanced, MIGRATING)).startsWith("again");
    now = now.plusSeconds(299);
    assertThat(round(advanced, SILENT)).startsWith("again");
    now = now.plusSeconds(1);
    assertThat(round(advanced, MIGRATING))
        .isEqualTo("the other servers have made no progress for 5 minutes");
  }

  @Test
  void podThatCouldNotJoinWaitsWithoutALimit() {
    canBeJoined = false;
    round("", SILENT);
    now = now.plusHours(9);
    assertThat(round("", SILENT)).startsWith("again");
    canBeJoined = true;
    now = now.plusSeconds(299);
    assertThat(round("", SILENT)).startsWith("again");
    now = now.plusSeconds(1);
    assertThat(round("", SILENT)).contains("no progress");
  }
}
