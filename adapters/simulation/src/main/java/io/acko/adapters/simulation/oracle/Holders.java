package io.acko.adapters.simulation.oracle;

import java.util.List;
import java.util.stream.Stream;

/**
 * The PVCs that together held all records at a time when the cluster had no migrations left. Each
 * of these PVCs is called a holder.
 *
 * @param replicas how many of the PVCs held each record
 */
record Holders(List<Volume> volumes, int replicas) {
  /** The holders of a cluster that has stored nothing on PVCs. */
  static final Holders NONE = new Holders(List.of(), 1);

  /**
   * The content of a pod's PVC.
   *
   * @param erasures how often the PVC has been emptied. An emptied PVC has lost its records, so it
   *     counts as a different volume.
   */
  record Volume(String pod, String pvcUid, int erasures) {}

  /** Returns whether these volumes are certain to have a copy of every record. */
  boolean areCoveredBy(List<Volume> present) {
    return absentFrom(present).size() < replicas;
  }

  List<Volume> absentFrom(List<Volume> present) {
    return volumes.stream().filter(volume -> !present.contains(volume)).toList();
  }

  /** Adds volumes to which migrations may have moved records since. */
  Holders with(List<Volume> more) {
    return new Holders(
        Stream.concat(volumes.stream(), more.stream()).distinct().toList(), replicas);
  }

  /** Leaves out volumes whose records the other holders have copied since. */
  Holders without(List<Volume> copied) {
    List<Volume> remaining = absentFrom(copied);
    return new Holders(remaining, Math.min(replicas, remaining.size()));
  }
}
