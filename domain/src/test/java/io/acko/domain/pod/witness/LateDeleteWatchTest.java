package io.acko.domain.pod.witness;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.pod.Responses;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LateDeleteWatchTest {
  private static final String POD = "demo-0-1";
  private static final String WITNESS = "demo-0-1 A0 3 test=2";
  private static final String NOTE = "demo-0-1 A0 late-deletes";
  private static final NoteChange WRITE_NOTE = new NoteChange.Each(new StoredWitness(NOTE));
  private static final ClusterSighting CLUSTER = ClusterSighting.NONE.joined("A0", 3, at(100));

  private static Duration at(int second) {
    return Duration.ofSeconds(second);
  }

  private static LateDeleteWatch.Step respond(
      LateDeleteWatch watch, String fields, int second, String... notes) {
    return watch.onResponse(
        POD, Responses.fields(fields), Responses.notes(notes), CLUSTER, at(second));
  }

  private static LateDeleteWatch suspicious() {
    return respond(LateDeleteWatch.NEW, "client_delete_timeout=1", 200, WITNESS).next();
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          true,  111, client_delete_timeout=1
          false, 110, client_delete_timeout=1
          false, 111, client_delete_timeout=0
          true,  111, retransmit_delete_repl_write=1
          false, 111, client_write_timeout=1
          true,  111, retransmit_ops_sub_repl_write=1;deleted_last_bin=1
          false, 111, deleted_last_bin=1
          true,  111, client_write_timeout=1;deleted_last_bin=1
          true,  111, client_udf_timeout=1;client_lang_delete_success=1
          """)
  void notesALateDeleteThatNoChangeOfTheClusterExplains(
      boolean isNoted, int second, String fields) {
    assertThat(respond(LateDeleteWatch.NEW, fields, second, WITNESS).change())
        .isEqualTo(Optional.of(WRITE_NOTE).filter(_ -> isNoted));
  }

  @ParameterizedTest
  @CsvSource({"210, true", "211, false"})
  void timeoutOfAWriteCountsOnlySoonAfterAWriteHasDeleted(int second, boolean isNoted) {
    LateDeleteWatch watch = respond(LateDeleteWatch.NEW, "deleted_last_bin=1", 200, "").next();
    assertThat(
            respond(watch, "deleted_last_bin=1;a_write_timeout=1", second, "").change().isPresent())
        .isEqualTo(isNoted);
  }

  @Test
  void repeatsTheNoteUntilEachFileHasIt() {
    LateDeleteWatch.Step again = respond(suspicious(), "client_delete_timeout=1", 201, NOTE, "");
    assertThat(again.change()).contains(WRITE_NOTE);
    LateDeleteWatch.Step done = respond(again.next(), "client_delete_timeout=2", 202, NOTE, NOTE);
    assertThat(done.change()).isEmpty();
    assertThat(respond(done.next(), "client_delete_timeout=2", 300, WITNESS).change())
        .contains(WRITE_NOTE);
    assertThat(done.next().suspicion()).isEqualTo(suspicious().suspicion());
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # withdrawn, new size, second, all members have responded
          true,  2, 210, false
          false, 2, 211, false
          true,  3, 201, true
          false, 4, 201, false
          true,  0, 201, false
          false, 0, 201, true
          """)
  void onlyAnEarlyDepartureWithdrawsTheNote(
      boolean isWithdrawn, int size, int second, boolean haveResponded) {
    LateDeleteWatch watch = haveResponded ? suspicious().afterAllMembersResponded() : suspicious();
    LateDeleteWatch.Step step = watch.onClusterChange(CLUSTER, size, at(second));
    assertThat(step.change())
        .isEqualTo(
            Optional.of(new NoteChange.OnlyFirst(new StoredWitness(WITNESS)))
                .filter(_ -> isWithdrawn));
    assertThat(step.next().countsToSave(TimeoutCounts.NONE))
        .isEqualTo(isWithdrawn ? watch.counts() : TimeoutCounts.NONE);
    assertThat(step.next().isInQuestion(at(second))).isFalse();
  }

  @Test
  void noteIsFinalOnceAllMembersRespondAndTheTimeoutsHaveEnded() {
    LateDeleteWatch quiet = respond(suspicious(), "client_delete_timeout=1", 201, NOTE).next();
    assertThat(quiet.isInQuestion(at(201))).isTrue();
    LateDeleteWatch.Step step =
        quiet.afterAllMembersResponded().onClusterChange(CLUSTER, 2, at(202));
    assertThat(step.change()).isEmpty();
    assertThat(step.next().keepsNote()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"test, 1, false", "test, 2, true", "other, 1, true"})
  void stopComparesWithTheSavedCounts(String namespace, int timeouts, boolean isNoted) {
    TimeoutCounts saved = TimeoutCounts.parse(namespace, suspicious().counts().text("test"));
    assertThat(LateDeleteWatch.atStop(POD, saved, Responses.fields("a_delete_timeout=" + timeouts)))
        .isEqualTo(
            Optional.of(new NoteChange.Each(new StoredWitness("demo-0-1 0 late-deletes")))
                .filter(_ -> isNoted));
  }

  @ParameterizedTest
  @CsvSource({"1, false", "2, true"})
  void restartedAgentNotesTheTimeoutsThatItHasMissed(int timeouts, boolean isNoted) {
    LateDeleteWatch.Step step =
        LateDeleteWatch.from(suspicious().counts())
            .onResponse(
                POD,
                Responses.fields("a_delete_timeout=" + timeouts),
                Responses.notes(WITNESS),
                ClusterSighting.resumed("A0", 3),
                at(0));
    assertThat(step.change()).isEqualTo(Optional.of(WRITE_NOTE).filter(_ -> isNoted));
  }

  @ParameterizedTest
  @CsvSource({
    "true, a=0, a_delete_timeout=1",
    "false, a_delete_timeout=1, a_delete_timeout=1",
    "true, deleted_last_bin=1, deleted_last_bin=1;a_write_timeout=1",
    "false, a=0, a_write_timeout=1"
  })
  void nothingExcusesALateDeleteFromATimeWithoutAnAgent(
      boolean isNoted, String before, String after) {
    String saved = respond(LateDeleteWatch.NEW, before, 100, "").next().counts().text("test");

    LateDeleteWatch.Step step =
        LateDeleteWatch.from(TimeoutCounts.parse("test", saved))
            .afterGap(POD, Responses.fields(after), Responses.notes(WITNESS), at(100));

    assertThat(step.change().isPresent()).isEqualTo(isNoted);
    assertThat(step.next().onClusterChange(CLUSTER, 2, at(101)).change()).isEmpty();
  }

  @Test
  void noteThatCouldNotBeWrittenIsStillDueAfterAGap() {
    LateDeleteWatch.Step step =
        suspicious()
            .afterGap(
                POD,
                Responses.fields("client_delete_timeout=1"),
                Responses.notes(WITNESS),
                at(220));

    assertThat(step.change()).isPresent();
    assertThat(step.next().keepsNote()).isTrue();
  }

  @Test
  void serverWithoutAClusterKeepsItsLastOne() {
    assertThat(CLUSTER.lost(at(150)))
        .isEqualTo(new ClusterSighting(Optional.of("A0"), 3, Optional.of(at(150))));
    assertThat(CLUSTER.isStill(Optional.of("A0"))).isTrue();
    assertThat(CLUSTER.isStill(Optional.of("B0"))).isFalse();
    assertThat(ClusterSighting.NONE.isStill(Optional.empty())).isFalse();
    assertThat(CLUSTER.isCompleteWith(2)).isTrue();
    assertThat(CLUSTER.isCompleteWith(1)).isFalse();
  }
}
