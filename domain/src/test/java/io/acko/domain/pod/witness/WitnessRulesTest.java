package io.acko.domain.pod.witness;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.pod.Responses;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WitnessRulesTest {
  private static final String POD = "demo-0-1";
  private static final String WITNESS = "demo-0-1 A0 3 test=2\na 7 100 1000\nb 7 100 1000";
  private static final MemberReport OWN = Responses.member("node=A1");

  private static List<WitnessRules.Peer> peers(String first, String second) {
    Instant time = Instant.ofEpochSecond(1000);
    return List.of(
        new WitnessRules.Peer("a", Responses.member(first), time, time),
        new WitnessRules.Peer("b", Responses.member("node=C1;" + second), time, time));
  }

  @ParameterizedTest
  @CsvSource({"true, uptime=1", "false, min-cluster-size=1", "false, cluster-stable="})
  void ownServerMustBeStableAndUnableToServeAlone(boolean expected, String changes) {
    assertThat(WitnessRules.allowsWitness(Responses.member(changes))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"true, node=D1", "false, node=A1", "false, node=C1", "false, node=D1;cluster_key=B0"})
  void eachMemberCountsOnce(boolean expected, String changes) {
    assertThat(WitnessRules.isFurtherMember(OWN, peers("", ""), Responses.member(changes)))
        .isEqualTo(expected);
  }

  @Test
  void everyMemberMustBeFoundAndStable() {
    assertThat(WitnessRules.areAllStable(OWN, peers("", ""))).isTrue();
    assertThat(WitnessRules.areAllStable(OWN, peers("", "stop_writes=true"))).isFalse();
    assertThat(WitnessRules.areAllStable(OWN, peers("", "").subList(0, 1))).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          true,  '', write-commit-level-override=off, ''
          false, write-commit-level-override=off, '', ''
          false, '', ns_cluster_size=2, ''
          false, '', '', demo-0-1 90 late-deletes
          """)
  void witnessNeedsAllReplicasOfEachWrite(boolean isWritten, String own, String peer, String note) {
    assertThat(
            WitnessRules.ofMembers(
                POD, "test", Responses.member(own), peers("", peer), Responses.notes("", note)))
        .isEqualTo(
            Optional.of(new NoteChange.First(new StoredWitness(WITNESS))).filter(_ -> isWritten));
  }

  @Test
  void noWitnessIfTheOthersCouldNotHoldEveryReplica() {
    String three = "replication-factor=3;effective_replication_factor=3";
    assertThat(
            WitnessRules.ofMembers(
                POD, "test", Responses.member(three), peers(three, three), Responses.notes("")))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # ended key, last key seen, stored
          A0, A0, ''
          A0, A0, demo-0-1 90
          90,   , demo-0-1 90 3 test=2
            ,   , demo-0-1 90
            ,   , ''
            , A0, demo-0-1 B0 3 test=2
            , A0, demo-0-1 A0 late-deletes
          """)
  void newClusterEndsTheWitnessesOfTheOldOne(
      @Nullable String ended, @Nullable String oldKey, String stored) {
    assertThat(
            WitnessRules.onNewCluster(
                POD, Optional.ofNullable(oldKey), "B0", Responses.notes(stored)))
        .isEqualTo(
            Optional.ofNullable(ended)
                .map(key -> new NoteChange.First(new StoredWitness(POD + " " + key))));
  }

  @ParameterizedTest
  @CsvSource({"false, 2, all", "true, 1, all", "true, 2, off"})
  void serverCanWriteAlone(boolean expected, int minimum, String level) {
    assertThat(
            WitnessRules.canWriteAlone(
                minimum, Responses.fields("write-commit-level-override=" + level)))
        .isEqualTo(expected);
  }

  @Test
  void writingAloneRemovesOnlyAListOfMembers() {
    assertThat(WitnessRules.whileWritingAlone(Responses.notes(WITNESS)))
        .contains(new NoteChange.First(StoredWitness.NONE));
    assertThat(WitnessRules.whileWritingAlone(Responses.notes("demo-0-1 A0"))).isEmpty();
    assertThat(StoredWitness.NONE.isAbsent()).isTrue();
    assertThat(StoredWitness.read("a\n").isAbsent()).isFalse();
  }

  @Test
  void witnessEndsAtTheZerosOfAPowerFailure() {
    assertThat(StoredWitness.read("\0\0a").isAbsent()).isTrue();
    assertThat(StoredWitness.read("a 0 late-deletes\n\0\0").notesLateDeletes()).isTrue();
  }

  @Test
  void markOfAnUnwatchedServerIsBesideAFileOrEndsTheHeaderOfADevice() {
    assertThat(UnwatchedMark.of("/a", false)).isEqualTo(new UnwatchedMark("/a.acko-unwatched", 0));
    assertThat(UnwatchedMark.of("/a", true).offset()).isEqualTo((8 << 20) - 512);
    assertThat(UnwatchedMark.isSet(UnwatchedMark.report(false) + "\0")).isTrue();
    assertThat(UnwatchedMark.isSet(UnwatchedMark.report(true) + "\0")).isFalse();
    assertThat(UnwatchedMark.isSet("")).isTrue();
  }

  @Test
  void agentWhoseRoundHangsForTenSecondsDoesNotWatch() {
    Optional<Duration> lastRound = Optional.of(Duration.ofSeconds(10));

    assertThat(UnwatchedMark.isWatching(lastRound, Duration.ofSeconds(19))).isTrue();
    assertThat(UnwatchedMark.isWatching(lastRound, Duration.ofSeconds(20))).isFalse();
    assertThat(UnwatchedMark.isWatching(Optional.empty(), Duration.ZERO)).isFalse();
  }

  @Test
  void failingAttemptsBecomeRare() {
    List<Integer> attempted = new ArrayList<>();
    for (WitnessAttempts now = WitnessAttempts.DUE; now.rounds() <= 120; ) {
      int round = now.rounds();
      now = now.after(() -> !attempted.add(round));
    }

    assertThat(attempted).hasSize(61).startsWith(1, 2).endsWith(58, 59, 89, 119);
    assertThat(WitnessAttempts.DUE.after(() -> true)).isEqualTo(WitnessAttempts.SUCCEEDED);
    assertThat(WitnessAttempts.DUE.arePending(2)).isTrue();
    assertThat(WitnessAttempts.DUE.arePending(1)).isFalse();
    assertThat(WitnessAttempts.SUCCEEDED.arePending(2)).isFalse();
  }
}
