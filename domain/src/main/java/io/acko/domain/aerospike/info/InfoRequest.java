package io.acko.domain.aerospike.info;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Several info commands that are sent in one request. */
public record InfoRequest(List<InfoCommand<?>> commands) {

  /**
   * The maximum length of the response to one command. It is enough for the statistics of 128
   * devices. The limit does not apply to {@code sets} and {@code smd-show}, whose responses grow by
   * up to 250 bytes with each Aerospike set.
   */
  private static final int MAX_RESPONSE_LENGTH = 128 * 1024;

  public InfoRequest {
    commands = List.copyOf(commands);
  }

  /** Creates a request with these commands, in order. */
  public static InfoRequest of(InfoCommand<?>... commands) {
    return new InfoRequest(List.of(commands));
  }

  /**
   * Returns the request body. Every command ends with a newline, because the server ignores a
   * command without a newline. An empty body must not be sent: the server would respond with a
   * summary.
   */
  public String body() {
    StringBuilder body = new StringBuilder();
    sent().forEach(text -> body.append(text).append('\n'));
    return body.toString();
  }

  /**
   * Parses the response body. The body must have exactly one response per command, in order.
   * Otherwise the whole body is discarded, because it may belong to another request.
   */
  public InfoResponses read(String body) {
    List<String> sent = sent();
    List<String> lines = new ArrayList<>(List.of(body.split("\n", sent.size() + 2)));
    if (!lines.removeLast().isEmpty()) {
      return InfoResponses.none("the response is truncated");
    }
    if (lines.size() != sent.size()) {
      return InfoResponses.none(lines.size() + " responses to " + sent.size() + " commands");
    }
    Map<String, String> responses = new LinkedHashMap<>();
    for (int i = 0; i < sent.size(); i++) {
      String command = sent.get(i) + '\t';
      if (!lines.get(i).startsWith(command)) {
        return InfoResponses.none("response " + (i + 1) + " does not belong to " + sent.get(i));
      }
      boolean growsWithSets = command.startsWith("sets") || command.startsWith("smd-show");
      if (lines.get(i).length() > MAX_RESPONSE_LENGTH && !growsWithSets) {
        return InfoResponses.none("the response to " + sent.get(i) + " is too large");
      }
      responses.put(sent.get(i), lines.get(i).substring(command.length()));
    }
    return new InfoResponses(responses, "was not requested");
  }

  /** Runs the commands against an in-process server. */
  public InfoResponses runAgainst(UnaryOperator<String> server) {
    Map<String, String> responses = new LinkedHashMap<>();
    sent().forEach(command -> responses.computeIfAbsent(command, server));
    return new InfoResponses(responses, "was not requested");
  }

  private List<String> sent() {
    return commands.stream()
        .filter(InfoCommand::isValid)
        .map(InfoCommand::text)
        .distinct()
        .toList();
  }
}
