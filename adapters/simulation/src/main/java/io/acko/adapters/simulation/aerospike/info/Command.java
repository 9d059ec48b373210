package io.acko.adapters.simulation.aerospike.info;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A parsed info command.
 *
 * @param path the segments after the first slash
 * @param parameters sorted by name, which is the server's lookup order
 */
record Command(String name, List<String> path, TreeMap<String, String> parameters) {

  static Command parse(String text) {
    int end = 0;
    while (end < text.length() && ":/;".indexOf(text.charAt(end)) < 0) {
      end++;
    }
    String rest = end < text.length() ? text.substring(end + 1) : "";
    boolean path = end < text.length() && text.charAt(end) == '/';
    List<String> words =
        path && !rest.isEmpty() ? Arrays.asList(rest.split("/")) : List.<String>of();
    return new Command(text.substring(0, end), words, path ? new TreeMap<>() : pairs(rest));
  }

  /**
   * Returns a parameter's value. An empty string is returned as present, because the server reports
   * different errors for an empty and a missing parameter.
   */
  Optional<String> parameter(String key) {
    return Optional.ofNullable(parameters.get(key));
  }

  /** Returns the server's error if the parameter is missing. */
  Optional<String> missing(String key) {
    String value = parameters.get(key);
    if (value == null) {
      return Optional.of("ERROR:4:missing '" + key + "'");
    }
    return value.isEmpty() ? Optional.of("ERROR:4:missing '" + key + "' value") : Optional.empty();
  }

  Optional<String> namespace() {
    return parameter("namespace");
  }

  /** Returns the namespace of a configuration command, also accepting the old parameter name. */
  Optional<String> namespaceOfSettings() {
    return namespace().or(() -> parameter("id"));
  }

  /** Returns the server's error if the namespace is missing. */
  static Optional<String> namespaceError(Optional<String> namespace) {
    return namespace.isEmpty()
        ? Optional.of(Commands.NO_NAMESPACE)
        : namespace.filter(String::isEmpty).map(_ -> Commands.NO_NAMESPACE + " value");
  }

  String word(int index) {
    return index < path.size() ? path.get(index) : "";
  }

  private static TreeMap<String, String> pairs(String rest) {
    TreeMap<String, String> pairs = new TreeMap<>();
    for (String part : rest.split(";", -1)) {
      if (!part.isEmpty()) {
        String[] pair = part.split("=", 2);
        pairs.put(pair[0], pair.length > 1 ? pair[1] : "");
      }
    }
    return pairs;
  }
}
