package io.acko.bootstrap.blackbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@EndToEnd
@Tag("full")
class CircuitBreakerE2E {
  /** Only the server can know that the pod does not have this address. */
  @Test
  void configurationThatServerRejectsOpensBreakerUntilReverted(ClusterUnderTest cluster) {
    cluster.start("size: 2");

    cluster.patch("aerospikeConfig: {network: {service: {address: 192.0.2.1}}}");
    Condition open = cluster.awaitCondition("CircuitBreakerOpen", "True");

    assertThat(open.getReason()).isEqualTo("PermanentError");
    assertThat(open.getMessage()).contains("CRITICAL", "192.0.2.1");
    cluster.assertNoRecordLost();

    cluster.patch("aerospikeConfig: {network: {service: {address: any}}}");
    cluster.awaitCondition("CircuitBreakerOpen", "False");
    cluster.awaitCompleted();

    assertThat(cluster.events("PermanentError")).hasSize(1);
    assertThat(cluster.history().deleted()).isEmpty();
    cluster.assertNoRecordLost();
  }
}
