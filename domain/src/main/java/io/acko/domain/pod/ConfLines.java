package io.acko.domain.pod;

import io.acko.domain.aerospike.info.HostAndPort;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringTokenizer;

/**
 * Finds single settings in the text of {@code aerospike.conf}. It accepts any text, because the
 * server is the one to report a syntax error.
 *
 * @param lines the words of each line that has any
 */
public record ConfLines(List<List<String>> lines) {
  public ConfLines {
    lines = List.copyOf(lines);
  }

  public static ConfLines of(String text) {
    return new ConfLines(
        text.lines().map(ConfLines::words).filter(words -> !words.isEmpty()).toList());
  }

  /** Returns the words of a line, without its comment. */
  public static List<String> words(String line) {
    int comment = line.indexOf('#');
    StringTokenizer tokens = new StringTokenizer(comment < 0 ? line : line.substring(0, comment));
    List<String> words = new ArrayList<>();
    while (tokens.hasMoreTokens()) {
      words.add(tokens.nextToken());
    }
    return List.copyOf(words);
  }

  /** Returns the mesh seeds with their heartbeat ports, in order. The pod itself can be one. */
  public List<HostAndPort> seeds() {
    return lines.stream()
        .filter(words -> words.size() > 2 && words.getFirst().equals("mesh-seed-address-port"))
        .filter(words -> words.get(2).matches("[0-9]{1,5}"))
        .map(words -> new HostAndPort(words.get(1), Integer.parseInt(words.get(2))))
        .toList();
  }

  /** Returns the hosts of the seeds, without that of the given pod. */
  public List<String> peersOf(PodIdentity pod) {
    return seeds().stream().map(HostAndPort::host).filter(host -> !pod.hasHost(host)).toList();
  }

  /** Returns the namespaces that have data files or raw devices, in order. */
  public List<StoredNamespace> storedNamespaces() {
    Map<String, List<String>> paths = new LinkedHashMap<>();
    String namespace = "";
    for (List<String> words : lines) {
      if (words.size() > 1 && words.getFirst().equals("namespace")) {
        namespace = words.get(1);
      } else if (!namespace.isEmpty() && namesStorage(words)) {
        paths
            .computeIfAbsent(namespace, _ -> new ArrayList<>())
            .addAll(words.subList(1, Math.min(3, words.size())));
      }
    }
    return paths.entrySet().stream()
        .map(entry -> new StoredNamespace(entry.getKey(), entry.getValue()))
        .toList();
  }

  /** A log file has the same key as a data file, but opens a block. */
  private static boolean namesStorage(List<String> words) {
    return words.size() > 1
        && List.of("file", "device").contains(words.getFirst())
        && !words.getLast().equals("{");
  }
}
