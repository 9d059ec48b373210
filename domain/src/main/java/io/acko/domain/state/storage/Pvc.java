package io.acko.domain.state.storage;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.Quantity;
import io.acko.domain.json.Timestamps;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.Storage;
import io.acko.domain.spec.Uid;
import io.acko.domain.spec.Volume;
import io.acko.domain.spec.VolumeSource;
import io.acko.domain.state.topology.RackTopology;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A PVC that belongs to this cluster.
 *
 * @param statefulSet the name of the StatefulSet that created it
 * @param ordinal the ordinal of its pod
 */
public record Pvc(ObservedObject object, String volume, int rack, String statefulSet, int ordinal) {

  /** Returns the name of its pod, which need not exist. */
  public String pod() {
    return statefulSet + "-" + ordinal;
  }

  /** Returns whether the PVC is labelled with the cluster's UID. */
  public boolean isMarkedBy(Uid cluster) {
    return ClusterPvcs.clusterUid(object).equals(Optional.of(cluster.text()));
  }

  /**
   * Returns whether the PVC is labelled with the UID of another cluster, such as a deleted cluster.
   */
  public boolean isOfOtherCluster(Uid cluster) {
    return ClusterPvcs.clusterUid(object).isPresent() && !isMarkedBy(cluster);
  }

  /** Returns whether a PVC has never had a volume. */
  public static boolean isUnbound(ObservedObject pvc) {
    return pvc.body().text("status", "phase").orElse("Pending").equals("Pending")
        && pvc.body().text("spec", "volumeName").orElse("").isEmpty();
  }

  /** Returns whether its phase is Bound. */
  public boolean isBound() {
    return object.body().text("status", "phase").equals(Optional.of("Bound"));
  }

  /** Returns the name of its PersistentVolume; empty if it is not bound. */
  public Optional<String> volumeName() {
    return object.body().text("spec", "volumeName").filter(name -> !name.isEmpty());
  }

  /**
   * Returns whether this PVC would be erased before its first use if its StatefulSet recreated it.
   */
  public boolean isErasedWhenNew(ObservedCluster observed) {
    return RackTopology.of(observed)
        .forRack(rack)
        .flatMap(set -> VolumeInitMarker.on(set.object()))
        .flatMap(mark -> mark.firstState(volume))
        .isPresent();
  }

  /**
   * Returns whether this PVC is bound to the volume of an earlier PVC, and so has its data. The
   * proof is the volume's name: a dynamically provisioned volume is named after the UID of its
   * first PVC. Other names prove nothing, because a local volume keeps its name when it is erased.
   */
  public boolean hasDataOf(Uid earlier, ObservedCluster observed) {
    return !object.uid().equals(earlier)
        && isBound()
        && volumeName().filter(name -> name.endsWith("-" + earlier.text())).isPresent()
        && !isErasedWhenNew(observed);
  }

  /** Returns its volume in the spec; empty if the rack or volume was removed. */
  public Optional<Volume> volumeIn(ClusterSpec spec) {
    return spec.rack(rack)
        .map((Rack one) -> spec.storageOf(one))
        .flatMap(storage -> storage.pvcVolume(volume));
  }

  /**
   * Returns {@code cascadeDelete} from the spec, or from the PVC's annotation if the rack or volume
   * was removed.
   */
  public boolean isCascadeDeleted(ClusterSpec spec) {
    return volumeIn(spec)
        .map(Volume::cascadeDelete)
        .orElseGet(() -> object.annotation(ObjectNames.CASCADE_DELETE).equals(Optional.of("true")));
  }

  /** Returns its storage class; the empty string if it has none. */
  public String storageClass() {
    return object.body().text("spec", "storageClassName").orElse("");
  }

  /** Returns the requested size as a Kubernetes quantity. The volume can be larger or smaller. */
  public String requested() {
    return object.body().text("spec", "resources", "requests", "storage").orElse("");
  }

  /** Returns the size of its volume as a Kubernetes quantity; the empty string if it is unknown. */
  public String capacity() {
    return object.body().text("status", "capacity", "storage").orElse("");
  }

  /**
   * Returns whether the volume may be smaller than required. Only PVCs that a pod uses, or will use
   * after a hibernation, count.
   */
  public boolean isTooSmall(ObservedCluster observed) {
    return isBound()
        && needsMoreThan(observed, capacity())
        && RackTopology.of(observed)
            .forRack(rack)
            .filter(set -> ordinal < set.retainedReplicas())
            .isPresent();
  }

