package io.acko.adapters.simulation.scenario.driver;

import io.acko.adapters.simulation.kubernetes.PodBehavior;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Invalid or harmful spec edits that could be stored while the webhook is down. */
public enum InvalidEdit {
  SIZE_ZERO,
  SIZE_NEGATIVE,
  SIZE_ABOVE_THE_LIMIT,
  REPLICATION_FACTOR_ABOVE_SIZE,
  NAMESPACES_SWAPPED,
  NO_NAMESPACES,
  CRASHING_IMAGE,
  NO_IMAGE,
  TOO_LITTLE_MEMORY,
  ENTERPRISE_SECTION,
  ENTERPRISE_PARAMETER,
  CONFIG_SECTION_AS_STRING,
  DUPLICATE_RACK_ID,
  MISSING_TEMPLATE,
  INVALID_DURATION,
  INVALID_PARAMETER_VALUE;

  private static final String BAD_IMAGE = "aerospike:ce-8.1.2.13-broken";

  /** Makes the pods with the image of {@link #CRASHING_IMAGE} crash at startup. */
  public static final PodBehavior POD_BEHAVIOR =
      new PodBehavior() {
        @Override
        public boolean crashes(StoredObject pod) {
          return pod.spec().objects("containers").anyMatch(one -> one.has("image", BAD_IMAGE));
        }

        @Override
        public boolean passesProbes(StoredObject pod) {
          return true;
        }
      };

  private static final String NAMESPACES = "spec.aerospikeConfig.namespaces";

  /** Returns the cluster with this edit applied. */
  public JsonObject applyTo(JsonObject cluster) {
    return switch (this) {
      case SIZE_ZERO -> put(cluster, "spec.size", JsonValue.of(0));
      case SIZE_NEGATIVE -> put(cluster, "spec.size", JsonValue.of(-1));
      case SIZE_ABOVE_THE_LIMIT -> put(cluster, "spec.size", JsonValue.of(9));
      case REPLICATION_FACTOR_ABOVE_SIZE ->
          put(cluster, NAMESPACES + "[0].replication-factor", JsonValue.of(7));
      case NAMESPACES_SWAPPED -> put(cluster, NAMESPACES, swapped(cluster));
      case NO_NAMESPACES -> put(cluster, NAMESPACES, JsonArray.EMPTY);
      case CRASHING_IMAGE -> put(cluster, "spec.image", JsonValue.of(BAD_IMAGE));
      case NO_IMAGE -> put(cluster, "spec.image", JsonValue.of(""));
      case TOO_LITTLE_MEMORY ->
          put(
              cluster,
              "spec.podSpec.aerospikeContainer.resources.limits.memory",
              JsonValue.of("1Mi"));
      case ENTERPRISE_SECTION -> put(cluster, "spec.aerospikeConfig.xdr", JsonObject.EMPTY);
      case ENTERPRISE_PARAMETER ->
          put(cluster, NAMESPACES + "[0].strong-consistency", JsonValue.of(true));
      case CONFIG_SECTION_AS_STRING ->
          put(cluster, "spec.aerospikeConfig.service", JsonValue.of("proto-fd-max 1"));
      case DUPLICATE_RACK_ID ->
          put(
              put(cluster, "spec.rackConfig.racks[0].id", JsonValue.of(1)),
              "spec.rackConfig.racks[1].id",
              JsonValue.of(1));
      case MISSING_TEMPLATE -> put(cluster, "spec.templateRef.name", JsonValue.of("nowhere"));
      case INVALID_DURATION ->
          put(cluster, "spec.circuitBreaker.openDuration", JsonValue.of("soon"));
      case INVALID_PARAMETER_VALUE ->
          put(cluster, "spec.aerospikeConfig.service.proto-fd-max", JsonValue.of("many"));
    };
  }

  private static JsonObject put(JsonObject cluster, String path, JsonValue value) {
    return new FieldEdit(path, value).applyTo(cluster);
  }

  private static JsonArray swapped(JsonObject cluster) {
    List<JsonValue> all =
        new ArrayList<>(cluster.map("spec").map("aerospikeConfig").list("namespaces").items());
    Collections.reverse(all);
    return JsonArray.of(all);
  }
}
