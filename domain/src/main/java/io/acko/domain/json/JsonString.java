package io.acko.domain.json;

/** A JSON string. */
public record JsonString(String text) implements JsonValue {}
