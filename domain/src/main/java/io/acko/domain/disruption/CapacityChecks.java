package io.acko.domain.disruption;

import io.acko.domain.failure.Reading;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedStorage;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Whether the servers that stay have room for the records of one that leaves. */
final class CapacityChecks {
  /** Partitions are spread by chance: one server may get a tenth more than its share. */
  private static final double UNEVENNESS = 1.1;

  private static final double WHOLE = 100;

  private CapacityChecks() {}

  static List<String> room(SafetyContext scene) {
    return NamespaceHealthChecks.names(scene).stream()
        .filter(name -> NamespacePresence.isWanted(scene, name))
        .filter(name -> !NamespacePresence.holders(scene, scene.subjects(), name).isEmpty())
        .flatMap(name -> room(scene, name))
        .toList();
  }

  private static Stream<String> room(SafetyContext scene, String namespace) {
    List<String> holders = NamespacePresence.holders(scene, scene.members(), namespace);
    List<String> staying = holders.stream().filter(pod -> !scene.subjects().contains(pod)).toList();
    Optional<Long> used = used(scene, holders, namespace);
    return staying.stream()
        .filter(pod -> !hasRoom(storage(scene, pod, namespace), used, staying.size()))
        .map(pod -> pod + " has no room, or leaves it open, for more of namespace " + namespace);
  }

  /** What all servers together store; absent if one does not tell. */
  private static Optional<Long> used(SafetyContext scene, List<String> holders, String namespace) {
    long sum = 0;
    for (String member : holders) {
      Optional<Long> used =
          storage(scene, member, namespace).flatMap(one -> one.usedBytes().known());
      if (used.isEmpty()) {
        return Optional.empty();
      }
      sum += used.get();
    }
    return Optional.of(sum);
  }

  private static Optional<ObservedStorage> storage(
      SafetyContext scene, String member, String namespace) {
    return scene
        .node(member)
        .then(node -> node.namespaces())
        .known()
        .map(all -> all.get(namespace))
        .map(ObservedNamespace::storage);
  }

  private static boolean hasRoom(
      Optional<ObservedStorage> storage, Optional<Long> used, int staying) {
    if (storage.isEmpty() || used.isEmpty() || staying < 1) {
      return false;
    }
    ObservedStorage one = storage.get();
    double share = used.get() * UNEVENNESS / staying;
    return fills(one.totalBytes(), share, one.usedPercentLimit())
        && leaves(one, share)
        && hasMemory(one);
  }

  private static boolean fills(Reading<Long> total, double share, Reading<Integer> limit) {
    return total
        .then(bytes -> limit.map(most -> share * WHOLE <= bytes * (most == 0 ? WHOLE : most)))
        .is(true);
  }

  /** Whether enough whole blocks stay free, if what is added takes as many. */
  private static boolean leaves(ObservedStorage one, double share) {
    return one.availablePercentLimit()
        .then(
            least ->
                one.availablePercent()
                    .then(
                        free ->
                            one.totalBytes()
                                .then(
                                    total ->
                                        one.usedBytes()
                                            .map(
                                                used ->
                                                    least == 0
                                                        || free - (share - used) * WHOLE / total
                                                            >= least))))
        .is(true);
  }

  /** A limit that is not known could stop writes. */
  private static boolean hasMemory(ObservedStorage one) {
    return one.systemMemoryPercentLimit().known().isPresent();
  }
}
