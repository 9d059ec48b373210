package io.acko.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SampleScenarioTest {
  @Test
  void drainSampleLosesNoRecords(@TempDir Path folder) {
    String html = "--html=" + folder.resolve("timeline.html");

    assertThat(Wiring.run("simulate", "samples/scenario-drain.yaml", html))
        .contains("missing records: 0");
  }
}
