package io.acko.adapters.simulation.scenario;

import java.util.List;
import java.util.stream.Stream;

/**
 * Where a change is known to do something else than the pages say. An entry that is not true any
 * more fails the walk, so that it is taken out by whoever mends it.
 *
 * @param leaves what the names of the leaves begin with
 * @param seen what is seen of a change of each
 */
record KnownGap(String leaves, Seen seen, String reason) {

  static final List<KnownGap> ALL =
      Stream.of(
              ofStorage("cluster.spec.storage."),
              ofStorage("cluster.spec.rackConfig.racks[].storage."),
              Stream.of(
                  new KnownGap(
                      "cluster.spec.storage.localStorageClasses",
                      Seen.NOTHING,
                      "it is read with deleteLocalStorageOnRestart, which is walked with it")),
              Stream.of(
                  new KnownGap(
                      "cluster.spec.overrides.aerospikeConfig.network.heartbeat.mode",
                      Seen.REFUSED,
                      "there is no other valid value: only mesh works in Kubernetes"),
                  new KnownGap(
                      "template.spec.aerospikeConfig.network.heartbeat.mode",
                      Seen.REFUSED,
                      "there is no other valid value: only mesh works in Kubernetes")))
          .flatMap(gaps -> gaps)
          .toList();

  private static Stream<KnownGap> ofStorage(String storage) {
    return Stream.of(
        new KnownGap(
            storage + "volumes[].source.persistentVolume.size",
            Seen.REFUSED,
            "only a larger one is live; that a smaller one is refused is in its description"),
        new KnownGap(
            storage + "cleanupThreads",
            Seen.NOTHING,
            "simulated volumes are emptied at once, however many they are"));
  }

  /** Whether it is about what was seen. */
  boolean covers(Walk.Walked walked) {
    return walked.variation().leaf().name().startsWith(leaves) && walked.seen() == seen;
  }
}
