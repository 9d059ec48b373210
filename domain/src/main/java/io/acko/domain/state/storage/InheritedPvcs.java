package io.acko.domain.state.storage;

import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.topology.RackTopology;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The PVCs that a deleted cluster has left to a new cluster of the same name, in the racks that
 * have no StatefulSet yet.
 *
 * <p>Each of these PVCs may have the only copy of some records, so the new cluster needs all their
 * pods, even if its spec has a smaller size or other racks:
 *
 * <ul>
 *   <li>A rack of the spec starts with all its former pods. An ordinary scale-down then removes the
 *       surplus pods.
 *   <li>The implicit rack 0 does the same if the spec lists other racks, because a spec cannot list
 *       rack 0 together with them.
 *   <li>Any other rack may have had its own storage settings, which the operator cannot guess. Its
 *       PVCs are {@link #unused}, and the user must put the rack back.
 * </ul>
 *
 * <p>A PVC that is marked as stale is not inherited, because its pod was removed in order.
 */
public final class InheritedPvcs {
  private final ObservedCluster observed;
  private final List<Pvc> pvcs;

  private InheritedPvcs(ObservedCluster observed, List<Pvc> pvcs) {
    this.observed = observed;
    this.pvcs = pvcs;
  }

  /** Finds the PVCs. There are none once the cluster has rolled out a spec. */
  public static InheritedPvcs of(ObservedCluster observed) {
    if (observed.status().appliedSpec().isPresent()) {
      return new InheritedPvcs(observed, List.of());
    }
    Pattern name =
        Pattern.compile(
            "(.+)-(" + Pattern.quote(observed.resource().key().name()) + "-(\\d+))-(\\d)");
    RackTopology topology = RackTopology.of(observed);
    return new InheritedPvcs(
        observed,
        observed
            .objects(ObjectKind.PERSISTENT_VOLUME_CLAIM)
            .filter(ClusterPvcs::mayHaveCurrentData)
            .flatMap(object -> parse(name, object).stream())
            .filter(pvc -> awaitsStatefulSet(observed, topology, pvc.rack()))
            .toList());
  }

  /** Returns how many former pods the rack's new StatefulSet must start. */
  public int replicas(int rack) {
    boolean canStart =
        observed.spec().rack(rack).isPresent()
            || (rack == Rack.IMPLICIT.id() && storesRecordsOnPvcs(Rack.IMPLICIT));
    return pvcs.stream()
        .filter(pvc -> canStart && pvc.rack() == rack && isTracked(pvc))
        .mapToInt(pvc -> pvc.ordinal() + 1)
        .max()
        .orElse(0);
  }

  /** Returns the former pods that are about to start. */
  public List<String> pods() {
    return racks().stream().flatMap(rack -> pods(rack.id()).stream()).toList();
  }

  /** Returns the former pods of one rack that are about to start. */
  public List<String> pods(int rack) {
    return IntStream.range(0, replicas(rack))
        .mapToObj(ordinal -> observed.names().pod(rack, ordinal))
        .toList();
  }

  /** Returns the implicit rack, if it must start although the spec lists other racks. */
  public Optional<Rack> unlistedRack() {
    return Optional.of(Rack.IMPLICIT)
        .filter(rack -> observed.spec().rack(rack.id()).isEmpty() && replicas(rack.id()) > 0);
  }

  /** Returns whether the rack with this ID is the {@link #unlistedRack}. */
  public boolean isUnlistedRack(int id) {
    return unlistedRack().filter(rack -> rack.id() == id).isPresent();
  }

  /**
   * Returns whether the first StatefulSet must wait for the ConfigMap of a rack with PVCs. If only
   * some StatefulSets can then be created, the ConfigMaps show which racks are still missing.
   */
  public boolean awaitsConfigMaps() {
    return racks().size() > 1
        && RackTopology.of(observed).statefulSets().isEmpty()
        && pvcs.stream()
            .anyMatch(pvc -> replicas(pvc.rack()) > 0 && !hasConfigMap(observed, pvc.rack()));
  }

  /**
   * Returns the PVCs that no pod would use, because the spec lacks their rack or their volume.
   * Nothing shows which of a pod's volumes has the records, so each of them counts. The result is
   * empty if the spec stores no records on PVCs.
   */
  public List<Pvc> unused() {
    if (pvcs.isEmpty() || observed.spec().racks().stream().noneMatch(this::storesRecordsOnPvcs)) {
      return List.of();
    }

    // Even the PVCs of the Go operator are needed if the cluster would otherwise start empty.
    boolean startsEmpty =
        pvcs.stream().noneMatch(this::isInStartedRack)
            && RackTopology.of(observed).statefulSets().isEmpty();
    return pvcs.stream()
        .filter(pvc -> !isInStartedRack(pvc) && (isTracked(pvc) || startsEmpty))
        .toList();
  }

  private List<Rack> racks() {
    return Stream.concat(observed.spec().racks().stream(), unlistedRack().stream()).toList();
  }

  /** Returns whether a StatefulSet will be created with a template for this PVC. */
  private boolean isInStartedRack(Pvc pvc) {
    return racks().stream()
        .filter(rack -> rack.id() == pvc.rack())
        .anyMatch(rack -> observed.spec().storageOf(rack).pvcVolume(pvc.volume()).isPresent());
  }

  private boolean storesRecordsOnPvcs(Rack rack) {
    return NamespaceStorage.of(observed.spec(), rack, observed.names()).stream()
        .anyMatch(namespace -> namespace.lossOnRestart().isEmpty());
  }

  /**
   * Returns whether this operator has managed the PVC. The Go operator does not mark the PVCs of
   * removed pods as stale, so its PVCs may be outdated.
   */
  private static boolean isTracked(Pvc pvc) {
    return ClusterPvcs.clusterUid(pvc.object()).isPresent();
  }

  /**
   * A running cluster that has lost its status also has no applied spec. It has StatefulSets,
   * however, and no ConfigMap for a rack that does not belong to it.
   */
  private static boolean awaitsStatefulSet(
      ObservedCluster observed, RackTopology topology, int rack) {
    return topology.forRack(rack).isEmpty()
        && (topology.statefulSets().isEmpty()
            || observed.spec().rack(rack).isPresent()
            || hasConfigMap(observed, rack));
  }

  private static boolean hasConfigMap(ObservedCluster observed, int rack) {
    return observed
        .object(observed.names().configMap(rack))
        .filter(observed.resource()::manages)
        .isPresent();
  }

  private static Optional<Pvc> parse(Pattern pattern, ObservedObject object) {
    Matcher name = pattern.matcher(object.ref().name());
    if (!name.matches()) {
      return Optional.empty();
    }
    int ordinal = Integer.parseInt(name.group(4));
    return JsonValue.of(name.group(3))
        .asInteger()
        .filter(_ -> ordinal < ClusterSpec.MAX_SIZE)
        .map(rack -> new Pvc(object, name.group(1), rack, name.group(2), ordinal));
  }
}
