package io.acko.domain.manifest;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.state.topology.RackStatefulSet;
import java.util.stream.Stream;

/**
 * Builds the pod that the StatefulSet controller would create in place of a stopped pod. Before the
 * operator stops a pod, it sends this successor as a dry run, to check that the API server would
 * admit it.
 *
 * <p>The pod consists of the stored template, and the labels, host name and volumes that the
 * controller adds (Kubernetes 1.34).
 */
public final class SuccessorPod {
  private SuccessorPod() {}

  /** Returns the Pod object. The StatefulSet's replica count must include the pod. */
  public static JsonObject of(RackStatefulSet set, String pod, String namespace) {
    JsonObject spec = set.object().body().map("spec");
    JsonObject template = spec.map("template");
    JsonObject identity =
        JsonObject.build()
            .put("name", pod)
            .put("generateName", set.name() + "-")
            .put("namespace", namespace)
            .put("labels", labels(set, pod))
            .put("ownerReferences", JsonArray.of(owner(set)))
            .build();
    JsonObject additions =
        JsonObject.build()
            .put("hostname", pod)
            .putText("subdomain", spec.text("serviceName"))
            .put("volumes", volumes(set.object().body(), pod))
            .build();
    return JsonObject.build()
        .put("apiVersion", "v1")
        .put("kind", "Pod")
        .put("metadata", template.map("metadata").overlaidBy(identity))
        .put("spec", template.map("spec").overlaidBy(additions))
        .build();
  }

  /**
   * Returns the first pod of a StatefulSet that may not exist yet, so that a dry run can validate
   * the pod template. Up to Kubernetes 1.33, the API server does not validate the pod spec of a
   * StatefulSet. Later versions still check some fields only in a pod.
   */
  public static JsonObject first(JsonObject statefulSet) {
    JsonObject template = statefulSet.map("spec").map("template");
    String name = statefulSet.text("metadata", "name").orElseThrow() + "-0";
    return JsonObject.build()
        .put("apiVersion", "v1")
        .put("kind", "Pod")
        .put("metadata", template.map("metadata").with("name", JsonValue.of(name)))
        .put("spec", template.map("spec").with("volumes", volumes(statefulSet, name)))
        .build();
  }

  /**
   * Returns whether the pod mounts a Secret or a ConfigMap of the user, or takes environment
   * variables from one.
   */
  public static boolean readsObjectsOfUser(JsonObject podSpec) {
    boolean mounts =
        podSpec
            .objects("volumes")
            .filter(volume -> !volume.has("name", VolumeLayout.CONFIG_MAP_VOLUME))
            .anyMatch(
                volume -> Stream.of("secret", "configMap", "projected").anyMatch(volume::has));
    return mounts
        || Stream.of("initContainers", "containers")
            .flatMap(podSpec::objects)
            .anyMatch(SuccessorPod::takesVariablesFromObjects);
  }

  private static boolean takesVariablesFromObjects(JsonObject container) {
    return container.objects("envFrom").findAny().isPresent()
        || container
            .objects("env")
            .map(variable -> variable.map("valueFrom"))
            .anyMatch(source -> source.has("secretKeyRef") || source.has("configMapKeyRef"));
  }

  private static JsonObject labels(RackStatefulSet set, String pod) {
    return JsonObject.build()
        .put("statefulset.kubernetes.io/pod-name", pod)
        .put("apps.kubernetes.io/pod-index", String.valueOf(set.pods().indexOf(pod)))
        .putText("controller-revision-hash", set.object().body().text("status", "updateRevision"))
        .build();
  }

  /**
   * Returns the owner reference. It omits {@code blockOwnerDeletion}, for which the operator would
   * need another permission.
   */
  private static JsonObject owner(RackStatefulSet set) {
    return JsonObject.build()
        .put("apiVersion", ObjectKind.STATEFUL_SET.apiVersion())
        .put("kind", ObjectKind.STATEFUL_SET.kind())
        .put("name", set.name())
        .put("uid", set.object().uid().text())
        .put("controller", true)
        .build();
  }

  private static JsonArray volumes(JsonObject statefulSet, String pod) {
    Stream<JsonObject> claims =
        statefulSet
            .objects("spec", "volumeClaimTemplates")
            .flatMap(template -> template.text("metadata", "name").stream())
            .map(
                volume ->
                    JsonObject.of("name", volume)
                        .with(
                            "persistentVolumeClaim",
                            JsonObject.of("claimName", ObjectNames.pvc(volume, pod).name())));
    Stream<JsonObject> others = statefulSet.objects("spec", "template", "spec", "volumes");
    return JsonArray.of(Stream.concat(claims, others).toList());
  }
}
