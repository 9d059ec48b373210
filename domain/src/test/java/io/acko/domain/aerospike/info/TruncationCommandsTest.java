package io.acko.domain.aerospike.info;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.status.Truncation;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TruncationCommandsTest {
  @Test
  void readsTheStoredTruncations() {
    assertThat(stored("<empty>")).hasValue(List.of());
    assertThat(stored("test=5;test|a=b|c=536000000000"))
        .hasValue(
            List.of(
                new Truncation("test", "", 5), new Truncation("test", "a=b|c", 536_000_000_000L)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "test", "test|=5", "test|a=0", "test=5;", "test=12345678901234"})
  void oneMalformedEntryMakesAllUnknown(String response) {
    assertThat(stored(response)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "a,truncate-undo:namespace=test;set=a,truncate:namespace=test;set=a;lut=1262304000007000000",
    "'',truncate-namespace-undo:namespace=test,truncate-namespace:namespace=test;lut=1262304000007000000"
  })
  void commandHasTheOriginalTime(String set, String undo, String truncate) {
    Truncation truncation = new Truncation("test", set, 7);

    assertThat(new AdminCommand.UndoTruncation(truncation).command().text()).isEqualTo(undo);
    assertThat(new AdminCommand.Truncate(truncation).command().text()).isEqualTo(truncate);
  }

  private static Optional<List<Truncation>> stored(String response) {
    return TruncationCommands.STORED.read(response).reading().known();
  }
}
