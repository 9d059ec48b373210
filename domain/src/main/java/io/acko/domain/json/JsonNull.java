package io.acko.domain.json;

/** The explicit null of JSON and YAML. */
public enum JsonNull implements JsonValue {
  NULL
}
