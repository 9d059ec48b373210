package io.acko.adapters.crd.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.acko.domain.PropertySeed;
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
  private static final String CHARACTERS = "\t\n\r\0 :-\"'[]{}#&*!|>%@`\\,?x";
  private static final String FORBIDDEN =
      "f:2:5: character U+0007 is not allowed in YAML; remove it";
  private static final int TEXTS = 2_000;

  /** In the input, {@code /} stands for a newline and {@code ~} for a tab. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      textBlock =
          """
          spec:/~size: 3                    | 2:1: found a tab; indent YAML with spaces
          spec:/  image: x/  size 3         | 3:3: missing ': ' after a key
          spec:/  image: x/  size:3/  a: b  | 3:3: missing ': ' after a key
          spec:/  image: "x/  size: 3       | 2:10: unclosed quote; add " after the string
          spec:/  image: 'x/---/a: b        | 2:10: unclosed quote; add ' after the string
          spec:/  list: [1, 2/  size: 3     | 2:9: unclosed [ or missing comma; add ]
          spec: {size: 3/kind: x            | 1:7: unclosed { or missing comma; add }
          spec:/  size: 3/    image: x      | 3:10: invalid YAML: mapping values are not allowed here; check the indentation
          spec:/  size 3/  image: x         | 3:8: invalid YAML: mapping values are not allowed here; check the indentation, look for a missing ': '
          spec:/  size: 3/ image: x         | 3:2: invalid YAML: expected <block end>
          spec:/  size: 3/  a: 1/  size: 4  | 4:3: invalid YAML: found duplicate key size
          image: *x                         | 1:8: invalid YAML: found undefined alias x
          racks: - id: 1                    | 1:8: invalid YAML: sequence entries are not allowed here
          """)
  void reportsPositionAndFix(String text, String error) {
    assertThatThrownBy(() -> YamlCodec.read("f", text.replace('/', '\n').replace('~', '\t')))
        .isInstanceOf(InvalidYamlException.class)
        .hasMessageStartingWith("f:" + error);
  }

  @Test
  void reportsPositionOfControlCharacter() {
    assertThat(error("a: \uD83D\uDE00\nb: x\7")).contains(FORBIDDEN);
  }

  @Test
  void everySyntaxErrorIsOneLineWithAPosition() throws IOException {
    String sample = Files.readString(SAMPLE);
    long seed = PropertySeed.VALUE;
    Random random = new Random(seed);
    int broken = 0;
    for (int i = 0; i < TEXTS; i++) {
      String text = mutated(sample, random);
      Optional<String> error = error(text);
      assertThat(error.orElse("f:1:1: fine; nothing"))
          .as("-Dproperty.seed=%d, text %d:%n%s", seed, i, text)
          .matches("f:\\d+(:\\d+)?: .+; .+");
      broken += error.isPresent() ? 1 : 0;
    }
    assertThat(broken).isGreaterThan(TEXTS / 10);
  }

  private static Optional<String> error(String text) {
    try {
      YamlCodec.read("f", text);
      return Optional.empty();
    } catch (InvalidYamlException broken) {
      return Optional.of(String.valueOf(broken.getMessage()));
    }
  }

  /** Inserts or deletes up to three characters. */
  private static String mutated(String text, Random random) {
    StringBuilder mutated = new StringBuilder(text);
    for (int i = random.nextInt(3); i >= 0; i--) {
      int place = random.nextInt(mutated.length());
      if (random.nextBoolean()) {
        mutated.deleteCharAt(place);
      } else {
        mutated.insert(place, CHARACTERS.charAt(random.nextInt(CHARACTERS.length())));
      }
    }
    return mutated.toString();
  }
}
