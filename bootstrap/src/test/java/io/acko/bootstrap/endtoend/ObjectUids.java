package io.acko.bootstrap.endtoend;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Snapshots the UIDs in a namespace, to detect deleted or recreated objects. */
final class ObjectUids {
  private ObjectUids() {}

  /** Returns the UID of every relevant object. */
  static SortedMap<String, String> of(OperatorFixture rig, String space) {
    SortedMap<String, String> found = new TreeMap<>();
    Stream.of(
            rig.client.pods().inNamespace(space).list().getItems(),
            rig.client.apps().statefulSets().inNamespace(space).list().getItems(),
            rig.client.persistentVolumeClaims().inNamespace(space).list().getItems(),
            rig.client.configMaps().inNamespace(space).list().getItems(),
            rig.client.services().inNamespace(space).list().getItems(),
            rig.client.policy().v1().podDisruptionBudget().inNamespace(space).list().getItems())
        .flatMap(List::stream)
        .map(HasMetadata.class::cast)
        .filter(object -> !object.getMetadata().getName().startsWith("kube-"))
        .forEach(
            object ->
                found.put(
                    object.getKind() + "/" + object.getMetadata().getName(),
                    object.getMetadata().getUid()));
    return found;
  }
}
