package io.acko.domain.backup.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.HostileText;
import io.acko.domain.backup.job.AsbDefinition.Index;
import io.acko.domain.backup.job.AsbDefinition.Udf;
import java.util.List;
import org.junit.jupiter.api.Test;

class AsbFormatTest {
  private static final String FILE =
      """
      Version 3.1
      # namespace test
      # first-file
      * i test  by\\ n L 1 n N kiEB
      * u L a.lua 14 ÿ
      * u L b 1 c

      * e test items sum N 1  N kwE=
      + n test
      """;
  private static final List<AsbDefinition> DEFINITIONS =
      List.of(
          new Index("i", "test", "", "by n", "L", "n", "N", "kiEB"),
          new Udf("a.lua", "ÿ\n* u L b 1 c\n"),
          new Index("e", "test", "items", "sum", "N", "", "N", "kwE="));

  @Test
  void readsOnlyWholeDefinitionsWhereverTheHeadEnds() {
    assertThat(AsbFormat.parse(FILE)).isEqualTo(DEFINITIONS);
    for (int length = 0; length < FILE.length(); length++) {
      List<AsbDefinition> found = AsbFormat.parse(FILE.substring(0, length));
      assertThat(found).isEqualTo(DEFINITIONS.subList(0, found.size()));
    }
  }

  @Test
  void hostileTextIsRefusedOrStaysOneValue() {
    for (String text : HostileText.ALL) {
      for (AsbDefinition definition :
          List.of(
              new Udf(text, text),
              new Index("i", text, "s", "a", "N", "b", "N", ""),
              new Index("i", "test", text, "a", "N", "b", "N", ""),
              new Index("i", "test", "s", text, "N", "b", "N", ""),
              new Index("i", "test", "s", "a", "N", text, "N", ""),
              new Index("e", "test", "s", "a", "N", "", "N", text))) {
        if (definition.problem("test").isEmpty()) {
          assertThat(text).doesNotContain("\n", "\r", "\t", ";");
          assertThat(AsbFormat.parse(AsbFormat.print(List.of(definition))))
              .containsExactly(definition);
        }
      }
    }
  }

  @Test
  void bytesOfALetterAreNotTakenForControlCharacters() {
    String capitalAWithUmlaut = "Ã\u0084";

    assertThat(new Udf(capitalAWithUmlaut + ".lua", "").problem("test")).isEmpty();
  }
}
