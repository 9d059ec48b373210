package io.acko.adapters.kubernetes;

import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.json.JsonValue;

/**
 * The built-in kinds that the operator writes, except Events. Each has variants that set, change
 * and omit fields.
 */
enum SampleObject {
  CLUSTER("acko.io/v1alpha1", "AerospikeCluster", "aerospikeclusters"),
  SERVICE("v1", "Service", "services"),
  CONFIG_MAP("v1", "ConfigMap", "configmaps"),
  STATEFUL_SET("apps/v1", "StatefulSet", "statefulsets"),
  BUDGET("policy/v1", "PodDisruptionBudget", "poddisruptionbudgets"),
  POD("v1", "Pod", "pods"),
  CLAIM("v1", "PersistentVolumeClaim", "persistentvolumeclaims"),
  NETWORK_POLICY("networking.k8s.io/v1", "NetworkPolicy", "networkpolicies"),
  SECRET("v1", "Secret", "secrets"),
  LEASE("coordination.k8s.io/v1", "Lease", "leases");

  private final String apiVersion;
  private final String kind;
  private final String plural;

  SampleObject(String apiVersion, String kind, String plural) {
    this.apiVersion = apiVersion;
    this.kind = kind;
    this.plural = plural;
  }

  ApiPath collection(String namespace) {
    return ApiPath.collection(namespace, apiVersion, plural);
  }

  JsonObject body(ApiCall call, String ownerUid) {
    JsonObjectBuilder metadata = JsonObject.build().put("name", call.name());
    if (call.form() % 2 == 1) {
      metadata.put("labels", texts("app", "x", "form", "f" + call.form()));
      metadata.put("annotations", texts("note", "n" + call.form()));
    }
    if (call.form() == 2) {
      metadata.put("labels", texts("app", "x"));
      metadata.put("ownerReferences", JsonArray.of(owner(ownerUid)));
    }
    return content(call)
        .overlaidBy(
            JsonObject.build()
                .put("apiVersion", apiVersion)
                .put("kind", kind)
                .put("metadata", metadata.build())
                .build());
  }

  private JsonObject content(ApiCall call) {
    int form = call.form();
    return switch (this) {
      case CLUSTER -> spec(cluster(form));
      case SERVICE -> spec(service(form));
      case CONFIG_MAP -> JsonObject.EMPTY.with("data", data(form));
      case SECRET -> JsonObject.build().put("type", "Opaque").put("data", encoded(form)).build();
      case STATEFUL_SET -> spec(statefulSet(form));
      case BUDGET -> spec(budget(form));
      case POD -> spec(pod(form, call.slot()));
      case CLAIM -> spec(claim(form));
      case NETWORK_POLICY -> spec(networkPolicy(form));
      case LEASE -> spec(lease(form));
    };
  }

  private static JsonObject spec(JsonObject spec) {
    return JsonObject.EMPTY.with("spec", spec);
  }

  private static JsonObject cluster(int form) {
    JsonObjectBuilder spec =
        JsonObject.build().put("size", 1 + form).put("image", "aerospike:ce-8.1.2.0");
    if (form == 3) {
      spec.put("paused", true);
    }
    return spec.build();
  }

  private static JsonObject service(int form) {
    JsonArray ports =
        switch (form) {
          case 0 -> JsonArray.of(port("service", 3000));
          case 1 -> JsonArray.of(port("service", 3000), port("info", 3003));
          case 2 -> JsonArray.of(port("fabric", 3001));
          default -> JsonArray.of(port("info", 3003), port("fabric", 3001));
        };
    return JsonObject.build()
        .put("clusterIP", "None")
        .put("publishNotReadyAddresses", true)
        .put("selector", form == 3 ? texts("app", "y", "rack", "1") : texts("app", "x"))
        .put("ports", ports)
        .build();
  }

  private static JsonObject port(String name, int number) {
    return JsonObject.build()
        .put("name", name)
        .put("port", number)
        .put("protocol", "TCP")
        .put("targetPort", number)
        .build();
  }

