package io.acko.adapters.ui.file;

import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonBoolean;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonNumber;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonString;
import io.acko.domain.json.JsonValue;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An {@code aerospike.conf} inside a YAML document, such as a ConfigMap or the values of a chart.
 *
 * <p>It is recognized by its namespace section, because every chart has its own name for the field.
 *
 * @param path the field that holds it, such as {@code data.aerospike.conf}
 * @param text the configuration, decoded if the field is in Base64
 */
public record EmbeddedConf(ParsedResource document, String path, String text) {
  private static final Pattern NAMESPACE =
      Pattern.compile("(?m)^\\h*namespace\\h+\\S.*\\{\\h*(#.*)?$");

  /** Returns all configurations in the documents. */
  public static List<EmbeddedConf> in(List<ParsedResource> documents) {
    // Skip the metadata, because an annotation can hold a copy of an earlier version of the object.
    return documents.stream()
        .flatMap(one -> below(one, "", one.object().without("metadata")))
        .toList();
  }

  /** Names the field for a message, such as {@code data.aerospike.conf of ConfigMap/db}. */
  public String description() {
    return document.kind().isEmpty()
        ? path
        : "%s of %s/%s".formatted(path, document.kind(), document.name());
  }

  /** Returns the line of the field in the YAML file, counted from 1. */
  public int line() {
    return document.lines().of(path);
  }

  private static Stream<EmbeddedConf> below(ParsedResource document, String path, JsonValue value) {
    String prefix = path.isEmpty() ? "" : path + ".";
    return switch (value) {
      case JsonObject map ->
          map.entries().entrySet().stream()
              .flatMap(field -> below(document, prefix + field.getKey(), field.getValue()));
      case JsonArray(var items) ->
          IntStream.range(0, items.size())
              .boxed()
              .flatMap(i -> below(document, path + "[" + i + "]", items.get(i)));
      case JsonString(String written) ->
          Stream.of(decoded(written))
              .filter(NAMESPACE.asPredicate())
              .map(text -> new EmbeddedConf(document, path, text));
      case JsonNumber _, JsonBoolean _, JsonNull _ -> Stream.empty();
    };
  }

  private static String decoded(String text) {
    try {
      return new String(
          Base64.getDecoder().decode(text.replaceAll("\\s", "")), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException notBase64) {
      return text;
    }
  }
}
