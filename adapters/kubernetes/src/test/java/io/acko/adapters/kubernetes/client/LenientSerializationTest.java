package io.acko.adapters.kubernetes.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodList;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.WatchEvent;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class LenientSerializationTest {
  private static final String DEEP = "{\"a\":".repeat(9000) + "1" + "}".repeat(9000);

  private final LenientSerialization serialization = new LenientSerialization();

  static Stream<String> unreadable() {
    return Stream.of(
        "\"spec\":{\"x\":" + DEEP + "}",
        "\"status\":{\"x\":[" + "{},".repeat(400_000) + "1]}",
        "\"spec\":{\"priority\":{}}");
  }

  private static String pod(String name, String fields) {
    return "{\"apiVersion\":\"v1\",\"kind\":\"Pod\",%s,\"metadata\":{\"managedFields\":[%s],\"name\":\"%s\"}}"
        .formatted(fields, DEEP, name);
  }

  /** The client lists again only if it recognizes the status of an expired watch. */
  @Test
  void readsTheStatusOfAnExpiredWatch() {
    String expired =
        "{\"type\":\"ERROR\",\"object\":{\"apiVersion\":\"v1\",\"kind\":\"Status\",\"code\":410}}";

    assertThat(serialization.unmarshal(expired, WatchEvent.class).getObject())
        .isInstanceOfSatisfying(
            Status.class, status -> assertThat(status.getCode()).isEqualTo(410));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("unreadable")
  void objectFailsAloneInAListAndInAWatch(String fields) {
    String bad = pod("bad", fields);
    String good = pod("good", "\"spec\":{\"priority\":7}");

    List<Pod> pods =
        serialization
            .unmarshal("{\"items\":[%s,%s]}".formatted(bad, good), PodList.class)
            .getItems();
    WatchEvent event =
        serialization.unmarshal("{\"type\":\"ADDED\",\"object\":" + bad + "}", WatchEvent.class);

    assertThat(pods).map(pod -> pod.getMetadata().getName()).containsExactly("bad", "good");
    assertThat(pods)
        .map(pod -> LenientSerialization.unreadable(pod).isPresent())
        .containsExactly(true, false);
    assertThat(pods.getLast().getSpec().getPriority()).isEqualTo(7);
    assertThat(LenientSerialization.unreadable((Pod) event.getObject())).isPresent();
  }
}
