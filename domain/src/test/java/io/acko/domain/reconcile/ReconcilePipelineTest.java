package io.acko.domain.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.spec.ClusterSpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReconcilePipelineTest {

  @ParameterizedTest(name = "spec.paused: {0}")
  @Tag("F114")
  @CsvSource({"true,true", "false,false", ",false"})
  void pausesOnlyWhenTheSpecSaysSo(Boolean field, boolean paused) {
    JsonObject spec = Clusters.specDocument(3);
    ClusterSpec read =
        ClusterSpec.read(field == null ? spec : spec.with("paused", JsonValue.of(field)));

    ReconcileMode mode =
        new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT)
            .plan(Clusters.bare(Clusters.resource(read)), Clusters.NOON)
            .mode();

    assertThat(mode instanceof ReconcileMode.Paused).isEqualTo(paused);
  }
}
