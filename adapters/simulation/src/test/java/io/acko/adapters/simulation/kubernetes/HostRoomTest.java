package io.acko.adapters.simulation.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.document.ListValue;
import io.acko.domain.document.MapValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HostRoomTest {

  private static MapValue with(String list, MapValue item) {
    return MapValue.EMPTY.with(list, ListValue.of(item));
  }

  @Test
  void requestsOfAllPodsTogetherHaveToFit() {
    MapValue requests = MapValue.EMPTY.with("requests", MapValue.ofTexts(Map.of("memory", "1Ki")));
    MapValue pod = with("containers", MapValue.EMPTY.with("resources", requests));
    HostRoom room = new HostRoom(9, 2048, Optional.empty());

    assertThat(room.takes(pod, List.of(pod))).isTrue();
    assertThat(room.takes(pod, List.of(pod, pod))).isFalse();
  }

  @Test
  void aTaintKeepsOffWhoDoesNotTolerateIt() {
    MapValue pod = with("tolerations", MapValue.ofTexts(Map.of("key", "database")));

    assertThat(HostRoom.tainted("database").takes(pod, List.of())).isTrue();
    assertThat(HostRoom.tainted("other").takes(pod, List.of())).isFalse();
  }
}
