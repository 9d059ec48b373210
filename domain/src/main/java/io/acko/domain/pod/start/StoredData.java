package io.acko.domain.pod.start;

import io.acko.domain.pod.StorageKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Whether a pod still has the storage that a member must have.
 *
 * <p>A member can lose its data before the operator notices. Its server must not make up {@code
 * min-cluster-size} in place of a member that has the records.
 *
 * @param tested the paths that the pod could test, up to the first one that is missing
 */
public record StoredData(List<DataPath> tested) {
  public StoredData {
    tested = List.copyOf(tested);
  }

  /**
   * Returns the paths that the pod tests. During a change, the operator also lists paths that only
   * the pods with another configuration use.
   *
   * @param ownConf the text of the pod's own {@code aerospike.conf}
   */
  public static List<String> pathsToTest(MemberEntries entries, String ownConf) {
    return entries.dataPaths().stream()
        .filter(path -> path.startsWith("/") && ownConf.contains(" " + path + "\n"))
        .toList();
  }

  /** Takes what the pod has found at the {@link #pathsToTest}. */
  public static StoredData of(List<DataPath> found) {
    List<DataPath> tested = new ArrayList<>();
    for (DataPath path : found) {
      // If the pod cannot look at a path, the server starts and reports the cause.
      if (path.kind() != StorageKind.UNKNOWN) {
        tested.add(path);
        if (path.isMissing()) {
          break;
        }
      }
    }
    return new StoredData(tested);
  }

  public Optional<DataPath> missing() {
    return last().filter(DataPath::isMissing);
  }

  /** Returns the path that the server starts without, or that an earlier one has partly filled. */
  public Optional<DataPath> unfilled() {
    return missing().or(this::partlyFilled);
  }

  /** Returns whether the markers on the volumes show that a server was killed during its fill. */
  boolean showsKill() {
    return partlyFilled().filter(path -> path.marker() == DataPath.FillMarker.STARTED).isPresent();
  }

  Optional<DataPath> last() {
    return tested.reversed().stream().findFirst();
  }

  private Optional<DataPath> partlyFilled() {
    return tested.reversed().stream()
        .filter(path -> path.marker() != DataPath.FillMarker.ABSENT)
        .findFirst();
  }
}
