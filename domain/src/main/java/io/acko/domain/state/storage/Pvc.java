package io.acko.domain.state.storage;

import io.acko.domain.observation.ObservedObject;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.Uid;
import io.acko.domain.spec.Volume;
import java.util.Optional;

/**
 * A claim with data of this very cluster.
 *
 * @param rack whose StatefulSet it was made for
 * @param set the name of that StatefulSet
 * @param ordinal of the pod that it was made for
 */
public record Pvc(ObservedObject object, String volume, int rack, String set, int ordinal) {

  /** The pod that has it, or had it, or would get it. */
  public String pod() {
    return set + "-" + ordinal;
  }

  /** Whether it bears itself the UID of a cluster. */
  public boolean isMarkedBy(Uid cluster) {
    return ClusterPvcs.bearer(object).equals(Optional.of(cluster.text()));
  }

  /** Whether it has a volume already. */
  public boolean isBound() {
    return object.body().text("status", "phase").equals(Optional.of("Bound"));
  }

  /** The PersistentVolume that it is bound to; absent if it has none yet. */
  public Optional<String> volumeName() {
    return object.body().text("spec", "volumeName").filter(name -> !name.isEmpty());
  }

  /** What a spec says of its volume; absent once nothing is said of it any more. */
  public Optional<Volume> volumeIn(ClusterSpec spec) {
    return spec.rack(rack)
        .map((Rack one) -> spec.storageOf(one))
        .flatMap(storage -> storage.claim(volume));
  }

  /**
   * Whether it goes when its pod has left for good: what the spec says of its volume, and what it
   * bears itself when the spec knows neither rack nor volume any more.
   */
  public boolean goesWithItsPod(ClusterSpec spec) {
    return volumeIn(spec)
        .map(Volume::cascadeDelete)
        .orElseGet(
            () ->
                object
                    .body()
                    .text("metadata", "annotations", ObjectNames.CASCADE_DELETE)
                    .equals(Optional.of("true")));
  }

  /** The storage class that it was made with; empty if that is not known. */
  public String storageClass() {
    return object.body().text("spec", "storageClassName").orElse("");
  }

  /** How much it asks for, as the API server has it. */
  public String requested() {
    return object.body().text("spec", "resources", "requests", "storage").orElse("");
  }
}
