package io.acko.domain.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ShellScriptTest {
  private static final ShellScript SCRAPE = ShellScript.load(ServerProbes.class, "scrape.sh");

  @Test
  void insertsValuesLiterally() {
    String text = SCRAPE.render(Map.of("SCRAPED_FILE", "$1\\n__SCRAPED_FILE__"));

    assertThat(text).contains("\n: > $1\\n__SCRAPED_FILE__\n");
  }

  @Test
  void rejectsAMissingValue() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SCRAPE.render(Map.of("HOST", "a")))
        .withMessage("scrape.sh has the placeholders [SCRAPED_FILE], but got values for [HOST]");
  }

  @Test
  void rejectsAnUnusedValue() {
    Map<String, String> values = Map.of("SCRAPED_FILE", "", "PORT", "");

    assertThatIllegalArgumentException().isThrownBy(() -> SCRAPE.render(values));
  }
}
