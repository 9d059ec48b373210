package io.acko.domain.pod.witness;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.observation.NextStart;
import io.acko.domain.pod.Responses;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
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

  private static final NoteChange RESTORE_WITNESS =
      new NoteChange.OnlyFirst(new StoredWitness(WITNESS));
  private static final NoteChange END_WITNESS =
      new NoteChange.OnlyFirst(new StoredWitness("demo-0-1 A0"));
  private static final List<CountComparison.Reading> EQUAL =
      Collections.nCopies(CountComparison.LEAD, CountComparisonTest.reading(5, 5, 5));
  private static final List<CountComparison.Reading> UNEQUAL =
      Collections.nCopies(CountComparison.LEAD, CountComparisonTest.reading(5, 4, 5));
  private static final String TIMEOUT = "client_delete_timeout=1";

  private static Duration at(int second) {
    return Duration.ofSeconds(second);
  }

  private static LateDeleteWatch.Step respond(
      LateDeleteWatch watch, String fields, int second, String... notes) {
    return watch.onResponse(
        POD, Responses.fields(fields), Responses.notes(notes), CLUSTER, at(second));
  }

  private static LateDeleteWatch suspicious() {
    return respond(LateDeleteWatch.NEW, "expired_objects=0;client_delete_timeout=1", 200, WITNESS)
        .next();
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
    assertThat(done.next().doubt().map(Doubt::replaced)).contains(new StoredWitness(WITNESS));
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
            .afterGap(POD, Responses.fields(after), Responses.notes(WITNESS), CLUSTER, at(100));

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
                CLUSTER,
                at(220));

    assertThat(step.change()).isPresent();
    assertThat(step.next().doubt()).isPresent();
  }

  @ParameterizedTest
  @CsvSource({"0, 5", "30, 5", "45, 15", "60, 30", "3600, 30"})
  void stopWaitsForADoubtButLeavesTimeToShutDown(int grace, int wait) {
    assertThat(Doubt.waitBeforeStop(Duration.ofSeconds(grace))).hasSeconds(wait);
  }

  @Test
  void serverWithoutAClusterKeepsItsLastOne() {
    assertThat(CLUSTER.lost(at(150)))
        .isEqualTo(new ClusterSighting(Optional.of("A0"), 3, Optional.of(at(150))));
    assertThat(CLUSTER.isStill(Optional.of("A0"))).isTrue();
    assertThat(CLUSTER.isStill(Optional.of("B0"))).isFalse();
    assertThat(ClusterSighting.NONE.isStill(Optional.empty())).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # withdrawn, new size, second
          true,  2, 210
          false, 2, 211
          true,  3, 201
          false, 4, 201
          true,  0, 203
          """)
  void onlyAnEarlyDepartureWithdrawsTheNote(boolean isWithdrawn, int size, int second) {
    LateDeleteWatch watch = suspicious();

    LateDeleteWatch.Step step = watch.onClusterChange(CLUSTER, size, at(second));

    assertThat(step.change()).isEqualTo(Optional.of(RESTORE_WITNESS).filter(_ -> isWithdrawn));
    assertThat(step.next().countsToSave(TimeoutCounts.NONE))
        .isEqualTo(isWithdrawn ? watch.counts() : TimeoutCounts.NONE);
    assertThat(step.next().onClusterChange(CLUSTER, 2, at(second)).change()).isEmpty();
  }

  @Test
  void equalCountsRefuteTheDoubtAndUnequalOnesKeepIt() {
    LateDeleteWatch.Step refuted =
        respond(suspicious().afterComparison(EQUAL, at(202)), TIMEOUT, 202, NOTE);
    LateDeleteWatch.Step kept =
        respond(suspicious().afterComparison(UNEQUAL, at(202)), TIMEOUT, 202, NOTE);

    assertThat(refuted.change()).contains(RESTORE_WITNESS);
    assertThat(refuted.next().doubt()).isEmpty();
    assertThat(kept.change()).isEmpty();
    assertThat(kept.next().doubt()).isPresent();
  }

  @Test
  void furtherTimeoutOrAMigrationVoidsTheComparison() {
    LateDeleteWatch compared = suspicious().afterComparison(EQUAL, at(202));

    LateDeleteWatch again = respond(compared, "client_delete_timeout=2", 202, NOTE).next();

    assertThat(again.isDueForComparison(at(213))).isFalse();
    assertThat(again.isDueForComparison(at(214))).isTrue();
    assertThat(respond(compared.whileUnstable(at(202)), TIMEOUT, 202, NOTE).next().doubt())
        .isPresent();
    assertThat(
            respond(compared.onClusterChange(CLUSTER, 4, at(202)).next(), TIMEOUT, 202, NOTE)
                .next()
                .doubt())
        .isPresent();
  }

  /** The delete may still wait in the same queue as that write. */
  @Test
  void timeoutOfAWriteProlongsAnOpenDoubt() {
    LateDeleteWatch watch =
        respond(suspicious(), TIMEOUT + ";client_write_timeout=1", 210, NOTE).next();

    assertThat(watch.isDueForComparison(at(221))).isFalse();
    assertThat(watch.isDueForComparison(at(222))).isTrue();
  }

  @Test
  void refutationInAnotherClusterRestoresNoWitness() {
    LateDeleteWatch.Step step =
        suspicious()
            .afterComparison(EQUAL, at(300))
            .onResponse(
                POD,
                Responses.fields(TIMEOUT),
                Responses.notes(NOTE),
                CLUSTER.joined("B0", 4, at(250)),
                at(300));

    assertThat(step.change()).contains(END_WITNESS);
  }

  @Test
  void noteOfAnEarlierAgentIsRefutedToo() {
    LateDeleteWatch watch = respond(LateDeleteWatch.NEW, "a=0", 200, NOTE).next();

    assertThat(watch.onClusterChange(CLUSTER, 2, at(201)).change()).isEmpty();
    assertThat(respond(watch.afterComparison(EQUAL, at(202)), "a=0", 202, NOTE).change())
        .contains(END_WITNESS);
  }

  @ParameterizedTest
  @CsvSource({
    "true, 1, 212, 100",
    "false, 1, 211, 100",
    "false, 0, 212, 100",
    "false, 1, 212, 211"
  })
  void doubtEndsWithTheRetransmissionsWhereRecordsExpire(
      boolean ends, int expired, int second, int changed) {
    LateDeleteWatch.Step step =
        suspicious()
            .onResponse(
                POD,
                Responses.fields(TIMEOUT + ";expired_objects=" + expired),
                Responses.notes(NOTE),
                CLUSTER.lost(at(changed)),
                at(second));

    assertThat(step.change()).isEqualTo(Optional.of(RESTORE_WITNESS).filter(_ -> ends));
  }

  @ParameterizedTest
  @CsvSource({"true, 102", "false, 101"})
  void recordsThatHaveExpiredLongAgoEndNoDoubt(boolean ends, int period) {
    String expired = "expired_objects=1;nsup-period=" + period + ";";
    LateDeleteWatch watch = respond(LateDeleteWatch.NEW, "expired_objects=0", 109, WITNESS).next();
    watch = respond(watch, expired + "a=0", 110, WITNESS).next();
    watch = respond(watch, expired + TIMEOUT, 200, WITNESS).next();

    assertThat(respond(watch, expired + TIMEOUT, 212, NOTE).next().doubt().isEmpty())
        .isEqualTo(ends);
  }

  @Test
  void restartedAgentDoesNotKnowWhenRecordsHaveExpired() {
    String expired = "expired_objects=1;nsup-period=120";
    LateDeleteWatch watch = respond(LateDeleteWatch.NEW, expired, 200, NOTE).next();

    assertThat(respond(watch, expired, 212, NOTE).next().doubt()).isPresent();
  }

  @Test
  void stopNotesTheTimeoutOfAWriteWhoseDeleteWasCountedARoundEarlier() {
    TimeoutCounts saved =
        TimeoutCounts.parse(
            "test",
            respond(LateDeleteWatch.NEW, "deleted_last_bin=1", 200, WITNESS)
                .next()
                .counts()
                .text("test"));

    assertThat(
            LateDeleteWatch.atStop(
                POD, saved, Responses.fields("deleted_last_bin=1;client_write_timeout=1")))
        .isPresent();
  }

  @Test
  void doubtLastsAfterAMinuteOfStabilityAndIsThenComparedRarely() {
    StoredNotes notes = Responses.notes(NOTE);
    LateDeleteWatch watch = suspicious().afterComparison(UNEQUAL, at(258));

    assertThat(watch.nextStart(notes, at(259))).isEqualTo(NextStart.IN_DOUBT);
    assertThat(watch.isDueForComparison(at(259))).isTrue();
    assertThat(watch.nextStart(notes, at(260))).isEqualTo(NextStart.IN_LASTING_DOUBT);
    assertThat(watch.isDueForComparison(at(287))).isFalse();
    assertThat(watch.isDueForComparison(at(288))).isTrue();
    assertThat(watch.whileUnstable(at(259)).nextStart(notes, at(260)))
        .isEqualTo(NextStart.IN_DOUBT);
    assertThat(watch.whileUnstable(at(259)).isDueForComparison(at(260))).isTrue();
  }

  @Test
  void podWithoutADoubtCouldStartEmptyIfItHasAWitness() {
    assertThat(LateDeleteWatch.NEW.nextStart(Responses.notes(WITNESS), at(0)))
        .isEqualTo(NextStart.COULD_BE_EMPTY);
    assertThat(LateDeleteWatch.NEW.nextStart(Responses.notes(""), at(0)))
        .isEqualTo(NextStart.NO_WITNESS);
    assertThat(LateDeleteWatch.NEW.isDueForComparison(at(0))).isFalse();
  }
}
