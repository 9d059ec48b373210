package io.acko.domain.aerospike.conffile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.acko.domain.HostileText;
import java.util.List;
import org.junit.jupiter.api.Test;

class HostileTokenTest {
  @Test
  void valueStaysOneTokenOrIsRefused() {
    for (String text : HostileText.ALL) {
      if (!ConfTokens.isToken(text)) {
        assertThatIllegalArgumentException().isThrownBy(() -> new ConfSetting("name", text));
        assertThatIllegalArgumentException()
            .isThrownBy(() -> new ConfBlock("set", List.of(text), List.of()));
        continue;
      }
      String file = new ConfFile(List.of(new ConfSetting("name", text))).text();
      assertThat(file.split("[\\s#{}]", -1)).containsExactly("name", text, "");
    }
  }
}
