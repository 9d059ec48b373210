package io.acko.domain.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ShellScriptTest {
  private static final ShellScript INFO = ShellScript.load(ServerProbes.class, "info.sh");

  @Test
  void insertsValuesLiterally() {
    String text =
        INFO.render(
            Map.of("READ_ARGUMENTS", "a=$1\\n", "HOST", "__READ_TIMEOUT__", "READ_TIMEOUT", 4));

    assertThat(text).contains("\na=$1\\n\n", "/dev/tcp/__READ_TIMEOUT__/", "read -r -t 4 line");
  }

  @Test
  void rejectsAMissingValue() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> INFO.render(Map.of("HOST", "a")))
        .withMessage(
            "info.sh has the placeholders [HOST, READ_ARGUMENTS, READ_TIMEOUT], but got values for [HOST]");
  }

  @Test
  void rejectsAnUnusedValue() {
    Map<String, String> values =
        Map.of("READ_ARGUMENTS", "", "HOST", "", "READ_TIMEOUT", "", "PORT", "");

    assertThatIllegalArgumentException().isThrownBy(() -> INFO.render(values));
  }
}
