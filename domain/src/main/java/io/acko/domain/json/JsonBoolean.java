package io.acko.domain.json;

/** A JSON boolean. */
public record JsonBoolean(boolean value) implements JsonValue {}