  /**
   * Returns the size that the PVC should request, as a Kubernetes quantity.
   *
   * <p>The request changes only if the volume is smaller than the spec requires. A local volume is
   * often larger than the request, and its StorageClass allows no expansion. The API server would
   * refuse a higher request for such a volume, even if the volume already has that size.
   *
   * <p>A request is lowered only to correct a failed expansion.
   */
  public String nextRequest(ObservedCluster observed) {
    if (!isBound()) {
      return requested();
    }
    return desiredSize(observed)
        .filter(desired -> Quantity.isLarger(desired, capacity()))
        .filter(desired -> Quantity.isLarger(desired, requested()) || resizeError().isPresent())
        .orElse(requested());
  }

  /** Returns the size in the spec as a Kubernetes quantity; empty if it does not apply. */
  private Optional<String> desiredSize(ObservedCluster observed) {
    boolean followsSpec = observed.spec().rack(rack).isPresent() || isTooSmall(observed);
    return followsSpec
            && storage(observed).pvcVolume(volume).map(Volume::source).orElse(null)
                instanceof VolumeSource.PvcTemplate desired
        ? Optional.of(desired.size())
        : Optional.empty();
  }

  /**
   * Returns whether the spec makes the data files on this PVC larger than they are in the ConfigMap
   * or in the applied spec.
   */
  public boolean getsLargerFiles(ObservedCluster observed) {
    List<NamespaceStorage> applied =
        observed
            .resource()
            .appliedSpec()
            .flatMap(
                spec ->
                    spec.rack(rack).map(one -> NamespaceStorage.of(spec, one, observed.names())))
            .orElse(List.of());
    return Stream.of(applied, NamespaceStorage.inConfigMap(observed, rack, storage(observed)))
            .filter(namespaces -> !namespaces.isEmpty())
            .map(this::fileBytes)
            .reduce(BigInteger::min)
            .orElse(BigInteger.ZERO)
            .compareTo(desiredFileBytes(observed))
        < 0;
  }

  /**
   * Returns whether the PVC must be larger than this size. A rack that was removed from the spec
   * normally keeps its volume sizes. Its pods still get the new configuration, however, so larger
   * data files must fit.
   */
  private boolean needsMoreThan(ObservedCluster observed, String size) {
    return observed.spec().rack(rack).isPresent()
        ? desiredSize(observed).filter(desired -> Quantity.isLarger(desired, size)).isPresent()
        : Quantity.isLarger(desiredFileBytes(observed).toString(), size)
            && getsLargerFiles(observed);
  }

  private Storage storage(ObservedCluster observed) {
    return observed.spec().storageOf(observed.resource().rack(rack));
  }

  private BigInteger desiredFileBytes(ObservedCluster observed) {
    return fileBytes(
        NamespaceStorage.of(observed.spec(), observed.resource().rack(rack), observed.names()));
  }

  private BigInteger fileBytes(List<NamespaceStorage> namespaces) {
    return namespaces.stream()
        .map(one -> one.bytesOn(volume))
        .reduce(BigInteger.ZERO, BigInteger::add);
  }

  /**
   * Returns whether the volume has been expanded, but its file system grows only when it is mounted
   * again. That is assumed if the kubelet has neither resized the file system nor reported an error
   * within five minutes.
   */
  public boolean growsAtNextMount(ObservedCluster observed, Instant now) {
    String allocated =
        object.body().text("status", "allocatedResources", "storage").orElse(requested());
    return condition("FileSystemResizePending")
            .flatMap(one -> one.text("lastTransitionTime"))
            .flatMap(Timestamps::parse)
            .filter(now.minus(Duration.ofMinutes(5))::isAfter)
            .isPresent()
        && resizeError().isEmpty()
        && !needsMoreThan(observed, allocated);
  }

  /**
   * Returns why the storage driver has not expanded the volume, from the PVC conditions that
   * Kubernetes 1.32 reports.
   */
  public Optional<String> resizeError() {
    return condition("ControllerResizeError")
        .or(() -> condition("NodeResizeError"))
        .map(one -> one.text("message").orElse("the resize failed"));
  }

  /**
   * Describes the progress of an expansion. The target size comes from the spec, because the PVC
   * may not request that size yet.
   */
  public String describeSize(ObservedCluster observed) {
    return "PVC %s has %s of %s%s"
        .formatted(
            object.ref().name(),
            capacity(),
            desiredSize(observed).orElse(requested()),
            resizeError().map(": "::concat).orElse(""));
  }

  private Optional<JsonObject> condition(String type) {
    return object
        .body()
        .objects("status", "conditions")
        .filter(one -> one.has("type", type) && one.has("status", "True"))
        .findFirst();
  }
}
