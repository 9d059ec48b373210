package io.acko.adapters.crd.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class YamlErrorExplainerTest {
  private static final Path SAMPLE = Path.of("../../bootstrap/samples/memory-3.yaml");
  private static final String SIGNS = "\t\n\r\0 :-\"'[]{}#&*!|>%@`\\,?x";
  private static final String FORBIDDEN =
      "f:2:5: there is the character U+0007, which no YAML may have; remove it";
  private static final int TEXTS = 5_000;

  /** In a text {@code /} ends a line and {@code ~} is a tab. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      textBlock =
          """
          spec:/~size: 3                    | 2:1: there is a tab, and YAML is indented with spaces; write spaces
          spec:/  size:~3                   | 2:8: there is a tab
          spec:/  image: x/  size 3         | 3:3: a key has no ': ' after it
          spec:/  image: x/  size:3/  a: b  | 3:3: a key has no ': ' after it
          spec:/  image: "x/  size: 3       | 2:10: the quote that begins here has no end; write " after the text
          spec:/  image: 'x/---/a: b        | 2:10: the quote that begins here has no end; write ' after the text
          spec:/  list: [1, 2/  size: 3     | 2:9: what begins with [ here has no end, or lacks a comma; write ]
          spec: {size: 3/kind: x            | 1:7: what begins with { here has no end, or lacks a comma; write }
          spec:/  size: 3/    image: x      | 3:10: invalid YAML: mapping values are not allowed here; check the indentation
          spec:/  size 3/  image: x         | 3:8: invalid YAML: mapping values are not allowed here; check the indentation, look for a missing ': '
          spec:/  size: 3/ image: x         | 3:2: invalid YAML: expected <block end>
          spec:/  size: 3/  a: 1/  size: 4  | 4:3: invalid YAML: found duplicate key size
          image: *x                         | 1:8: invalid YAML: found undefined alias x
          racks: - id: 1                    | 1:8: invalid YAML: sequence entries are not allowed here
          """)
  void isToldWhereItWasMadeWithWhatToWrite(String text, String told) {
    assertThatThrownBy(() -> YamlCodec.read("f", text.replace('/', '\n').replace('~', '\t')))
        .isInstanceOf(UnreadableTextException.class)
        .hasMessageStartingWith("f:" + told);
  }

  @Test
  void aCharacterThatCannotBeSeenIsToldWithItsPlace() {
    assertThat(told("a: \uD83D\uDE00\nb: x\7")).contains(FORBIDDEN);
  }

  @Test
  void everySyntaxErrorIsOneLineWithAPosition() throws IOException {
    String sample = Files.readString(SAMPLE);
    long seed = Long.getLong("yaml.seed", System.nanoTime());
    Random random = new Random(seed);
    int broken = 0;
    for (int i = 0; i < TEXTS; i++) {
      String text = spoilt(sample, random);
      Optional<String> told = told(text);
      assertThat(told.orElse("f:1:1: fine; nothing"))
          .as("-Dyaml.seed=%d, text %d:%n%s", seed, i, text)
          .matches("f:\\d+(:\\d+)?: .+; .+");
      broken += told.isPresent() ? 1 : 0;
    }
    assertThat(broken).isGreaterThan(TEXTS / 10);
  }

  private static Optional<String> told(String text) {
    try {
      YamlCodec.read("f", text);
      return Optional.empty();
    } catch (UnreadableTextException broken) {
      return Optional.of(String.valueOf(broken.getMessage()));
    }
  }

  /** Some signs are put in, or left out. */
  private static String spoilt(String text, Random random) {
    StringBuilder spoilt = new StringBuilder(text);
    for (int i = random.nextInt(3); i >= 0; i--) {
      int place = random.nextInt(spoilt.length());
      if (random.nextBoolean()) {
        spoilt.deleteCharAt(place);
      } else {
        spoilt.insert(place, SIGNS.charAt(random.nextInt(SIGNS.length())));
      }
    }
    return spoilt.toString();
  }
}
