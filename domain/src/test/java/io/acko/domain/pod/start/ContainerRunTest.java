package io.acko.domain.pod.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.observation.PodProblem;
import io.acko.domain.pod.ConfLines;
import io.acko.domain.pod.StorageKind;
import io.acko.domain.pod.start.DataPath.FillMarker;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContainerRunTest {
  private static final MemberEntries MEMBER = Entries.of("a b", "1", "2");
  private static final ContainerRun.Notes NO_NOTES = notes("");
  private static final DataPath WHOLE = file("/whole", 9, FillMarker.ABSENT);
  private static final DataPath MISSING = file("/missing", 0, FillMarker.ABSENT);
  private static final DataPath FLUSHED = file("/flushed", 9, FillMarker.EMPTY);
  private static final DataPath KILLED = file("/killed", 9, FillMarker.STARTED);

  private static DataPath file(String path, long size, FillMarker marker) {
    return new DataPath(
        path,
        StorageKind.FILE,
        Optional.of(size),
        Optional.empty(),
        /* wasEmptied= */ false,
        marker);
  }

  private static ContainerRun.Notes notes(String names) {
    return new ContainerRun.Notes(
        names.contains("reported"),
        names.contains("used"),
        names.contains("unfilled"),
        names.contains("refilled") ? "emptied\n" : "not emptied\n");
  }

  private static ContainerRun run(ContainerRun.Notes notes, DataPath... paths) {
    return new ContainerRun("a", StoredData.of(List.of(paths)), notes);
  }

  @Test
  void testsOnlyAbsolutePathsThatEndALineOfItsConfiguration() {
    MemberEntries entries =
        new MemberEntries(Optional.empty(), "", "", List.of("true", "/a", "/b", "/c", "/d"));

    assertThat(StoredData.pathsToTest(entries, "direct-files true\nfile /a /b\nfile /x/c\n"))
        .containsExactly("/b");
  }

  @ParameterizedTest
  @CsvSource({
    "ABSENT, , , false, true",
    "ABSENT, , , true, false",
    "FILE, 0, , false, true",
    "FILE, 9, 0, false, true",
    "FILE, 9, 0, true, false",
    "FILE, 9, 34, false, false",
    "FILE, 9, , false, false",
    "DEVICE, 0, , false, false",
    "DEVICE, 9, 0, false, true",
    "UNKNOWN, 0, 0, false, false"
  })
  void dataIsMissingWithoutAHeader(
      StorageKind kind,
      @Nullable Long size,
      @Nullable Byte first,
      boolean emptied,
      boolean missing) {
    DataPath path =
        new DataPath(
            "/a",
            kind,
            Optional.ofNullable(size),
            Optional.ofNullable(first),
            emptied,
            FillMarker.ABSENT);

    assertThat(StoredData.of(List.of(path)).missing().isPresent()).isEqualTo(missing);
    assertThat(path.canHaveMarker()).isEqualTo(kind != StorageKind.DEVICE);
  }

  @Test
  void firstMissingPathIsUnfilledOrElseTheLastMarkedOne() {
    assertThat(StoredData.of(List.of(KILLED, MISSING, FLUSHED)).unfilled()).contains(MISSING);
    assertThat(StoredData.of(List.of(KILLED, FLUSHED, WHOLE)).unfilled()).contains(FLUSHED);
    assertThat(StoredData.of(List.of(WHOLE)).unfilled()).isEmpty();
    assertThat(DataPath.markerOf("/a")).isEqualTo("/a.acko-unfilled");
  }

  @ParameterizedTest
  @CsvSource({
    "'', a b, true",
    "'', b, false",
    "reported, a b, false",
    "refilled, a b, false",
    "refilled used, a b, true"
  })
  void reportsALossThatTheOperatorDoesNotKnow(String notes, String members, boolean reports) {
    assertThat(run(notes(notes), MISSING).report(Entries.of(members, null, null)))
        .isEqualTo(Optional.of(PodProblem.DATA_MISSING + " /missing").filter(_ -> reports));
    assertThat(run(notes(notes), WHOLE).report(MEMBER)).isEmpty();
  }

  @Test
  void fillWasInterruptedIfANoteOrAMarkerShowsItAndNoFileIsMissing() {
    assertThat(run(NO_NOTES, KILLED).followsInterruptedFill()).isTrue();
    assertThat(run(notes("unfilled"), WHOLE).followsInterruptedFill()).isTrue();
    assertThat(run(NO_NOTES, FLUSHED).followsInterruptedFill()).isFalse();
    assertThat(run(notes("unfilled"), KILLED, MISSING).followsInterruptedFill()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "a b, 2, true, ",
    "b, 2, true, OUTDATED",
    ", 2, true, ",
    "a b, 1, true, OUTDATED",
    "a b, , true, OUTDATED",
    "a b, , false, "
  })
  void podWithItsDataWaitsIfItIsLeftOutOrHasNoMinimum(
      @Nullable String members,
      @Nullable String minimum,
      boolean seeds,
      @Nullable WaitReason reason) {
    MemberEntries entries = Entries.of(members, null, minimum);
    ConfLines conf = ConfLines.of(seeds ? "mesh-seed-address-port b.x 1\n" : "");

    assertThat(run(NO_NOTES, WHOLE).reasonToWait(entries, conf))
        .isEqualTo(Optional.ofNullable(reason));
    assertThat(run(NO_NOTES, MISSING).reasonToWait(entries, conf)).contains(WaitReason.EMPTIED);
  }

  @Test
  void podThatHasDiscardedRecordsIsMarkedForACrash() {
    ContainerRun run = run(NO_NOTES, FLUSHED, WHOLE);

    assertThat(run.pathToMarkForCrash(List.of("test"), /* startsUnfilled= */ false))
        .contains(WHOLE);
    assertThat(run.pathToMarkForCrash(List.of("test"), /* startsUnfilled= */ true)).isEmpty();
    assertThat(run.pathToMarkForCrash(List.of(), /* startsUnfilled= */ false)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"true, false, UNFILLED", "false, true, MARKED_FOR_CRASH", "false, false, NOT_NEEDED"})
  void orderTellsTheKindOfFill(boolean unfilled, boolean marked, StartOrder.Fill fill) {
    assertThat(StartOrder.Fill.of(unfilled, Optional.of(WHOLE).filter(_ -> marked)))
        .isEqualTo(fill);
  }

  @Test
  void locksEachDataFileAndShadowFileOnce() {
    ConfLines conf =
        ConfLines.of("file /log {\ndevice /raw\nfile /a /b x\nfile /a\nfile\nfile /c\n");

    assertThat(ContainerRun.filesToLock(conf)).containsExactly("/a", "/b", "/c");
  }
}
