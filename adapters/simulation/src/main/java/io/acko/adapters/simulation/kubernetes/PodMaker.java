package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.cluster.ObjectKind;
import io.acko.domain.document.ListValue;
import io.acko.domain.document.MapValue;
import io.acko.domain.document.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Makes the claims and then the pod of one ordinal of a StatefulSet. */
final class PodMaker {
  private final Store store;
  private final Consumer<ObjectKey> forbidden;

  /**
   * @param forbidden told of the set for which something may not be made, as over a quota
   */
  PodMaker(Store store, Consumer<ObjectKey> forbidden) {
    this.store = store;
    this.forbidden = forbidden;
  }

  /** Makes what is missing; nothing while an old claim is on its way out. */
  void make(StoredObject set, ObjectKey key, String revision, MapValue template) {
    if (!makeClaims(set, key)) {
      return;
    }
    List<Value> volumes = new ArrayList<>(template.map("spec").list("volumes").items());
    for (MapValue claim : set.spec().list("volumeClaimTemplates").maps()) {
      String volume = claim.text("metadata", "name").orElse("");
      volumes.add(
          MapValue.build()
              .put("name", volume)
              .put(
                  "persistentVolumeClaim",
                  MapValue.build().put("claimName", claimKey(key, claim).name()).build())
              .build());
    }
    MapValue spec = template.map("spec").with("volumes", ListValue.of(volumes));
    MapValue pod =
        template.with("spec", spec).with("metadata", metadata(set, key, revision, template));
    var _ = create(set, key, pod);
  }

  /** Makes the claims that a pod lacks; false if one is on its way out or cannot be made. */
  boolean makeClaims(StoredObject set, ObjectKey pod) {
    for (MapValue claim : set.spec().list("volumeClaimTemplates").maps()) {
      ObjectKey key = claimKey(pod, claim);
      if (store.get(key).filter(StoredObject::terminating).isPresent()) {
        return false;
      }
      if (store.get(key).isEmpty() && !create(set, key, claim(key, claim))) {
        return false;
      }
    }
    return true;
  }

  private static ObjectKey claimKey(ObjectKey pod, MapValue claim) {
    return pod.beside(Kinds.CLAIM, claim.text("metadata", "name").orElse("") + "-" + pod.name());
  }

  private boolean create(StoredObject set, ObjectKey key, MapValue object) {
    ApiAnswer answer = store.create(Actor.STATEFUL_SET_CONTROLLER, key, object);
    if (answer instanceof ApiAnswer.Refused refused && refused.code() == 403) {
      forbidden.accept(set.key());
    }
    return answer instanceof ApiAnswer.Accepted;
  }

  private static MapValue claim(ObjectKey key, MapValue template) {
    MapValue metadata =
        template
            .map("metadata")
            .with("name", Value.of(key.name()))
            .with("namespace", Value.of(key.namespace()));
    return template.with("metadata", metadata);
  }

  private static MapValue metadata(
      StoredObject set, ObjectKey key, String revision, MapValue template) {
    TreeMap<String, String> labels = new TreeMap<>(template.map("metadata").map("labels").texts());
    labels.put(Revisions.LABEL, revision);
    labels.put("statefulset.kubernetes.io/pod-name", key.name());
    MapValue owner =
        MapValue.build()
            .put("apiVersion", ObjectKind.STATEFUL_SET.apiVersion())
            .put("kind", Kinds.STATEFUL_SET)
            .put("name", set.key().name())
            .put("uid", set.uid().text())
            .put("controller", true)
            .build();
    return template
        .map("metadata")
        .with("name", Value.of(key.name()))
        .with("namespace", Value.of(key.namespace()))
        .with("labels", MapValue.ofTexts(labels))
        .with("ownerReferences", ListValue.of(owner));
  }
}
