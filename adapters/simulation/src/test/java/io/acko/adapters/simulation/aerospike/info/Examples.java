package io.acko.adapters.simulation.aerospike.info;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.acko.adapters.simulation.aerospike.server.TestMesh;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;

/** Recorded requests and responses. A line {@code = NAME} starts the examples of a server state. */
record Examples(List<Example> all) {

  /** A request and its response, or a regular expression between slashes. */
  record Example(String request, String answer) {
    boolean isMetBy(String given) {
      return answer.length() > 1 && answer.startsWith("/") && answer.endsWith("/")
          ? given.matches(answer.substring(1, answer.length() - 1))
          : given.equals(answer);
    }
  }

  static Examples read(String resource) throws IOException {
    return byState(resource).getOrDefault("", new Examples(List.of()));
  }

  static TreeMap<String, Examples> byState(String resource) throws IOException {
    TreeMap<String, Examples> states = new TreeMap<>();
    String state = "";
    for (String line : lines(resource)) {
      if (line.startsWith("= ")) {
        state = line.substring(2);
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        String[] cells = line.split(" -> ?", 2);
        states
            .computeIfAbsent(state, _ -> new Examples(new ArrayList<>()))
            .all()
            .add(new Example(cells[0], cells[1]));
      }
    }
    return states;
  }

  private static List<String> lines(String resource) throws IOException {
    try (InputStream in = Examples.class.getResourceAsStream(resource)) {
      return new String(Objects.requireNonNull(in, resource).readAllBytes(), UTF_8)
          .lines()
          .toList();
    }
  }

  /** Sends the requests in order and returns the mismatches. */
  List<String> differences(TestMesh lab, String id) {
    InfoHandler handler = new InfoHandler(lab.mesh(), lab.server(id), Connections.NONE);
    List<String> differences = new ArrayList<>();
    for (Example example : all) {
      String given = handler.answer(example.request(), lab.now());
      if (!example.isMetBy(given)) {
        differences.add(example + " but " + given.substring(0, Math.min(400, given.length())));
      }
    }
    return differences;
  }
}
