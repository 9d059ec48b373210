package io.acko.adapters.crd.mapping;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.acko.adapters.crd.model.status.AerospikeClusterStatus;
import io.acko.domain.json.JsonObject;
import io.acko.domain.status.ClusterStatus;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/** Converts a cluster's status to and from JSON, by way of {@link AerospikeClusterStatus}. */
public final class StatusMapping {
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .changeDefaultPropertyInclusion(
              include -> include.withValueInclusion(JsonInclude.Include.NON_EMPTY))
          .addModule(new SimpleModule().addSerializer(JsonObject.class, new MapValueSerializer()))
          .build();

  private StatusMapping() {}

  /** Returns the JSON to store. Absent values and empty strings and collections are left out. */
  public static JsonObject write(ClusterStatus status) {
    return toJson(AerospikeClusterStatus.of(status));
  }

  static JsonObject toJson(Record status) {
    return JsonConverter.read(JSON.convertValue(status, Object.class)).asMap();
  }

  /** Reads a stored status. Never fails, even if it is malformed or from another operator. */
  public static ClusterStatus read(JsonObject status) {
    return LenientReader.read(AerospikeClusterStatus.class, status).toDomain();
  }

  private static final class MapValueSerializer extends ValueSerializer<JsonObject> {
    @Override
    public void serialize(JsonObject value, JsonGenerator out, SerializationContext context) {
      context.writeValue(out, JsonConverter.toJava(value));
    }
  }
}
