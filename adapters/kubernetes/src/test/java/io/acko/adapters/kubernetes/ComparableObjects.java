package io.acko.adapters.kubernetes;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/** Removes server-generated fields, so that objects from two API servers can be compared. */
final class ComparableObjects {
  private static final Set<String> GENERATED =
      Set.of(
          "uid",
          "resourceVersion",
          "creationTimestamp",
          "managedFields",
          "namespace",
          "deletionGracePeriodSeconds");

  /** Fields that only the real API server defaults. */
  private static final Set<String> DEFAULTED =
      Set.of(
          "allocateLoadBalancerNodePorts",
          "clusterIPs",
          "dnsPolicy",
          "enableServiceLinks",
          "imagePullPolicy",
          "internalTrafficPolicy",
          "ipFamilies",
          "ipFamilyPolicy",
          "persistentVolumeClaimRetentionPolicy",
          "preemptionPolicy",
          "priority",
          "restartPolicy",
          "revisionHistoryLimit",
          "schedulerName",
          "securityContext",
          "sessionAffinity",
          "terminationGracePeriodSeconds",
          "terminationMessagePath",
          "terminationMessagePolicy",
          "tolerations",
          "type",
          "updateStrategy");

  private ComparableObjects() {}

  static JsonObject plain(JsonObject object, String owner) {
    boolean custom = object.text("kind").orElse("").startsWith("Aerospike");
    JsonObject known = custom ? object : object.without("status");
    JsonObject metadata = known.map("metadata");
    for (String name : GENERATED) {
      metadata = metadata.without(name);
    }
    if (metadata.get("deletionTimestamp").isPresent()) {
      metadata = metadata.with("deletionTimestamp", JsonValue.of("some"));
    }
    return plain(owner, known.with("metadata", metadata)).asMap();
  }

  private static JsonValue plain(String owner, JsonValue value) {
    if (value instanceof JsonObject map) {
      TreeMap<String, JsonValue> entries = new TreeMap<>();
      map.entries()
          .forEach(
              (name, entry) -> {
                JsonValue plain = plain(owner, entry);
                if (!DEFAULTED.contains(name) && !plain.isEmpty()) {
                  entries.put(name, plain);
                }
              });
      return new JsonObject(entries);
    }
    if (value instanceof JsonArray list) {
      List<JsonValue> items =
          new ArrayList<>(list.items().stream().map(item -> plain(owner, item)).toList());
      items.sort(Comparator.comparing(JsonPrinter::print));
      return JsonArray.of(items);
    }
    return value.equals(JsonValue.of(owner)) ? JsonValue.of("owner") : value;
  }
}
