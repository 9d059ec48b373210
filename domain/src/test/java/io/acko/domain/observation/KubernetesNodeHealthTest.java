package io.acko.domain.observation;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubernetesNodeHealthTest {
  @ParameterizedTest
  @CsvSource({
    "True, other, READY, false",
    "False, node.kubernetes.io/not-ready, NOT_READY, false",
    "Unknown, node.kubernetes.io/unreachable, UNREACHABLE, false",
    "Unknown, node.kubernetes.io/out-of-service, UNREACHABLE, true"
  })
  void readsTheReadyConditionAndTheTaint(
      String ready, String taint, KubernetesNodeHealth.State state, boolean outOfService) {
    JsonObject condition =
        JsonObject.ofTexts(
            Map.of(
                "type", "Ready", "status", ready, "lastTransitionTime", Clusters.NOON.toString()));
    JsonObject node =
        JsonObject.EMPTY
            .with("metadata", JsonObject.of("name", "c"))
            .with(
                "spec", JsonObject.EMPTY.with("taints", JsonArray.of(JsonObject.of("key", taint))))
            .with("status", JsonObject.EMPTY.with("conditions", JsonArray.of(condition)));

    assertThat(KubernetesNodeHealth.read(node))
        .isEqualTo(new KubernetesNodeHealth("c", state, Optional.of(Clusters.NOON), outOfService));
  }
}
