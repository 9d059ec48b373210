package io.acko.adapters.crd.yaml;

import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.domain.json.JsonValue;

/** Writes documents as JSON for programs that people look over the shoulder of. */
public final class PrettyJson {
  private PrettyJson() {}

  /** The document over several lines, keys sorted, without a line end at its end. */
  public static String write(JsonValue value) {
    return JsonConverter.toTree(value).toPrettyString();
  }
}
