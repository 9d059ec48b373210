package io.acko.domain.aerospike.info;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.HostileText;
import org.junit.jupiter.api.Test;

class InfoTextTest {
  @Test
  void valueArrivesUnchangedOrNothingIsSent() {
    for (String text : HostileText.ALL) {
      SetConfigCommand change =
          SetConfigCommand.of(new GetConfigContext.Namespace(text), "a", text);
      String body = InfoRequest.of(InfoCommands.change(change)).body();
      if (text.matches("(?s).*[;\n\r\t].*")) {
        assertThat(body).isEmpty();
      } else {
        assertThat(body.split("[;\n]", -1))
            .containsExactly("set-config:context=namespace", "namespace=" + text, "a=" + text, "");
      }
    }
  }

  @Test
  void commandMustFitTheLengthThatAScriptCanSend() {
    assertThat(InfoText.of("%s", "ü".repeat(32_767)).isValid()).isTrue();
    assertThat(InfoText.of("a%s", "ü".repeat(32_767)).isValid()).isFalse();
  }
}
