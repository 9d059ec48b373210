package io.acko.domain.pod.surplus;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.pod.Responses;
import io.acko.domain.pod.erasure.ErasureRule;
import io.acko.domain.pod.witness.NoteChange;
import io.acko.domain.pod.witness.StoredNotes;
import io.acko.domain.pod.witness.StoredWitness;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WitnessChoiceTest {
  private static final String POD = "demo-0-1";
  private static final String MEMBERS = "\na 7 100 1000\nb 7 100 1000";
  private static final Optional<StoredWitness> OFFER =
      WitnessChoice.offerTo(POD, "demo-0-1 A0 3 offer=2\n");

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # tried, stored, has an offer, has unwatched pods
          own,       demo-0-1 A0 3 own=2, false, false
          own,       demo-0-1 A0 3 own=2, true,  false
          own offer, demo-0-1 90 3 own=2, true,  false
          offer,     '',                  true,  false
          offer,     demo-0-1 90,         true,  false
          '',        demo-0-1 A0,         true,  false
          '',        '',                  false, false
          '',        demo-0-1 A0 3 own=2, false, true
          offer,     demo-0-1 A0 3 own=2, true,  true
          '',        demo-0-1 A0,         true,  true
          """)
  void triesItsOwnWitnessAndThenAnOfferThatHasNotEnded(
      String tried, String stored, boolean hasOffer, boolean hasUnwatchedPods) {
    WitnessChoice choice =
        WitnessChoice.of(Responses.notes(stored), OFFER.filter(_ -> hasOffer), hasUnwatchedPods);
    assertThat(
            choice.witnesses().stream()
                .map(witness -> witness.text().split("[ =]")[3])
                .collect(Collectors.joining(" ")))
        .isEqualTo(tried);
    assertThat(choice.reasonWithoutOne())
        .startsWith(hasUnwatchedPods ? "another pod" : "no witness");
  }

  @Test
  void emptyFileEndsTheOffer() {
    StoredNotes notes = new StoredNotes(List.of(StoredWitness.NONE), /* hasEmptyFile= */ true);
    assertThat(WitnessChoice.of(notes, OFFER, false).witnesses()).isEmpty();
  }

  @Test
  void lateDeleteBesideAnyFileEndsAllWitnessesAndOutlastsTheDecision() {
    StoredNotes notes = Responses.notes("demo-0-1 90 3 own=2", "demo-0-1 0 late-deletes");
    assertThat(WitnessChoice.of(notes, OFFER, false))
        .isEqualTo(new WitnessChoice(List.of(), ErasureRule.LATE_DELETE));
    assertThat(WitnessChoice.afterDecision(POD, notes, OFFER)).isEmpty();
    assertThat(WitnessChoice.afterLateDeletes(POD, OFFER))
        .isEqualTo(new NoteChange.OnlyFirst(new StoredWitness("demo-0-1 A0")));
  }

  @Test
  void witnessServesOnlyOneStart() {
    StoredNotes notes = Responses.notes("demo-0-1 90 3 own=2");
    assertThat(WitnessChoice.afterDecision(POD, notes, OFFER))
        .contains(new NoteChange.First(new StoredWitness("demo-0-1 A0")));
    assertThat(WitnessChoice.afterDecision(POD, notes, Optional.empty()))
        .contains(new NoteChange.First(StoredWitness.NONE));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "demo-0-10 A0 3 test=2", "demo-0-1 x"})
  void offerMustNameThePodAndACluster(String entry) {
    assertThat(WitnessChoice.offerTo(POD, entry)).isEmpty();
    assertThat(WitnessChoice.offerTo(POD, "demo-0-1 A0\n"))
        .contains(new StoredWitness("demo-0-1 A0"));
  }

  @Test
  void offerServesOnlyThePodsFirstServer() {
    assertThat(WitnessChoice.unlessUsedUp(OFFER, /* hasStartedBefore= */ false)).isEqualTo(OFFER);
    assertThat(WitnessChoice.unlessUsedUp(OFFER, /* hasStartedBefore= */ true)).isEmpty();
  }

  @Test
  void doubtAboutAnUnwatchedServerCanOutlastItsMark() {
    assertThat(WitnessChoice.inPlaceOfUnwatchedMark(POD))
        .isEqualTo(new NoteChange.Each(new StoredWitness("demo-0-1 0 late-deletes")));
  }

  @Test
  void operatorMustListTheNamespace() {
    assertThat(WitnessChoice.isAllowed("test", "a\ntest\n")).isTrue();
    assertThat(WitnessChoice.isAllowed("test", "tests\n")).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          2, demo-0-1 A0 3 other=3 test=2
          8, demo-0-1 A0 3 test=8
           , demo-0-1 A0 3 test=9
           , demo-0-1 A0 3 test=1
           , demo-0-1 A0 3 other=2
           , demo-0-1 A0 4 test=2
           , demo-0-2 A0 3 test=2
          """)
  void claimNeedsAnIntactWitnessOfThisPodAndNamespace(@Nullable Integer factor, String firstLine) {
    assertThat(
            Claim.of(POD, "test", new StoredWitness(firstLine + MEMBERS))
                .known()
                .map(Claim::factor))
        .isEqualTo(Optional.ofNullable(factor));
  }

  @Test
  void oneOtherMemberProvesNothing() {
    assertThat(
            Claim.of(POD, "test", new StoredWitness("demo-0-1 A0 2 test=2\na 7 100 1000"))
                .unknownReason())
        .contains("the witness is damaged");
  }
}
