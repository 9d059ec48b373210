package io.acko.domain.reconcile.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The figures with which the status describes a namespace that is nearly full. */
class FullnessFiguresTest {
  @ParameterizedTest
  @CsvSource({
    "256, 60, 'and the limit is 70%'",
    "128, 35, 'and the limit is 37%, because the server reserves the other blocks'"
  })
  void limitIsTheConfiguredOneOrIsExplained(long mebibytes, String used, String end) {
    TestCluster cluster =
        TestCluster.stable(3)
            .reporting("namespace/test/storage-engine.file[0]", "/data/a")
            .reporting("namespace/test/storage-engine.filesize", String.valueOf(mebibytes << 20))
            .reporting("namespace/test/data_used_pct", used);

    cluster.reconcile();

    assertThat(nearlyFull(cluster)).hasValueSatisfying(text -> assertThat(text).endsWith(end));
  }

  @Test
  void warningKeepsItsFigureWhileOnlyEnlargedPodsRespond() {
    TestCluster cluster = TestCluster.stable(3).reporting("namespace/test/data_used_pct", "65");
    cluster.reconcile();

    cluster.without("demo-0-0").joined("5EEE").reporting("namespace/test/data_used_pct", "39");
    cluster.reconcile();

    assertThat(nearlyFull(cluster)).hasValueSatisfying(text -> assertThat(text).contains("65%"));
  }

  @Test
  void warningBecomesMilderBeforeTheMigrationsEnd() {
    TestCluster cluster = TestCluster.stable(3).reporting("namespace/test/data_used_pct", "65");
    cluster.reconcile();

    cluster
        .reporting("cluster-stable", "ERROR::unstable-cluster")
        .reporting("namespace/test/data_used_pct", "46")
        .reconcile();

    assertThat(nearlyFull(cluster)).isEmpty();
    assertThat(cluster.status().problem(Reason.NO_ROOM_FOR_NODE_LOSS)).isPresent();
  }

  private static Optional<String> nearlyFull(TestCluster cluster) {
    return cluster.status().problem(Reason.NEARLY_FULL).map(Problem::message);
  }
}
