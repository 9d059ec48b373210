package io.acko.domain.pod.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.pod.witness.UnwatchedMark;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OrderLinesTest {
  @Test
  void orderSurvivesItsText() {
    StartOrder.StartServer order =
        new StartOrder.StartServer(
            "/conf",
            List.of("/a.dat", "/b.dat"),
            List.of(new UnwatchedMark("/dev/a", 7)),
            new ClusterSettings(
                new TreeMap<>(Map.of("a", "2", "b", "3")), Optional.of(4), /* isRaised= */ true),
            StartOrder.Fill.UNFILLED);

    assertThat(OrderLines.of(order))
        .containsExactly(
            "start",
            "/conf",
            "UNFILLED 4 true a=2 b=3",
            "lock /a.dat",
            "lock /b.dat",
            "mark 7 /dev/a");
    assertThat(OrderLines.parse(OrderLines.of(order))).contains(order);
  }

  @Test
  void orderNeedsNeitherSettingsNorFiles() {
    StartOrder.StartServer order =
        new StartOrder.StartServer(
            "/conf", List.of(), List.of(), ClusterSettings.NONE, StartOrder.Fill.NOT_NEEDED);

    assertThat(OrderLines.parse(OrderLines.of(order))).contains(order);
  }

  @Test
  void endOfTheContainerIsOneWord() {
    assertThat(OrderLines.of(new StartOrder.EndContainer("why"))).containsExactly("end");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "start|/conf",
        "end|/conf|UNFILLED 2 false",
        "start|/conf|FULL 2 false",
        "start|/conf|UNFILLED two false",
        "start|/conf|UNFILLED 2 false test"
      })
  void otherLinesAreNoOrderToStart(String lines) {
    assertThat(OrderLines.parse(List.of(lines.split("\\|", -1)))).isEmpty();
  }
}
