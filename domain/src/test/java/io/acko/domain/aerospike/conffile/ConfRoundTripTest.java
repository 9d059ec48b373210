package io.acko.domain.aerospike.conffile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.acko.domain.PropertySeed;
import io.acko.domain.failure.Reading;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every syntax tree survives writing and parsing. */
class ConfRoundTripTest {
  private static final long SEED = PropertySeed.VALUE;
  private static final String WORD = "abcxyz0129-_./:,;=~%$\"'<>()[]é";

  @Test
  void randomTreesRoundTrip() {
    System.out.println("conf.seed=" + SEED);
    Random random = new Random(SEED);
    for (int i = 0; i < 2000; i++) {
      ConfFile conf = new ConfFile(items(random, 0));
      assertThat(ConfParser.parse(conf.text()))
          .as("-Dproperty.seed=%d, tree %d", SEED, i)
          .isEqualTo(new Reading.Known<>(conf));
    }
  }

  @Test
  void ignoresWhiteSpaceCommentsAndLineEndings() {
    Random random = new Random(SEED);
    for (int i = 0; i < 200; i++) {
      ConfFile conf = new ConfFile(items(random, 0));
      String noisy =
          conf.text().replace("\t", "  \t").replace("\n", "   # a { comment }\r\n\r\n# x\n");
      assertThat(ConfParser.parse(noisy))
          .as("-Dproperty.seed=%d, tree %d", SEED, i)
          .isEqualTo(new Reading.Known<>(conf));
    }
  }

  private static List<ConfItem> items(Random random, int depth) {
    List<ConfItem> items = new ArrayList<>();
    for (int i = random.nextInt(5); i > 0; i--) {
      items.add(
          depth < 4 && random.nextInt(3) == 0
              ? new ConfBlock(word(random), words(random, 2), items(random, depth + 1))
              : new ConfSetting(word(random), words(random, ConfTokens.MAX_VALUES)));
    }
    return items;
  }

  private static List<String> words(Random random, int most) {
    List<String> words = new ArrayList<>();
    for (int i = random.nextInt(most + 1); i > 0; i--) {
      words.add(word(random));
    }
    return words;
  }

  private static String word(Random random) {
    StringBuilder word = new StringBuilder();
    for (int i = 1 + random.nextInt(8); i > 0; i--) {
      word.append(WORD.charAt(random.nextInt(WORD.length())));
    }
    return word.toString();
  }

  // These would inject a line, a block or a comment.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "a b",
        "a\nb",
        "a\rb",
        "a\tb",
        "a#b",
        "{",
        "a}",
        "a\u0000",
        "a\u007f",
        "a\u0085b",
        "a\u2028b",
        "a\u00a0b",
        "a\ud800"
      })
  @Tag("B168")
  void rejectsInvalidTokens(String word) {
    assertThatThrownBy(() -> new ConfSetting("name", word))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> new ConfSetting(word, List.of()))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> new ConfBlock("name", List.of(word), List.of()))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  @Tag("B168")
  void aLineHasAtMostThreeValues() {
    assertThatThrownBy(() -> new ConfSetting("name", List.of("a", "b", "c", "d")))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(ConfParser.parse("name a b c d e\n"))
        .isEqualTo(
            new Reading.Known<>(
                new ConfFile(List.of(new ConfSetting("name", List.of("a", "b", "c"))))));
  }

  @Test
  void reportsLineNumberOfFirstError() {
    assertThat(ConfParser.parse("# one\n\nservice {\n\tx 1\n"))
        .isEqualTo(new Reading.Unknown<>("line 5: parsing - final context missing '}'?"));
    assertThat(ConfParser.parse("service {\n}\n}\n"))
        .isEqualTo(new Reading.Unknown<>("line 3: unknown config parameter name '}'"));
    assertThat(ConfParser.parse("service\n{\n}\n"))
        .isEqualTo(new Reading.Unknown<>("line 2: unknown config parameter name '{'"));
  }
}
