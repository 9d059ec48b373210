package io.acko.adapters.simulation.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.oracle.Sizing.Setting;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FittingChangeOracleTest {
  /** The records take 40% of each disk, and their blocks about 58%. */
  @Test
  void gapsOnDiskExcuseNoWaitBeforeAnEvictionThreshold() {
    WhiteBoxCluster cluster = new WhiteBoxCluster(5);
    cluster.spec().size(2).pvcs(true);
    cluster.start();
    cluster.fillFragmented(0.4);

    assertThat(acceptsAWait(cluster, /* evictPercent= */ 50)).isFalse();
    assertThat(acceptsAWait(cluster, /* evictPercent= */ 38)).isTrue();
  }

  private static boolean acceptsAWait(WhiteBoxCluster cluster, long evictPercent) {
    OracleViolations violations = new OracleViolations(cluster.env().engine());
    FittingChangeOracle oracle =
        new FittingChangeOracle(
            cluster.env().aerospike().mesh(),
            () -> true,
            new NoFalseAlarmOracle(violations),
            violations);
    Sizing before =
        new Sizing(Map.of())
            .with(Setting.PODS, 2)
            .with(Setting.REPLICAS, 2)
            .with(Setting.STORAGE_BYTES, 4L << 30);

    oracle.begin(before, before.with(Setting.EVICT_PERCENT, evictPercent), /* restarts= */ true);
    oracle.needsPerson("the restart waits");

    return violations.all().isEmpty();
  }
}
