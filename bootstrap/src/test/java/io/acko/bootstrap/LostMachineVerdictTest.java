package io.acko.bootstrap;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.report.ScenarioVerdict;
import io.acko.adapters.simulation.report.ScenarioVerdict.Outcome;
import io.acko.adapters.simulation.scenario.demo.StandardScenario;
import io.acko.adapters.simulation.scenario.script.ScriptRunner;
import io.acko.adapters.ui.file.InputCluster;
import io.acko.adapters.ui.file.InputFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A lost machine does not pass if it takes the other servers above an eviction threshold. */
@Tag("full")
class LostMachineVerdictTest {

  @Test
  void longNsupPeriodDoesNotHideEvictions() throws IOException {
    assertThat(outcome(evicting(3600), 40)).isEqualTo(Outcome.LOSES_DATA);
  }

  @Test
  void largerNamespaceDoesNotHideEvictions() throws IOException {
    String large =
        "      - {name: large, replication-factor: 2, storage-engine: {type: memory, data-size: 64G}}\n";
    String manifest =
        evicting(30).replace("2Gi", "128Gi").replace("    logging:", large + "    logging:");

    assertThat(outcome(manifest, 40)).isEqualTo(Outcome.LOSES_DATA);
  }

  private static String evicting(int periodSeconds) throws IOException {
    return sample()
        .replace("1G}", "1G, evict-used-pct: 50}\n        nsup-period: " + periodSeconds);
  }

  private static String sample() throws IOException {
    return Files.readString(Path.of("samples/memory-3.yaml"));
  }

  private static Outcome outcome(String manifest, int fill) {
    var resources =
        InputFiles.read(List.of("-"), new ByteArrayInputStream(manifest.getBytes(UTF_8)));
    InputCluster cluster = InputCluster.all(resources, "default", "-").getFirst();
    var script =
        StandardScenario.LOST_MACHINE.script(cluster, fill, /* deletes= */ Map.of(), /* seed= */ 1);
    return ScenarioVerdict.of(ScriptRunner.run(script, "test")).outcome();
  }
}
