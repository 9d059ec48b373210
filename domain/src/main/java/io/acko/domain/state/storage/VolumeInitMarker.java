package io.acko.domain.state.storage;

import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.Volume;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * An ID that shows which PVCs the operator may erase with an init or wipe method.
 *
 * <p>Erasing a volume is safe only if no server can have used it without the operator's knowledge.
 * A StatefulSet that is created with such volumes therefore puts this marker on its PVCs and pods,
 * and those pods have init containers that wait for the operator.
 *
 * <p>PVC templates are immutable, so the marker cannot be added or removed later. The PVCs of a
 * StatefulSet without a marker, such as one taken over from the Go operator, are never erased.
 *
 * @param volumes the volumes whose PVCs have the marker
 */
public record VolumeInitMarker(String text, SortedSet<String> volumes) {
  public VolumeInitMarker {
    volumes = Collections.unmodifiableSortedSet(new TreeSet<>(volumes));
  }

  /**
   * Returns the marker of the existing StatefulSet, or a new marker if the StatefulSet does not
   * exist yet.
   */
  public static Optional<VolumeInitMarker> of(
      ClusterResource owner, Rack rack, Optional<ObservedObject> set) {
    return set.map(VolumeInitMarker::on).orElseGet(() -> fresh(owner, rack));
  }

  /** Returns the marker of a StatefulSet. */
  public static Optional<VolumeInitMarker> on(ObservedObject set) {
    TreeSet<String> volumes = new TreeSet<>();
    TreeSet<String> marks = new TreeSet<>();
    for (JsonObject template : set.body().map("spec").list("volumeClaimTemplates").maps()) {
      Optional<String> state = template.text("metadata", "annotations", ObjectNames.VOLUME_STATE);
      if (state.map(VolumeInitState::read).orElseGet(VolumeInitState.Unknown::new)
          instanceof VolumeInitState.Pending(VolumeInitState.Task _, String mark)) {
        marks.add(mark);
        template.text("metadata", "name").ifPresent(volumes::add);
      }
    }
    return marks.size() == 1
        ? Optional.of(new VolumeInitMarker(marks.getFirst(), volumes))
        : Optional.empty();
  }

  /** Derives the marker from the cluster UID, the generation and the rack. */
  private static Optional<VolumeInitMarker> fresh(ClusterResource owner, Rack rack) {
    List<String> volumes =
        owner.spec().storageOf(rack).pvcVolumes().stream()
            .filter(Volume::hasInitOrWipeMethod)
            .map(Volume::name)
            .toList();
    return volumes.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new VolumeInitMarker(
                JsonDigest.of(owner.uid().text() + "/" + owner.generation() + "/" + rack.id()),
                new TreeSet<>(volumes)));
  }

  /** Returns the initial state annotation for a PVC of the volume. */
  public Optional<String> firstState(String volume) {
    return volumes.contains(volume)
        ? Optional.of(new VolumeInitState.Pending(VolumeInitState.Task.INIT, text).text())
        : Optional.empty();
  }
}
