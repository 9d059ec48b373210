package io.acko.domain.pod.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.pod.ConfLines;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterSettingsTest {
  private static ClusterSettings settings(@Nullable Integer minimum, Map<String, String> factors) {
    return new ClusterSettings(
        new TreeMap<>(factors), Optional.ofNullable(minimum), /* isRaised= */ false);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                         | members | required | normal | unfilled | own | raised
          member                         | a b c   | 2        | 2      | false    | 2   |
          member with every record       | a b     | 1        | 2      | false    | 1   |
          one required, minimum of three | a b c   | 1        | 3      | false    | 3   |
          new pod                        | b c     | 2        | 2      | true     | 3   |
          new pod, minimum high enough   | b c     | 1        | 2      | false    | 2   |
          unfilled member                | a b c   | 2        | 2      | true     | 3   | 3
          unfilled, all are required     | a b     | 2        | 2      | true     | 2   |
          unfilled, none is required     | a b     |          | 2      | true     | 2   |
          """)
  void minimumFollowsWhatThePodHolds(
      String name,
      String members,
      @Nullable String required,
      String normal,
      boolean unfilled,
      int own,
      @Nullable Integer raised) {
    ClusterSettings settings =
        ClusterSettings.of(
            ConfLines.of("min-cluster-size 7"),
            Entries.of(members, required, normal),
            new ClusterSettings.Pod("a", unfilled, "8"));

    assertThat(settings.minimum()).contains(own);
    assertThat(settings.raisedMinimum()).isEqualTo(Optional.ofNullable(raised));
  }

  @ParameterizedTest
  @CsvSource({
    "min-cluster-size 12, 3, 12",
    "min-cluster-size, 2, 2",
    "min-cluster-size x, 2, 2",
    "other 5, 1, ",
    "'', '', "
  })
  void withoutAnEntryTheFileComesBeforeTheLastMinimum(
      String conf, String last, @Nullable Integer minimum) {
    assertThat(
            ClusterSettings.of(
                ConfLines.of(conf),
                Entries.of("a b", "1", null),
                new ClusterSettings.Pod("a", /* isUnfilled= */ true, last)))
        .isEqualTo(settings(minimum, Map.of()));
  }

  @Test
  void namespaceWithoutAFactorHasTheServersDefault() {
    ConfLines conf =
        ConfLines.of(
            "replication-factor 9\nnamespace x {\nreplication-factor 3\n}\nnamespace y {\n}");
    ClusterSettings.Pod pod = new ClusterSettings.Pod("a", /* isUnfilled= */ false, "");

    assertThat(ClusterSettings.of(conf, Entries.of(null, null, null), pod).factors())
        .isEqualTo(Map.of("x", "3", "y", "2"));
  }

  @ParameterizedTest
  @CsvSource({
    "3, 2, x, 2, true",
    "2, , x, 2, true",
    "1, , x, 2, false",
    ", 1, x, 2, false",
    "3, 4, x, 2, false",
    "3, 3, x, 3, true",
    "3, 3, y, 3, false"
  })
  void lowerMinimumOrAnotherFactorOutdatesTheSettings(
      @Nullable Integer used,
      @Nullable Integer now,
      String namespace,
      String factor,
      boolean outdated) {
    assertThat(
            settings(used, Map.of("x", "2"))
                .areOutdatedBy(settings(now, Map.of(namespace, factor))))
        .isEqualTo(outdated);
  }

  @Test
  void silentServerStartsAgainAfterThreeOutdatedRoundsInARow() {
    ClusterSettings used = settings(3, Map.of());
    Optional<ClusterSettings> lower = Optional.of(settings(2, Map.of()));
    SilentRounds twice = SilentRounds.begin(used).afterSilence(lower).afterSilence(lower);

    assertThat(twice.requireNewStart()).isFalse();
    assertThat(twice.afterSilence(lower).requireNewStart()).isTrue();
    assertThat(twice.afterSilence(Optional.of(used))).isEqualTo(SilentRounds.begin(used));
    assertThat(twice.afterSilence(Optional.empty())).isEqualTo(SilentRounds.begin(used));
  }
}
