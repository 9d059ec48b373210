package io.acko.adapters.ui.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.yaml.InvalidYamlException;
import io.acko.adapters.crd.yaml.PrettyJson;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Properties of the terminal output and the HTML text for generated hostile strings. */
class SafeTextTest {
  private static final String CONTROL = "[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}&&[^\\n\\t]]";
  private static final List<String> PIECES =
      List.of(
          "\033[2J",
          "\033[31m",
          "\033]52;c;aGk=\007",
          "\n",
          "\r\n",
          "\t",
          "\u0085",
          "\u2028",
          "\u2029",
          "\u202e",
          "\u2066",
          "\u200f",
          "\u061c",
          "\\",
          "\"",
          "'",
          ": ",
          " #",
          "한😀");

  private static List<String> hostile() {
    Random random = new Random(1);
    return Stream.generate(() -> "a" + piece(random) + piece(random) + piece(random) + "z")
        .limit(1000)
        .toList();
  }

  private static String piece(Random random) {
    return random.nextBoolean()
        ? PIECES.get(random.nextInt(PIECES.size()))
        : Character.toString(random.nextInt(0xA0));
  }

  private static String printed(Consumer<TerminalWriter> printing) {
    StringWriter text = new StringWriter();
    printing.accept(TerminalWriter.of(new PrintWriter(text)));
    return text.toString();
  }

  @Test
  void noWayOfPrintingPassesAControlCharacter() {
    for (String text : hostile()) {
      String output =
          printed(
              out -> {
                out.append(text).printf("%s", text).print(text.toCharArray());
                text.chars().forEach(out::write);
              });
      assertThat(output).startsWith("a").doesNotContainPattern(CONTROL);
      assertThat(HtmlText.replaceInvalidCharacters(text)).doesNotContainPattern(CONTROL);
    }
  }

  @Test
  void textCannotForgeALine() {
    for (String text : hostile()) {
      String output =
          printed(
              out -> {
                out.println(text);
                out.println(text.toCharArray());
                out.println(List.of(text));
                new TextWriter(out, 200).table("", List.of(List.of(text, text)));
              });
      assertThat(output).hasLineCount(4).doesNotContainPattern(CONTROL);
    }
  }

  @Test
  void jsonAndYamlKeepTheirValues() throws InvalidYamlException {
    for (String text : hostile()) {
      JsonObject object = JsonObject.of(text, JsonValue.of(text));
      for (String document : List.of(PrettyJson.write(object), YamlCodec.write(object))) {
        String output = printed(out -> out.print(document));
        assertThat(YamlCodec.read(output, output).getFirst().object()).isEqualTo(object);
      }
    }
  }

  @Test
  void onlyOurOwnColorsReachTheTerminal() {
    String output =
        printed(
            out -> {
              TerminalWriter.of(out).control("\033[31m");
              out.print("✓ 한😀\033[31m");
            });
    assertThat(output).isEqualTo("\033[31m✓ 한😀\\u001b[31m");
  }
}
