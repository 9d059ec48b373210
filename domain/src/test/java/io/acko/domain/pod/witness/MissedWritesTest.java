package io.acko.domain.pod.witness;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.pod.Responses;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MissedWritesTest {
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          false, data_avail_pct=2;f[0].free_wblocks=9;f[0].write_q=64;f[1].write_q=63
          false, f[0].free_wblocks=x;q=1
          true,  data_avail_pct=1
          true,  f[0].free_wblocks=20;f[1].free_wblocks=8
          true,  f[0].write_q=64;f[0].shadow_write_q=64
          """)
  void serverNearARejectionNeedsTheMark(boolean expected, String fields) {
    assertThat(MissedWrites.needsMark("test", Optional.of(Responses.fields(fields)), ""))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "true, {test} out of space",
    "false, {tests} out of space",
    "true, arenax alloc failed"
  })
  void loggedRejectionCountsUnlessItNamesAnotherNamespace(boolean expected, String line) {
    assertThat(MissedWrites.needsMark("test", Optional.empty(), "{b} c\n" + line + "\n"))
        .isEqualTo(expected);
  }

  @Test
  void serverWithTheMarkOrWithoutRoomForItIsInDoubt() {
    assertThat(MissedWrites.cannotBeRuledOut("ns=a:set=acko-missed-writes:objects=0;")).isTrue();
    assertThat(MissedWrites.cannotBeRuledOut("ns=a:set=acko-missed-writes2:objects=0;")).isFalse();
    assertThat(MissedWrites.cannotBeRuledOut("set=a;".repeat(4094))).isFalse();
    assertThat(MissedWrites.cannotBeRuledOut("set=a;".repeat(4095))).isTrue();
    assertThat(MissedWrites.markCommand("a"))
        .isEqualTo(
            "set-config:context=namespace;namespace=a;set=acko-missed-writes;disable-eviction=false");
  }
}
