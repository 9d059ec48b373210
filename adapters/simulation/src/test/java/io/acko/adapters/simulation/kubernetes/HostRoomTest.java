package io.acko.adapters.simulation.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.document.ListValue;
import io.acko.domain.document.MapValue;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HostRoomTest {

  private static MapValue with(String list, MapValue item) {
    return MapValue.EMPTY.with(list, ListValue.of(item));
  }

  @Test
  void aTaintKeepsOffWhoDoesNotTolerateIt() {
    MapValue pod = with("tolerations", MapValue.ofTexts(Map.of("key", "database")));

    assertThat(HostRoom.tainted("database").takes(pod, 0)).isTrue();
    assertThat(HostRoom.tainted("other").takes(pod, 0)).isFalse();
  }
}
