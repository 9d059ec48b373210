package io.acko.domain.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.HostileText;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

class RelativePathTest {
  @Test
  void validPathStaysBelowItsDirectoryAndOnOneLine() throws Exception {
    List<String> valid = HostileText.ALL.stream().filter(RelativePath::isValid).toList();
    assertThat(valid).contains("a", "ü", "*");
    for (String text : valid) {
      String path = "/store/" + text;
      assertThat(new URI(null, null, path, null).normalize().getPath())
          .isEqualTo(new URI(null, null, path, null).getPath())
          .doesNotEndWith("/")
          .doesNotContain("\n");
    }
  }
}
