package io.acko.domain.disruption.tracking;

import io.acko.domain.disruption.facts.MissingWrites;
import io.acko.domain.disruption.facts.NamespaceFacts;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.Uid;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Records the pods that have run out of free storage blocks. Such a pod can have {@link
 * MissingWrites} even after it has free blocks again.
 */
final class OutOfBlocksTracker {
  private OutOfBlocksTracker() {}

  /** Returns the UIDs of these pods for each namespace. A pod stays listed until it is replaced. */
  static SortedMap<String, List<Uid>> track(SafetyContext context) {
    Set<String> names = new TreeSet<>(NamespaceFacts.names(context));
    names.addAll(context.operatorState().disruption().outOfBlocks().keySet());
    SortedMap<String, List<Uid>> listed = new TreeMap<>();
    for (String name : names) {
      List<Uid> pods =
          new MissingWrites(context, name).podsOutOfBlocks().map(ObservedPod::uid).toList();
      if (!pods.isEmpty()) {
        listed.put(name, pods);
      }
    }
    return listed;
  }
}
