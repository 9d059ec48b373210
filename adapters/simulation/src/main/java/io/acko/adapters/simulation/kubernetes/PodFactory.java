package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ObjectKind;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Creates the PVCs and the pod for one ordinal of a StatefulSet. */
final class PodFactory {
  private final ObjectStore store;
  private final Consumer<ObjectKey> refused;

  /**
   * Creates a factory.
   *
   * @param refused called with the StatefulSet when a create is refused, as by a quota
   */
  PodFactory(ObjectStore store, Consumer<ObjectKey> refused) {
    this.store = store;
    this.refused = refused;
  }

  /** Creates the pod and its missing PVCs, unless an old PVC is still terminating. */
  void createPod(StoredObject set, ObjectKey key, String revision, JsonObject template) {
    if (!createPvcs(set, key)) {
      return;
    }
    var _ = create(set, key, key, pod(set, key, revision, template));
  }

  /** Returns the Pod object for one ordinal. */
  static JsonObject pod(StoredObject set, ObjectKey key, String revision, JsonObject template) {
    List<JsonValue> volumes = new ArrayList<>(template.map("spec").list("volumes").items());
    for (JsonObject claim : set.spec().list("volumeClaimTemplates").maps()) {
      String volume = claim.text("metadata", "name").orElse("");
      volumes.add(
          JsonObject.build()
              .put("name", volume)
              .put(
                  "persistentVolumeClaim",
                  JsonObject.build().put("claimName", claimKey(key, claim).name()).build())
              .build());
    }
    JsonObject spec = template.map("spec").with("volumes", JsonArray.of(volumes));
    return template.with("spec", spec).with("metadata", metadata(set, key, revision, template));
  }

  /** Creates the missing PVCs. Returns false if one is terminating or cannot be created. */
  boolean createPvcs(StoredObject set, ObjectKey pod) {
    for (JsonObject claim : set.spec().list("volumeClaimTemplates").maps()) {
      ObjectKey key = claimKey(pod, claim);
      if (store.get(key).filter(StoredObject::terminating).isPresent()) {
        return false;
      }
      if (store.get(key).isEmpty() && !create(set, pod, key, claim(key, claim))) {
        return false;
      }
    }
    return true;
  }

  private static ObjectKey claimKey(ObjectKey pod, JsonObject claim) {
    return pod.sibling(Kinds.PVC, claim.text("metadata", "name").orElse("") + "-" + pod.name());
  }

  private boolean create(StoredObject set, ObjectKey pod, ObjectKey key, JsonObject object) {
    WriteResponse response = store.create(StoreWriter.STATEFUL_SET_CONTROLLER, key, object);
    if (response instanceof WriteResponse.Rejected rejected && rejected.code() != 409) {
      refused.accept(set.key());
      record(set, pod, "Warning", "FailedCreate", "failed error: " + rejected.message());
    } else if (response instanceof WriteResponse.Accepted && store.get(eventKey(pod)).isPresent()) {
      record(set, pod, "Normal", "SuccessfulCreate", "successful");
    }
    return response instanceof WriteResponse.Accepted;
  }

  /**
   * Creates or updates the single Event of a pod. A pod has an Event only after a failed creation.
   */
  private void record(StoredObject set, ObjectKey pod, String type, String reason, String result) {
    JsonObject event =
        JsonObject.build()
            .put("type", type)
            .put("reason", reason)
            .put(
                "message",
                "create Pod " + pod.name() + " in StatefulSet " + set.key().name() + " " + result)
            .put("involvedObject", JsonObject.of("uid", set.uid().text()))
            .build();
    StoreWriter by = StoreWriter.STATEFUL_SET_CONTROLLER;
    var _ =
        store.get(eventKey(pod)).isPresent()
            ? store.edit(by, eventKey(pod), WriteCondition.ANY, _ -> event)
            : store.create(by, eventKey(pod), event);
  }

  private static ObjectKey eventKey(ObjectKey pod) {
    return pod.sibling(Kinds.EVENT, pod.name() + ".create");
  }

  private static JsonObject claim(ObjectKey key, JsonObject template) {
    JsonObject metadata =
        template
            .map("metadata")
            .with("name", JsonValue.of(key.name()))
            .with("namespace", JsonValue.of(key.namespace()));
    return template.with("metadata", metadata);
  }

  private static JsonObject metadata(
      StoredObject set, ObjectKey key, String revision, JsonObject template) {
    TreeMap<String, String> labels = new TreeMap<>(template.map("metadata").map("labels").texts());
    labels.put(ControllerRevisions.LABEL, revision);
    labels.put("statefulset.kubernetes.io/pod-name", key.name());
    JsonObject owner =
        JsonObject.build()
            .put("apiVersion", ObjectKind.STATEFUL_SET.apiVersion())
            .put("kind", Kinds.STATEFUL_SET)
            .put("name", set.key().name())
            .put("uid", set.uid().text())
            .put("controller", true)
            .build();
    return template
        .map("metadata")
        .with("name", JsonValue.of(key.name()))
        .with("namespace", JsonValue.of(key.namespace()))
        .with("labels", JsonObject.ofTexts(labels))
        .with("ownerReferences", JsonArray.of(owner));
  }
}
