package io.acko.adapters.contracts;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.Manifest;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import java.util.Map;

/** Test objects for the port contracts. */
final class Fixtures {
  private Fixtures() {}

  /** Returns the reference to the ConfigMap of rack 0. */
  static ObjectRef settings(ClusterResource owner) {
    return owner.names().configMap(0);
  }

  static Manifest configMap(ClusterResource owner, Map<String, String> data) {
    return Manifest.owned(
        owner,
        settings(owner),
        owner.names().labels(),
        JsonObject.EMPTY,
        JsonObject.EMPTY.with("data", JsonObject.ofTexts(data)));
  }

  /** Returns a ConfigMap with the cluster's name and labels but no owner. */
  static Manifest unownedConfigMap(ClusterResource owner) {
    JsonObject metadata =
        JsonObject.build()
            .put("name", settings(owner).name())
            .put("namespace", owner.key().namespace())
            .put("labels", JsonObject.ofTexts(owner.names().selector()))
            .build();
    return new Manifest(
        settings(owner),
        JsonObject.build()
            .put("apiVersion", ObjectKind.CONFIG_MAP.apiVersion())
            .put("kind", ObjectKind.CONFIG_MAP.kind())
            .put("metadata", metadata)
            .put("data", JsonObject.ofTexts(Map.of("whose", "a stranger's")))
            .build());
  }

  /** Returns a PVC as a StatefulSet creates it. */
  static Manifest pvc(ClusterResource owner) {
    ObjectRef ref = ObjectNames.pvc("data", owner.names().pod(0, 0));
    JsonObject requests = JsonObject.build().put("storage", "1Gi").build();
    return new Manifest(
        ref,
        JsonObject.build()
            .put("apiVersion", ref.kind().apiVersion())
            .put("kind", ref.kind().kind())
            .put(
                "metadata",
                JsonObject.build()
                    .put("name", ref.name())
                    .put("namespace", owner.key().namespace())
                    .put("labels", JsonObject.ofTexts(owner.names().labels()))
                    .build())
            .put(
                "spec",
                JsonObject.build()
                    .put("accessModes", JsonArray.of(JsonValue.of("ReadWriteOnce")))
                    .put("resources", JsonObject.build().put("requests", requests).build())
                    .build())
            .build());
  }

  /** Returns a StatefulSet without pods. See {@link ContractEnvironment#createPod}. */
  static Manifest statefulSet(ClusterResource owner) {
    JsonObject labels = JsonObject.ofTexts(owner.names().selector());
    JsonObject container =
        JsonObject.build()
            .put("name", ObjectNames.SERVER_CONTAINER)
            .put("image", "aerospike:ce-8.1.2.0")
            .build();
    JsonObject template =
        JsonObject.build()
            .put("metadata", JsonObject.EMPTY.with("labels", labels))
            .put("spec", JsonObject.EMPTY.with("containers", JsonArray.of(container)))
            .build();
    JsonObject spec =
        JsonObject.build()
            .put("replicas", 0)
            .put("podManagementPolicy", "Parallel")
            .put("serviceName", owner.key().name())
            .put("updateStrategy", JsonObject.EMPTY.with("type", JsonValue.of("OnDelete")))
            .put("selector", JsonObject.EMPTY.with("matchLabels", labels))
            .put("template", template)
            .build();
    return Manifest.owned(
        owner,
        owner.names().statefulSet(0),
        owner.names().labels(),
        JsonObject.EMPTY,
        JsonObject.EMPTY.with("spec", spec));
  }
}
