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
 * The mark that a StatefulSet puts on the claims that it makes, if their volumes are ever emptied.
 *
 * <p>Kubernetes lets nobody change what a set makes claims of, so a set has its mark from its
 * beginning to its end or never: all pods that may ever have its claims wait for the operator's
 * word. Claims of a set without one, such as one taken over from the peer, are never emptied.
 *
 * @param volumes whose claims bear it
 */
public record VolumeInitMarker(String text, SortedSet<String> volumes) {
  public VolumeInitMarker {
    volumes = Collections.unmodifiableSortedSet(new TreeSet<>(volumes));
  }

  /** The mark that a rack's set has, or is to be made with. */
  public static Optional<VolumeInitMarker> of(
      ClusterResource owner, Rack rack, Optional<ObservedObject> set) {
    return set.map(VolumeInitMarker::on).orElseGet(() -> fresh(owner, rack));
  }

  /** The mark that a set has. */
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

  /** Another for each cluster and each state of its spec, and always the same for the same. */
  private static Optional<VolumeInitMarker> fresh(ClusterResource owner, Rack rack) {
    List<String> volumes =
        owner.spec().storageOf(rack).claims().stream()
            .filter(Volume::isEverCleared)
            .map(Volume::name)
            .toList();
    return volumes.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new VolumeInitMarker(
                JsonDigest.of(owner.uid().text() + "/" + owner.generation() + "/" + rack.id()),
                new TreeSet<>(volumes)));
  }

  /** What a claim of that volume bears when it is made. */
  public Optional<String> firstState(String volume) {
    return volumes.contains(volume)
        ? Optional.of(new VolumeInitState.Pending(VolumeInitState.Task.INIT, text).text())
        : Optional.empty();
  }
}
