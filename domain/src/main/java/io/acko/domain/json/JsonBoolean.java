package io.acko.domain.json;

/** True or false. */
public record JsonBoolean(boolean value) implements JsonValue {}
