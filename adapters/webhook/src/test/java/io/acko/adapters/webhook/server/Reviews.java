package io.acko.adapters.webhook.server;

import io.acko.domain.Clusters;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.json.JsonValue;

/** Builds AdmissionReview requests as the API server sends them. */
final class Reviews {
  static final String UID = "705ab4f5-6393-11e8-b7cc-42010a800002";

  private Reviews() {}

  static JsonObject of(String operation, String kind, JsonValue object, JsonValue before) {
    return review(request(operation, kind).put("object", object).put("oldObject", before).build());
  }

  static JsonObject creation(JsonObject cluster) {
    return of("CREATE", "AerospikeCluster", cluster, JsonNull.NULL);
  }

  static JsonObject update(JsonObject cluster, JsonObject before) {
    return of("UPDATE", "AerospikeCluster", cluster, before);
  }

  static JsonObject deletion(JsonObject cluster) {
    return of("DELETE", "AerospikeCluster", JsonNull.NULL, cluster);
  }

  static JsonObject creationOfTemplate() {
    JsonObject template =
        JsonObject.build()
            .put("apiVersion", "acko.io/v1alpha1")
            .put("kind", "AerospikeClusterTemplate")
            .put("metadata", JsonObject.build().put("name", "small").build())
            .put("spec", JsonObject.build().put("size", 3).build())
            .build();
    return of("CREATE", "AerospikeClusterTemplate", template, JsonNull.NULL);
  }

  /** Returns a Scale object. The API server omits zero replicas. */
  static JsonObject scale(int replicas) {
    JsonObjectBuilder spec = JsonObject.build();
    if (replicas != 0) {
      spec.put("replicas", replicas);
    }
    JsonObject scale =
        JsonObject.build()
            .put("apiVersion", "autoscaling/v1")
            .put("kind", "Scale")
            .put("metadata", metadata().with("uid", JsonValue.of(Clusters.UID.text())))
            .put("spec", spec.build())
            .build();
    JsonObject kind =
        JsonObject.build()
            .put("group", "autoscaling")
            .put("version", "v1")
            .put("kind", "Scale")
            .build();
    return review(
        request("UPDATE", "Scale")
            .put("kind", kind)
            .put("subResource", "scale")
            .put("object", scale)
            .put("oldObject", scale)
            .build());
  }

  static JsonObject cluster(JsonObject spec) {
    return JsonObject.build()
        .put("apiVersion", "acko.io/v1alpha1")
        .put("kind", "AerospikeCluster")
        .put("metadata", metadata())
        .put("spec", spec)
        .build();
  }

  static JsonObject cluster(int size) {
    return cluster(Clusters.specDocument(size));
  }

  private static JsonObject metadata() {
    return JsonObject.build()
        .put("name", Clusters.KEY.name())
        .put("namespace", Clusters.KEY.namespace())
        .build();
  }

  private static JsonObjectBuilder request(String operation, String kind) {
    return JsonObject.build()
        .put("uid", UID)
        .put(
            "kind",
            JsonObject.build()
                .put("group", "acko.io")
                .put("version", "v1alpha1")
                .put("kind", kind)
                .build())
        .put("name", Clusters.KEY.name())
        .put("namespace", Clusters.KEY.namespace())
        .put("operation", operation)
        .put("userInfo", JsonObject.build().put("username", "admin").build())
        .put("dryRun", false);
  }

  private static JsonObject review(JsonObject request) {
    return JsonObject.build()
        .put("apiVersion", "admission.k8s.io/v1")
        .put("kind", "AdmissionReview")
        .put("request", request)
        .build();
  }
}
