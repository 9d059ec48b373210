package io.acko.domain.observation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class AgentStateTest {
  private static final String POD = "demo-0-1";

  @ParameterizedTest
  @EnumSource(AgentState.Server.class)
  void responseIsOneLineThatGivesTheSameState(AgentState.Server server) {
    AgentState state =
        new AgentState(
            POD,
            server,
            Optional.of(AgentWait.forMembers(1, 2)),
            new TreeMap<>(Map.of("test", "demo-0-0.demo has restarted")));

    assertThat(state.response()).doesNotContain("\n");
    assertThat(AgentState.parse(POD, state.response())).contains(state);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "ERROR:4:unrecognized command",
        "[]",
        "{\"pod\": \"demo-0-2\", \"server\": \"STARTED\"}",
        "{\"pod\": \"demo-0-1\", \"server\": \"OTHER\"}",
        "{\"pod\": \"demo-0-1\"}"
      })
  void anyOtherResponseIsNoState(String response) {
    assertThat(AgentState.parse(POD, response)).isEmpty();
  }

  @Test
  void ignoresWhatALaterReleaseAdds() {
    String response =
        "{\"pod\": \"demo-0-1\", \"server\": \"STARTED\", \"waitsFor\": \"OTHER x\", \"new\": 1}";

    assertThat(AgentState.parse(POD, response))
        .contains(
            new AgentState(POD, AgentState.Server.STARTED, Optional.empty(), new TreeMap<>()));
  }

  @Test
  void textsBecomeShortAndPrintable() {
    String response =
        "{\"pod\": \"demo-0-1\", \"server\": \"STARTED\", \"kept\": {\"test\": \"a\\n%s\"}}"
            .formatted("b".repeat(1_000));

    assertThat(AgentState.parse(POD, response).orElseThrow().kept().get("test"))
        .startsWith("a?b")
        .hasSize(300);
  }

  @Test
  void waitIsFoundOnlyByItsKind() {
    AgentWait wait = AgentWait.forCopies("test", List.of());
    AgentState state =
        new AgentState(POD, AgentState.Server.NOT_STARTED, Optional.of(wait), new TreeMap<>());

    assertThat(state.awaited(AgentWait.Kind.COPIES)).contains(wait);
    assertThat(state.awaited(AgentWait.Kind.PEERS)).isEmpty();
  }
}
