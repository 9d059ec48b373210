package io.acko.adapters.testkit.apiserver;

import io.acko.domain.json.JsonValue;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A request to the API server.
 *
 * @param path the decoded path segments
 * @param mediaType the content type of the body
 */
public record Request(
    String method,
    List<String> path,
    SortedMap<String, String> query,
    String mediaType,
    JsonValue body) {
  public Request {
    path = List.copyOf(path);
    query = Collections.unmodifiableSortedMap(new TreeMap<>(query));
  }

  public static Request of(String method, URI at, String mediaType, JsonValue body) {
    TreeMap<String, String> query = new TreeMap<>();
    for (String pair : Optional.ofNullable(at.getRawQuery()).orElse("").split("&")) {
      int equals = pair.indexOf('=');
      if (equals > 0) {
        query.put(decoded(pair.substring(0, equals)), decoded(pair.substring(equals + 1)));
      }
    }
    List<String> path =
        Arrays.stream(at.getRawPath().split("/"))
            .filter(part -> !part.isEmpty())
            .map(Request::decoded)
            .toList();
    return new Request(method, path, query, mediaType, body);
  }

  Optional<String> parameter(String name) {
    return Optional.ofNullable(query.get(name)).filter(text -> !text.isEmpty());
  }

  /**
   * Returns whether the request is a dry run. Normally the query parameter {@code dryRun} decides.
   * For a DELETE with a body, only the options in the body decide.
   */
  boolean isDryRun() {
    boolean hasOptions = method.equals("DELETE") && !body.isEmpty();
    return hasOptions ? !body.asMap().list("dryRun").isEmpty() : parameter("dryRun").isPresent();
  }

  /** Returns the field manager. */
  String manager() {
    return parameter("fieldManager").orElse("unknown");
  }

  private static String decoded(String part) {
    return URLDecoder.decode(part, StandardCharsets.UTF_8);
  }
}
