package io.acko.domain.policy.resize;

import io.acko.domain.manifest.PodShape;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ContainerSize;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ResizeNote;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.topology.DesiredRevision;
import io.acko.domain.state.topology.PodSpecHash;
import io.acko.domain.state.topology.RackStatefulSet;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds out what an edit changes for one pod. The pod spec hash cannot show that, because it covers
 * the spec as it is written. This class compares the rendered templates instead.
 */
record PodSpecComparison(
    ObservedCluster observed, RackStatefulSet set, Rack rack, ObservedPod pod) {
  Optional<InPlaceChange> change(Instant now) {
    DesiredRevision desired = DesiredRevision.of(observed.resource(), rack, set.object());
    Optional<ResizeNote> note = pod.size().note();
    if (desired.hasPodSpecOf(pod) && note.isEmpty()) {
      return Optional.empty();
    }
    PodShape after = PodShape.of(observed, observed.spec(), rack);
    Optional<PodShape> origin =
        desired.hasPodSpecOf(pod)
            ? Optional.of(after)
            : appliedShape().or(() -> pod.size().shape().map(PodShape::read));
    if (!hasFixedHashOfStatefulSet()
        && origin.filter(one -> one.fixedHash().equals(after.fixedHash())).isEmpty()) {
      return Optional.empty();
    }
    // Admission can add amounts to a pod, so the spec that it came from is the better source. But
    // that spec does not show an unfinished resize.
    Map<String, ContainerSize> touched = note.map(ResizeNote::touched).orElse(Map.of());
    SortedMap<String, ContainerSize> untouched =
        new TreeMap<>(origin.map(PodShape::sizes).orElse(Map.of()));
    untouched.replaceAll(
        (name, size) -> size.without(touched.getOrDefault(name, ContainerSize.NONE)));
    Map<String, ContainerSize> present =
        origin.isPresent() ? ContainerSize.merged(untouched, touched) : pod.size().requested();
    InPlaceChange change =
        new InPlaceChange(
            pod,
            desired.podSpecHash(),
            differing(after.sizes(), untouched),
            ResizeRules.removal(present, after.sizes()));
    return Optional.of(
        !change.avoidsRestart() || change.isInEffect()
            ? change
            : change.withObstacle(new ResizeRules(observed.spec(), change).obstacle(now)));
  }

  /** This needs no earlier spec, so it also works for a second edit during a change. */
  private boolean hasFixedHashOfStatefulSet() {
    return set.hasTemplateOf(observed.resource())
        && DesiredRevision.annotation(set.object().body(), ObjectNames.FIXED_HASH)
            .equals(Optional.of(pod.size().fixedHash()));
  }

  /** Returns the shape of the last spec that was applied, if the pod has that spec. */
  private Optional<PodShape> appliedShape() {
    ClusterResource resource = observed.resource();
    return resource
        .appliedSpec()
        .flatMap(
            applied ->
                applied
                    .rack(rack.id())
                    .filter(old -> hasPodSpec(applied, old))
                    .map(old -> PodShape.of(observed, applied, old)));
  }

  private boolean hasPodSpec(ClusterSpec spec, Rack ofSpec) {
    return DesiredRevision.of(set.object())
        .isSameHash(pod.revision().podSpecHash(), PodSpecHash.digest(spec, ofSpec));
  }

  private static Map<String, ContainerSize> differing(
      Map<String, ContainerSize> after, Map<String, ContainerSize> before) {
    SortedMap<String, ContainerSize> sizes = new TreeMap<>(after);
    sizes.replaceAll(
        (name, size) -> size.differingFrom(before.getOrDefault(name, ContainerSize.NONE)));
    sizes.values().removeIf(ContainerSize::isEmpty);
    return sizes;
  }
}
