package io.acko.adapters.webhook.server;

import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.domain.json.JsonObject;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Parses untrusted JSON with limits on nesting depth and number length. */
final class ReviewJson {
  /** The deepest real documents are pod specs, with about twenty levels. */
  static final int MAX_DEPTH = 100;

  private static final JsonMapper READER =
      JsonMapper.builder(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
                  .build())
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  private ReviewJson() {}

  /** Returns the JSON object, or empty if the input is invalid or exceeds a limit. */
  static Optional<JsonObject> read(byte[] bytes) {
    try {
      return JsonConverter.read(READER.readTree(bytes)) instanceof JsonObject map
          ? Optional.of(map)
          : Optional.empty();
    } catch (JacksonException noJson) {
      return Optional.empty();
    }
  }
}
