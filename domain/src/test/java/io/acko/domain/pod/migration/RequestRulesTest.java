package io.acko.domain.pod.migration;

import static io.acko.domain.pod.migration.MigrationExamples.cluster;
import static io.acko.domain.pod.migration.MigrationExamples.describe;
import static io.acko.domain.pod.migration.MigrationExamples.state;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestRulesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # state              | limit | size | migrates | actions
          idle 7 7 5 0 0       | 173 | 3 | false | undo; threads 0; expecting 7 0 90 3 0; log; limit 173>0
          idle 7 7 5 0 0       | 178 | 7 | true  | undo; threads 0; expecting 7 0 90 8 0; log; limit 178>0
          idle 7 7 5 0 0       | 171 | 0 | false | undo; threads 0; expecting 7 0 90 1 0; log; limit 171>0
          fast 7 168 5 0 A     | 173 | 2 | true  | undo; threads 0; expecting 7 0 90 3 A; log; limit 173>0
          restoring 7 0 5 4 0  | 173 | 3 | false | undo; threads 0; expecting 7 0 90 3 0; log; limit 173>0
          expecting 7 0 5 4 0  | 173 | 2 | true  | threads 0; expecting 7 0 90 3 0; log; limit 173>0
          away 7 0 5 4 0       | 173 | 3 | false | threads 0; expecting 7 0 90 3 0; log; limit 173>0
          away 7 0 5 3 0       | 173 | 2 | false | limit 173>0
          idle 7 7 5 0 0       | 173 | 3 | true  | limit 173>7
          idle 7 7 5 0 0       | 173 | 4 | false | limit 173>7
          fast 7 168 5 0 A     | 173 | 3 | true  | limit 173>168
          """)
  void answersARequestForAHold(
      String state, int limit, int size, boolean migrates, String actions) {
    assertThat(
            describe(
                RequestRules.answer(
                    state(state), new ServiceSettings(limit, 1), cluster(size, "B", 90, migrates))))
        .isEqualTo(actions);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # state              | limit | threads | actions
          idle 4 4 5 2 0       | 163 | 1 | fast 4 163 90 2 B
          idle 4 4 5 2 B       | 163 | 1 | limit 163>4
          idle 4 4 5 2 0       | 163 | 2 | limit 163>4
          idle 7 7 5 2 0       | 163 | 1 | limit 163>7
          away 4 0 5 3 0       | 163 | 1 | limit 163>0
          fast 4 163 5 0 A     | 168 | 1 | limit 168>163
          fast 7 168 5 0 A     | 168 | 8 | nothing
          idle 0 0 5 0 0       | 163 | 1 | limit 163>0
          idle 7 7 5 0 0       | 163 | 0 | limit 163>7
          expecting 7 0 5 3 0  | 163 | 1 | limit 163>0
          away 7 0 5 3 0       | 163 | 1 | limit 163>0
          restoring 7 0 5 3 0  | 163 | 1 | limit 163>0
          fast 7 168 5 0 A     | 161 | 8 | restoring 7 168 90 0 A: that was requested; limit 161>168
          idle 7 7 5 0 0       | 161 | 1 | limit 161>7
          away 7 0 5 3 0       | 161 | 0 | limit 161>0
          fast 7 168 5 0 A     | 169 | 8 | limit 169>168
          idle 7 7 5 0 0       | 170 | 1 | limit 170>7
          # An administrator's values
          idle 7 7 5 0 0       | 0   | 1 | idle 0 0 5 0 0
          idle 7 7 5 0 0       | 160 | 1 | idle 160 160 5 0 0
          away 7 0 5 3 0       | 179 | 0 | away 179 179 5 3 0
          away 165 0 5 3 0     | 165 | 0 | away 165 165 5 3 0
          idle 7 7 5 0 0       | 4294967469 | 1 | idle 4294967469 4294967469 5 0 0
          fast 7 168 5 0 A     | 9   | 8 | restoring 9 9 90 0 A: migrate-max-num-incoming was set
          """)
  void answersOtherLimits(String state, long limit, int threads, String actions) {
    assertThat(
            describe(
                RequestRules.answer(
                    state(state), new ServiceSettings(limit, threads), cluster(3, "B", 90, true))))
        .isEqualTo(actions);
  }

  @ParameterizedTest
  @CsvSource({"173, 0, 173, true", "173, 0, 174, false", "7, 7, 7, false"})
  void replacesOnlyTheLimitThatItHasAnswered(int from, int to, int present, boolean applies) {
    assertThat(
            new MigrationAction.ReplaceLimit(from, to).appliesTo(new ServiceSettings(present, 1)))
        .isEqualTo(applies);
  }

  @ParameterizedTest
  @CsvSource({"idle 7 7 5 0 0, 7, true", "idle 7 7 5 0 0, 8, false", "away 7 7 5 3 0, 7, false"})
  void isIdleWithoutARequestOrANewLimit(String state, int limit, boolean isIdle) {
    assertThat(state(state).isIdleWith(new ServiceSettings(limit, 1))).isEqualTo(isIdle);
  }
}
