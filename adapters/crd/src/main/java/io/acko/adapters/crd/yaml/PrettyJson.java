package io.acko.adapters.crd.yaml;

import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.domain.json.JsonValue;

/** Formats JSON with indentation. */
public final class PrettyJson {
  private PrettyJson() {}

  /** Returns the value with sorted keys and no trailing newline. */
  public static String write(JsonValue value) {
    return JsonConverter.toTree(value).toPrettyString();
  }
}
