package io.acko.domain.policy.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.spec.ClusterSpec;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which pods get their settings recorded. {@code TakeoverDefaultsTest} has the crash. */
class InheritedSettingsPolicyTest {
  @ParameterizedTest
  @CsvSource({"true, true, true", "false, true, false", "true, false, false"})
  void recordsOnlyWhereTheGoOperatorCanHaveChangedARunningServer(
      boolean fromGoOperator, boolean dynamic, boolean records) {
    String patch =
        "{enableDynamicConfigUpdate: %s, aerospikeConfig: {service: {proto-fd-max: 20000}}}"
            .formatted(dynamic);
    ClusterSpec spec = ClusterSpec.read(Clusters.spec(3).document().overlaidBy(Doc.of(patch)));
    TestCluster cluster = TestCluster.stable(spec).reporting("service/proto-fd-max", "20000");
    if (fromGoOperator) {
      cluster.podNames().forEach(pod -> cluster.pod(pod).createdByAcko());
    }

    PolicyResult result = new InheritedSettingsPolicy().evaluate(cluster.context());

    assertThat(result instanceof PolicyResult.Apply).isEqualTo(records);
  }
}
