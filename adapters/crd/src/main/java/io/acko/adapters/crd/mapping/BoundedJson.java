package io.acko.adapters.crd.mapping;

import io.acko.domain.admission.SpecLimits;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonBoolean;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.json.JsonString;
import io.acko.domain.json.JsonValue;
import java.io.Serial;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * Parses Kubernetes objects of any depth and size with bounded memory and stack.
 *
 * <p>A field of the second level, such as {@code spec.aerospikeConfig}, that exceeds a limit is
 * left out, and its parent gets the field {@link SpecLimits#UNREADABLE}. The rest of the object
 * stays readable, and so do the other objects of a list.
 */
public final class BoundedJson {
  private static final int MAX_DEPTH = 64;

  /**
   * The maximum number of JSON values in one object. It is enough for an object whose status has
   * several copies of the largest spec.
   */
  private static final int MAX_VALUES = 80_000;

  /**
   * How many values beyond {@link #MAX_VALUES} are allowed for scalar fields. A large field can use
   * up the whole limit, and a later field such as the UID must still be read.
   */
  private static final int RESERVE = 1_000;

  /** Allows deeper nesting than the API server, which rejects documents beyond 10,000 levels. */
  private static final JsonMapper JSON =
      new JsonMapper(
          JsonFactory.builder()
              .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
              .streamReadConstraints(
                  StreamReadConstraints.builder()
                      .maxNestingDepth(11_000)
                      .maxNameLength(Integer.MAX_VALUE)
                      .build())
              .build());

  private final JsonParser in;

  /** The names of the fields that wrap Kubernetes objects, such as {@code items} in a list. */
  private final Set<String> envelopes;

  /**
   * The number of JSON values read so far. The values of a field that was left out do not count.
   */
  private int used;

  private int limit = MAX_VALUES;

  private BoundedJson(JsonParser in, Set<String> envelopes) {
    this.in = in;
    this.envelopes = envelopes;
  }

  /** Parses an object, a list or a watch event; empty unless the input is a JSON object. */
  public static Optional<JsonObject> ofApiServer(byte[] json) {
    return parse(json, Set.of("items", "object"));
  }

  /** Parses an AdmissionReview; empty unless the input is a JSON object. */
  public static Optional<JsonObject> ofReview(byte[] json) {
    return parse(json, Set.of("request", "object", "oldObject"));
  }

  private static Optional<JsonObject> parse(byte[] json, Set<String> envelopes) {
    try (JsonParser in = JSON.createParser(json)) {
      if (in.nextToken() != JsonToken.START_OBJECT) {
        return Optional.empty();
      }
      JsonObject object = new BoundedJson(in, envelopes).object(0);
      return in.nextToken() == null ? Optional.of(object) : Optional.empty();
    } catch (JacksonException | NumberFormatException | TooLarge _) {
      return Optional.empty();
    }
  }

  private JsonObject object(int depth) {
    JsonObjectBuilder object = JsonObject.build();
    for (String name = in.nextName(); name != null; name = in.nextName()) {
      JsonToken start = in.nextToken();
      boolean isEnvelope = depth < 2 && envelopes.contains(name);
      if (++used > 2 * MAX_VALUES) {
        throw new TooLarge();
      }
      if (start == JsonToken.START_OBJECT) {
        object.put(name, isEnvelope ? object(depth + 1) : section(name));
      } else if (start == JsonToken.START_ARRAY && isEnvelope && name.equals("items")) {
        object.put(name, items());
      } else {
        object.put(name, field());
      }
    }
    return object.build();
  }

  /** Reads the items of a list. Each item has its own limit of values. */
  private JsonArray items() {
    List<JsonValue> items = new ArrayList<>();
    while (in.nextToken() == JsonToken.START_OBJECT) {
      items.add(new BoundedJson(in, Set.of()).object(0));
    }
    return new JsonArray(items);
  }

  /**
   * Reads a top-level field such as {@code spec}, and marks it if one of its fields is left out.
   */
  private JsonObject section(String parent) {
    JsonObjectBuilder section = JsonObject.build();
    for (String name = in.nextName(); name != null; name = in.nextName()) {
      in.nextToken();
      Optional<JsonValue> value = field();
      section.put(name, value);
      // Dropping managedFields does not make an object unreadable: they only list the other fields.
      if (value.isEmpty() && !name.equals("managedFields")) {
        section.put(
            SpecLimits.UNREADABLE,
            "%.100s.%.100s is too large or nested too deeply".formatted(parent, name));
      }
    }
    return section.build();
  }

  /** Reads the value of the current field. If it exceeds a limit, skips it and returns empty. */
  private Optional<JsonValue> field() {
    int before = used;
    int depth = in.streamReadContext().getNestingDepth();
    boolean isScalar = in.currentToken().isScalarValue();
    limit = isScalar ? MAX_VALUES + RESERVE : MAX_VALUES;
    try {
      return Optional.of(value(0));
    } catch (TooLarge _) {
      used = before;
      while (!isScalar && in.streamReadContext().getNestingDepth() >= depth) {
        in.nextToken();
      }
      return Optional.empty();
    }
  }

  private JsonValue value(int depth) {
    if (++used > limit || depth > MAX_DEPTH) {
      throw new TooLarge();
    }
    if (in.isExpectedStartObjectToken()) {
      JsonObjectBuilder object = JsonObject.build();
      for (String name = in.nextName(); name != null; name = in.nextName()) {
        in.nextToken();
        object.put(name, value(depth + 1));
      }
      return object.build();
    }
    if (in.isExpectedStartArrayToken()) {
      List<JsonValue> items = new ArrayList<>();
      while (in.nextToken() != JsonToken.END_ARRAY) {
        items.add(value(depth + 1));
      }
      return new JsonArray(items);
    }
    return switch (in.currentToken()) {
      case VALUE_STRING -> new JsonString(in.getString());
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> JsonConverter.read(in.getDecimalValue());
      case VALUE_TRUE, VALUE_FALSE -> new JsonBoolean(in.getBooleanValue());
      default -> JsonNull.NULL;
    };
  }

  private static final class TooLarge extends RuntimeException {
    @Serial private static final long serialVersionUID = 1L;

    TooLarge() {
      super(null, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    }
  }
}
