package io.acko.domain.observation;

import io.acko.domain.aerospike.info.InfoCommands;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonParser;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What a pod's agent tells the operator and the other agents. It responds to the info command
 * {@link #COMMAND} with one line of JSON, and accepts no other command.
 *
 * <p>Agents of several releases share a cluster, so a reader ignores unknown fields. No state
 * permits an erasure, or replaces a safety check.
 *
 * @param pod the pod's name. An address can pass to another pod, so the reader compares it
 * @param awaited what delays the start of the server
 * @param kept why the pod kept its stored records at its last start, by Aerospike namespace
 * @param nextStarts what would happen if the server stopped now, by Aerospike namespace
 * @param losses the last rebalance that found no copy of some partitions, by Aerospike namespace
 */
public record AgentState(
    String pod,
    Server server,
    Optional<AgentWait> awaited,
    SortedMap<String, String> kept,
    SortedMap<String, NextStart> nextStarts,
    SortedMap<String, LostPartitions> losses) {
  public static final String COMMAND = InfoCommands.AGENT_STATE.text();

  /** Limits each text from an agent, because it ends up in the status. */
  private static final int MAX_TEXT_LENGTH = 300;

  /** How far the pod's server has come. */
  public enum Server {
    /** The agent is still preparing the start. */
    NOT_STARTED,
    /** It has not responded yet: it loads its records, or waits for its first cluster. */
    STARTING,
    /** It has responded at least once. */
    STARTED
  }

  public AgentState {
    kept = ImmutableSortedMap.copyOf(kept);
    nextStarts = ImmutableSortedMap.copyOf(nextStarts);
    losses = ImmutableSortedMap.copyOf(losses);
  }

  /** Describes an agent that has not watched a server yet. */
  public AgentState(
      String pod, Server server, Optional<AgentWait> awaited, SortedMap<String, String> kept) {
    this(pod, server, awaited, kept, new TreeMap<>(), new TreeMap<>());
  }

  public Optional<NextStart> nextStart(String namespace) {
    return Optional.ofNullable(nextStarts.get(namespace));
  }

  /** Returns what the pod waits for, if the wait is of this kind. */
  public Optional<AgentWait> awaited(AgentWait.Kind kind) {
    return awaited.filter(wait -> wait.kind() == kind);
  }

  /** Returns why the pod kept the records of an Aerospike namespace, if it did. */
  public Optional<String> whyKept(String namespace) {
    return Optional.ofNullable(kept.get(namespace));
  }

  public String response() {
    return JsonPrinter.print(
        JsonObject.build()
            .put("pod", pod)
            .put("server", server.name())
            .putText("waitsFor", awaited.map(AgentWait::line))
            .putUnlessEmpty("kept", JsonObject.ofTexts(kept))
            .putUnlessEmpty("nextStarts", texts(nextStarts, NextStart::name))
            .putUnlessEmpty("losses", texts(losses, LostPartitions::text))
            .build());
  }

  /** Reads a {@link #response}. The result is empty unless it is a state of the expected pod. */
  public static Optional<AgentState> parse(String expectedPod, String response) {
    JsonObject fields = JsonParser.parse(response).map(JsonValue::asMap).orElse(JsonObject.EMPTY);
    SortedMap<String, String> kept = new TreeMap<>();
    fields.map("kept").texts().forEach((name, why) -> kept.put(name, printable(why)));
    Optional<AgentWait> awaited =
        fields.text("waitsFor").map(AgentState::printable).flatMap(AgentWait::parse);
    return Stream.of(Server.values())
        .filter(server -> fields.has("pod", expectedPod) && fields.has("server", server.name()))
        .findFirst()
        .map(
            server ->
                new AgentState(
                    expectedPod,
                    server,
                    awaited,
                    kept,
                    parseEach(fields.map("nextStarts").texts(), NextStart::parse),
                    parseEach(fields.map("losses").texts(), LostPartitions::parse)));
  }

  /** Reads one text for each Aerospike namespace, and leaves out those that are not valid. */
  public static <T> SortedMap<String, T> parseEach(
      Map<String, String> texts, Function<String, Optional<T>> parser) {
    SortedMap<String, T> values = new TreeMap<>();
    texts.forEach((name, text) -> parser.apply(text).ifPresent(value -> values.put(name, value)));
    return values;
  }

  private static <T> JsonObject texts(Map<String, T> values, Function<T, String> printer) {
    SortedMap<String, String> texts = new TreeMap<>();
    values.forEach((name, value) -> texts.put(name, printer.apply(value)));
    return JsonObject.ofTexts(texts);
  }

  /** Reads the responses of several pods, and leaves out each pod without a valid one. */
  public static Map<String, AgentState> parseAll(Map<String, Reading<String>> responses) {
    Map<String, AgentState> states = new TreeMap<>();
    responses.forEach(
        (pod, response) ->
            response
                .known()
                .flatMap(text -> parse(pod, text))
                .ifPresent(one -> states.put(pod, one)));
    return states;
  }

  private static String printable(String text) {
    return text.substring(0, Math.min(text.length(), MAX_TEXT_LENGTH)).replaceAll("[^ -~]", "?");
  }
}