  private static JsonObject data(int form) {
    return switch (form) {
      case 0 -> texts("a", "1");
      case 1 -> texts("a", "2", "b", "1");
      case 2 -> texts("b", "2");
      default -> texts("a", "2", "c", "3");
    };
  }

  private static JsonObject encoded(int form) {
    return form % 2 == 0 ? texts("a", "MQ==") : texts("a", "Mg==", "b", "MQ==");
  }

  private static JsonObject statefulSet(int form) {
    JsonObject labels = texts("app", "set");
    JsonObject template =
        JsonObject.build()
            .put("metadata", JsonObject.EMPTY.with("labels", labels))
            .put("spec", JsonObject.EMPTY.with("containers", containers(form)))
            .build();
    return JsonObject.build()
        .put("replicas", 0)
        .put("serviceName", "x")
        .put("podManagementPolicy", form == 3 ? "OrderedReady" : "Parallel")
        .put("selector", JsonObject.EMPTY.with("matchLabels", labels))
        .put("template", template)
        .build();
  }

  private static JsonArray containers(int form) {
    JsonObjectBuilder server =
        JsonObject.build()
            .put("name", "aerospike-server")
            .put("image", "aerospike:" + (form == 1 ? "2" : "1"));
    if (form > 0) {
      server.put("env", JsonArray.of(variable("A", "" + form), variable("B", "1")));
    }
    JsonObject sidecar =
        JsonObject.build().put("name", "exporter").put("image", "exporter:1").build();
    return form == 2 ? JsonArray.of(server.build(), sidecar) : JsonArray.of(server.build());
  }

  private static JsonObject variable(String name, String value) {
    return JsonObject.build().put("name", name).put("value", value).build();
  }

  private static JsonObject budget(int form) {
    return JsonObject.build()
        .put("maxUnavailable", 1 + form % 2)
        .put("selector", JsonObject.EMPTY.with("matchLabels", texts("app", "none")))
        .build();
  }

  /** One pod is bound to a node, so its deletion waits for a kubelet. The other is not. */
  private static JsonObject pod(int form, int slot) {
    JsonObjectBuilder pod =
        JsonObject.build().put("schedulerName", "missing").put("containers", containers(form % 2));
    return slot == 0 ? pod.put("nodeName", ApiServerUnderTest.NODE).build() : pod.build();
  }

  /** Has no storage class, so it stays unbound. */
  private static JsonObject claim(int form) {
    return JsonObject.build()
        .put("accessModes", JsonArray.of(JsonValue.of("ReadWriteOnce")))
        .put("storageClassName", "")
        .put("volumeMode", "Filesystem")
        .put("resources", JsonObject.EMPTY.with("requests", texts("storage", 1 + form / 3 + "Gi")))
        .build();
  }

  private static JsonObject networkPolicy(int form) {
    JsonObject port =
        JsonObject.build().put("port", 3000 + form / 2).put("protocol", "TCP").build();
    return JsonObject.build()
        .put("podSelector", JsonObject.EMPTY.with("matchLabels", texts("app", "a" + form % 2)))
        .put("policyTypes", JsonArray.of(JsonValue.of("Ingress")))
        .put("ingress", JsonArray.of(JsonObject.EMPTY.with("ports", JsonArray.of(port))))
        .build();
  }

  private static JsonObject lease(int form) {
    return JsonObject.build()
        .put("holderIdentity", "one-" + form)
        .put("leaseDurationSeconds", 15)
        .build();
  }

  private static JsonObject owner(String uid) {
    return JsonObject.build()
        .put("apiVersion", "v1")
        .put("kind", "ConfigMap")
        .put("name", ApiServerUnderTest.OWNER)
        .put("uid", uid)
        .put("controller", true)
        .build();
  }

  private static JsonObject texts(String... pairs) {
    JsonObjectBuilder map = JsonObject.build();
    for (int i = 0; i < pairs.length; i += 2) {
      map.put(pairs[i], JsonValue.of(pairs[i + 1]));
    }
    return map.build();
  }
}
