package io.acko.bootstrap.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@EndToEnd
@Tag("full")
class CreationE2E {
  @Test
  void formsOneClusterThatStoresRecords(ClusterUnderTest cluster) {
    cluster.start("size: 3");

    cluster.awaitCondition("Ready", "True");
    assertThat(cluster.<String>status("health")).isEqualTo("3/3");
    assertThat(cluster.info("statistics"))
        .hasSize(3)
        .allMatch(one -> one.contains("cluster_size=3;"));
    cluster.assertNoRecordLost();
    assertThat(cluster.history().deleted()).isEmpty();
  }

  @Test
  void webhookRejectsEnterpriseConfiguration(ClusterUnderTest cluster) {
    assertThatThrownBy(() -> cluster.create("aerospikeConfig: {xdr: {}}"))
        .hasMessageContainingAll("denied the request", "spec.aerospikeConfig.xdr", "Enterprise");
  }
}
