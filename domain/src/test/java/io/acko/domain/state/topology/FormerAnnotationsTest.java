package io.acko.domain.state.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ConfigHash;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Objects that an earlier operator build annotated keep their meaning after an upgrade. */
class FormerAnnotationsTest {
  @Test
  void dynamicallyConfiguredPodKeepsItsHash() {
    Map<String, String> annotations =
        Map.of("acko.io/config-hash", "new", "acko.io/settings-changed-in", "run-1");

    assertThat(ConfigHash.of(name -> Optional.ofNullable(annotations.get(name)), "old"))
        .isEqualTo("new");
  }

  @Test
  void hibernatedStatefulSetKeepsItsReplicaCount() {
    JsonObject body =
        JsonObject.of(
                "metadata",
                JsonObject.of("annotations", JsonObject.of("acko.io/sleeping-pods", "3")))
            .with("spec", JsonObject.of("replicas", JsonValue.of(0)));
    ObservedObject set =
        new ObservedObject(
            new ObjectRef(ObjectKind.STATEFUL_SET, "demo-0"),
            new Uid("set"),
            ResourceVersion.ZERO,
            Optional.empty(),
            false,
            body);

    assertThat(
            RackStatefulSet.of(set, 0, Optional.empty(), 3, Optional.empty()).hibernatedReplicas())
        .isEqualTo(3);
  }
}
