package io.acko.domain.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A list is written as {@code 1:AB 2:ABC}, which means "1 of A and B" and "2 of A, B and C". */
class PlacementsTest {
  @Test
  void threeStoresNeverServeOrLoseTheNewestVersionUnnoticed() {
    RecordModel model = new RecordModel(3, Placements::remember);

    assertThat(model.violations()).isEmpty();
    assertThat(model.visitedStates()).isGreaterThan(1_000);
  }

  @Test
  @Tag("full")
  void fourStoresNeverServeOrLoseTheNewestVersionUnnoticed() {
    RecordModel model = new RecordModel(4, Placements::remember);

    assertThat(model.violations()).isEmpty();
    assertThat(model.visitedStates()).isGreaterThan(100_000);
  }

  @Test
  void searchFindsTheOutdatedCopyIfAClusterOfOneIsNotRemembered() {
    RecordModel.Remember careless =
        (before, members, factor) ->
            members.size() == 1 ? before : before.remember(members, factor);

    assertThat(new RecordModel(2, careless).violations())
        .anyMatch(violation -> violation.contains("may serve with only an outdated copy"));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a pod is away,2:ABC,AB,2,2:ABC",
    "a pod joins,2:ABC,ABCD,2,2:ABCD",
    "fewer members than replicas,3:ABCD,AB,3,3:ABCD 2:AB",
    "the factor is lowered,3:ABC,ABC,2,2:ABC",
    "the factor is raised,1:ABC,ABC,2,1:ABC",
    "no member has the namespace,2:AB,'',2,2:AB"
  })
  void remembersAClusterUnlessAnEarlierPlacementIncludesIt(
      String situation, String before, String members, int factor, String after) {
    assertThat(list(before).remember(stores(members), factor)).as(situation).isEqualTo(list(after));
  }

  @ParameterizedTest
  @CsvSource({
    "2:ABC,D,2,2:ABCD",
    "1:A,BC,2,1:A 2:ABC",
    "3:ABCDE 2:ABC,F,2,3:ABCDEF 2:ABCF",
    "2:AB,'',3,2:AB"
  })
  void newcomersMayHaveJoinedEachPlacement(
      String before, String newcomers, int factor, String after) {
    assertThat(list(before).joinedBy(stores(newcomers), factor)).isEqualTo(list(after));
  }

  @ParameterizedTest
  @CsvSource({
    "2:ABC,C,1:AB",
    "3:ABCDE,E,2:ABCD",
    "1:AB 2:ABC,C,1:AB",
    "1:A 3:ABCD,A,1:BCD",
    "2:ABC,ABC,''",
    "2:ABC,D,2:ABC"
  })
  void goneStoreTakesACopyAwayAndALossMakesEveryStoreNecessary(
      String before, String gone, String after) {
    assertThat(list(before).without(stores(gone))).isEqualTo(list(after));
  }

  @ParameterizedTest
  @CsvSource({"2:ABCD,ABC,2:ABC", "1:AB 2:ABC,ABC,2:ABC", "2:AB,A,1:A", "2:ABCD,AB,", "1:AB,AC,"})
  void onlyACompleteClusterReplacesTheList(String before, String members, String after) {
    assertThat(list(before).afterMigrations(stores(members), 2))
        .isEqualTo(Optional.ofNullable(after).map(PlacementsTest::list));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "stable,2:ABCDE,ABCDE,ABCDE,4",
    "three replicas,3:ABCDE,ABCDE,ABCDE,3",
    "too few pods run,2:ABCD,AB,ABCD,3",
    "a pod that is being filled is not needed,1:AB 2:ABC,ABC,AB,2",
    "three replicas keep a spare while a pod is filled,2:ABCD 3:ABCDE,ABCDE,ABCD,3",
    "a single node has given partitions away,1:A 2:ABC,ABC,ABC,3",
    "one of its new pods is away,1:A 2:ABC,AC,AC,2",
    "either new pod can end the outage,1:A 2:ABC,A,ABC,3",
    "two pods left before the factor was lowered,3:ABCDE 2:ABC,ABC,ABC,3",
    "no records,'',AB,'',0"
  })
  void quorumIsTheSmallestCountThatOnlyCompleteGroupsReach(
      String situation, String placements, String available, String listed, int count) {
    assertThat(list(placements).quorum(stores(available)))
        .as(situation)
        .isEqualTo(new Quorum(stores(listed), count));
  }

  @Test
  void groupMustBeCompleteForBothNamespaces() {
    Placements both = list("3:ABCD").and(list("2:CD"));

    assertThat(both.isComplete(stores("AC"))).isTrue();
    assertThat(both.isComplete(stores("AB"))).isFalse();
    assertThat(both.isComplete(stores("C"))).isFalse();
  }

  private static Placements list(String text) {
    return new Placements(
        Stream.of(text.split(" "))
            .filter(one -> !one.isEmpty())
            .map(one -> new Placement(stores(one.substring(2)), one.charAt(0) - '0'))
            .toList());
  }

  private static List<String> stores(String letters) {
    return letters.chars().mapToObj(Character::toString).toList();
  }
}
