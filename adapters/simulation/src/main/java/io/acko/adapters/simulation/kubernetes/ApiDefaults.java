package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.ArrayList;
import java.util.List;

/**
 * Adds defaults as the API server does. A stored object therefore differs from the object that the
 * operator sent. If the operator wrongly expects the two to be equal, the simulation reveals that
 * bug.
 */
final class ApiDefaults {
  private static final int LEAST_PORT = 30_000;
  private static final int PORTS = 2_768;
  private static final JsonObject POD =
      JsonObject.build()
          .put("restartPolicy", "Always")
          .put("dnsPolicy", "ClusterFirst")
          .put("schedulerName", "default-scheduler")
          .build();
  private static final JsonObject CONTAINER =
      JsonObject.build()
          .put("imagePullPolicy", "IfNotPresent")
          .put("terminationMessagePath", "/dev/termination-log")
          .build();
  private static final JsonObject STATEFUL_SET =
      JsonObject.build().put("revisionHistoryLimit", 10).put("replicas", 1).build();
  private static final JsonObject SERVICE =
      JsonObject.build().put("sessionAffinity", "None").put("type", "ClusterIP").build();

  private ApiDefaults() {}

  static JsonObject withDefaults(String kind, JsonObject written) {
    JsonObject spec = written.map("spec");
    if (kind.equals(Kinds.STATEFUL_SET)) {
      JsonObject template = spec.map("template");
      JsonObject filled = template.with("spec", pod(template.map("spec")));
      return written.with("spec", STATEFUL_SET.overlaidBy(spec).with("template", filled));
    }
    return kind.equals(Kinds.SERVICE) ? service(written, SERVICE.overlaidBy(spec)) : written;
  }

  /** Adds the PVC protection finalizer, which no field manager owns. */
  static JsonObject onCreate(String kind, JsonObject written) {
    if (!kind.equals(Kinds.PVC)) {
      return written;
    }
    JsonArray finalizers = JsonArray.of(JsonValue.of(PvcController.PROTECTION));
    return written.with("metadata", written.map("metadata").with("finalizers", finalizers));
  }

  /** Derives node ports from the name, and gives a LoadBalancer its address immediately. */
  private static JsonObject service(JsonObject written, JsonObject spec) {
    String type = spec.text("type").orElse("");
    String name = written.text("metadata", "name").orElse("");
    boolean inside = type.equals("ClusterIP");
    List<JsonValue> ports = new ArrayList<>();
    spec.list("ports")
        .maps()
        .forEach(
            port ->
                ports.add(inside ? port.without("nodePort") : port.with("nodePort", port(name))));
    JsonObject served = written.with("spec", spec.with("ports", JsonArray.of(ports)));
    JsonObject ingress = JsonObject.build().put("hostname", name + ".balancer.example").build();
    JsonObject balancer = JsonObject.build().put("ingress", JsonArray.of(ingress)).build();
    return type.equals("LoadBalancer")
        ? served.with("status", JsonObject.build().put("loadBalancer", balancer).build())
        : served.without("status");
  }

  private static JsonValue port(String name) {
    return JsonValue.of(LEAST_PORT + Math.floorMod(name.hashCode(), PORTS));
  }

  private static JsonObject pod(JsonObject spec) {
    List<JsonValue> containers = new ArrayList<>();
    spec.list("containers").maps().forEach(own -> containers.add(CONTAINER.overlaidBy(own)));
    return POD.overlaidBy(spec).with("containers", JsonArray.of(containers));
  }
}
