package io.acko.adapters.crd.yaml;

import io.acko.domain.json.JsonValue;

/** One value of a file, and the lines of its fields. */
record Document(JsonValue value, LineIndex lines) {}
