package io.acko.domain.state.storage;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.Quantity;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.Volume;
import io.acko.domain.spec.VolumeSource;
import io.acko.domain.state.topology.RackStatefulSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides whether the storage of a rack can still be corrected, because no server has used it.
 *
 * <p>With a mistyped StorageClass, for example, the PVCs are never bound and no pod starts. The PVC
 * templates of a StatefulSet are immutable, so the operator applies the correction by replacing the
 * StatefulSet and the unbound PVCs.
 */
public record UnusedStorage(ObservedCluster observed, Rack rack) {

  /** Returns the IDs of the racks whose storage may be changed in any way. */
  public static Set<Integer> racks(ObservedCluster observed) {
    return observed.spec().racks().stream()
        .filter(rack -> new UnusedStorage(observed, rack).coversRack())
        .map(Rack::id)
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Returns whether the storage of the whole rack is unused, because none of its pods can have
   * started. One unbound PVC is enough to keep a pod from starting. The pod's other PVCs may
   * therefore be bound, but the bound PVCs must be compatible with the spec.
   */
  public boolean coversRack() {
    if (observed.resource().isHibernatedOrResuming()
        || observed.pods().stream()
            .anyMatch(pod -> pod.rack() == rack.id() && pod.nodeName().isPresent())
        || observed.resource().appliedSpec().flatMap(spec -> spec.rack(rack.id())).isPresent()) {
      return false;
    }
    return podNames()
        .allMatch(pod -> pvcsOf(pod).allMatch(Pvc::isUnbound) || isPartlyBoundAsSpecified(pod));
  }

  private boolean isPartlyBoundAsSpecified(String pod) {
    return pvcsOf(pod).anyMatch(Pvc::isUnbound)
        && pvcsOf(pod).filter(pvc -> !Pvc.isUnbound(pvc)).allMatch(pvc -> canKeep(pvc, pod));
  }

  /** Returns whether the PVC templates of a StatefulSet differ from the spec. */
  public boolean differsFrom(RackStatefulSet set) {
    List<JsonObject> templates =
        set.object().body().objects("spec", "volumeClaimTemplates").toList();
    return templates.size() != observed.spec().storageOf(rack).pvcVolumes().size()
        || templates.stream()
            .anyMatch(one -> differs(one.text("metadata", "name").orElse(""), one));
  }

  /**
   * Returns the PVCs that were never bound and differ from the spec. This includes the PVCs of a
   * former cluster with the same name. A PVC that a user has prepared is left out.
   */
  public List<ObservedObject> outdatedPvcs() {
    return podNames()
        .flatMap(
            pod ->
                pvcsOf(pod)
                    .filter(Pvc::isUnbound)
                    .filter(pvc -> differs(volume(pvc, pod), pvc.body())))
        .filter(pvc -> ClusterPvcs.clusterUid(pvc).isPresent())
        .filter(pvc -> !awaitsData(pvc))
        .toList();
  }

  /**
   * Returns whether the PVC is unbound only because it is being restored or cloned. A PVC that
   * Velero restores has its original labels, so it looks like a PVC of the operator. It stays
   * unbound until Velero has copied its data.
   */
  private static boolean awaitsData(ObservedObject pvc) {
    return pvc.body().at("spec", "dataSource").isPresent()
        || pvc.body().at("spec", "dataSourceRef").isPresent()
        || pvc.label("velero.io/restore-name").isPresent();
  }

  private boolean differs(String volume, JsonObject claim) {
    JsonObject spec = claim.map("spec");
    Optional<VolumeSource.PvcTemplate> template = template(volume);
    if (template.isEmpty()) {
      return true;
    }

    VolumeSource.PvcTemplate desired = template.get();
    return !canKeep(desired, spec)
        || !desired.storageClass().equals(spec.nonEmptyText("storageClassName"))
        || !Quantity.same(desired.size(), spec.text("resources", "requests", "storage").orElse(""));
  }

  private boolean canKeep(ObservedObject pvc, String pod) {
    Optional<VolumeSource.PvcTemplate> desired = template(volume(pvc, pod));
    return desired.isPresent() && canKeep(desired.get(), pvc.body().map("spec"));
  }

  /**
   * Returns whether a bound PVC is compatible with the template. The size is not compared, because
   * a PVC can grow. If the template names no class, the default class that Kubernetes has assigned
   * is accepted.
   */
  private static boolean canKeep(VolumeSource.PvcTemplate desired, JsonObject spec) {
    return desired.storageClass().stream().allMatch(name -> spec.has("storageClassName", name))
        && desired.mode().equals(spec.text("volumeMode").orElse("Filesystem"))
        && desired.accessModes().equals(spec.list("accessModes"))
        && desired.selector().equals(spec.get("selector"));
  }

  private Optional<VolumeSource.PvcTemplate> template(String volume) {
    return observed
        .spec()
        .storageOf(rack)
        .pvcVolume(volume)
        .map(Volume::source)
        .map(VolumeSource.PvcTemplate.class::cast);
  }

  private Stream<String> podNames() {
    return IntStream.range(0, ClusterSpec.MAX_SIZE)
        .mapToObj(ordinal -> observed.names().pod(rack.id(), ordinal));
  }

  private Stream<ObservedObject> pvcsOf(String pod) {
    return observed
        .objects(ObjectKind.PERSISTENT_VOLUME_CLAIM)
        .filter(pvc -> pvc.ref().name().endsWith("-" + pod));
  }

  private static String volume(ObservedObject pvc, String pod) {
    String name = pvc.ref().name();
    return name.substring(0, name.length() - pod.length() - 1);
  }
}
