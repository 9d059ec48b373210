package io.acko.domain.json;

/** A text. */
public record JsonString(String text) implements JsonValue {}
