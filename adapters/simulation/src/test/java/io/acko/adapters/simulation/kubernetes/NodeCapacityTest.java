package io.acko.adapters.simulation.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeCapacityTest {

  private static JsonObject with(String list, JsonObject item) {
    return JsonObject.EMPTY.with(list, JsonArray.of(item));
  }

  @Test
  void taintRequiresToleration() {
    JsonObject pod = with("tolerations", JsonObject.ofTexts(Map.of("key", "database")));

    assertThat(NodeCapacity.tainted("database").fits(pod, 0)).isTrue();
    assertThat(NodeCapacity.tainted("other").fits(pod, 0)).isFalse();
  }
}
