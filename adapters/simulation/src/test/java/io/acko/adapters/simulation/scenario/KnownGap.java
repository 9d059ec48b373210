package io.acko.adapters.simulation.scenario;

import java.util.List;
import java.util.stream.Stream;

/**
 * A known difference between a field's documented and actual effect. The test fails for an obsolete
 * entry.
 *
 * @param leaves the prefix of the field names
 * @param seen the actual effect
 */
record KnownGap(String leaves, ObservedEffect seen, String reason) {

  static final List<KnownGap> ALL =
      Stream.of(
              ofStorage("cluster.spec.storage."),
              ofStorage("cluster.spec.rackConfig.racks[].storage."),
              Stream.of(
                  new KnownGap(
                      "cluster.spec.storage.localStorageClasses",
                      ObservedEffect.NOTHING,
                      "only used with deleteLocalStorageOnRestart, which is tested together with it")),
              Stream.of(
                  new KnownGap(
                      "cluster.spec.overrides.aerospikeConfig.network.heartbeat.mode",
                      ObservedEffect.REJECTED,
                      "there is no other valid value: only mesh works in Kubernetes"),
                  new KnownGap(
                      "template.spec.aerospikeConfig.network.heartbeat.mode",
                      ObservedEffect.REJECTED,
                      "there is no other valid value: only mesh works in Kubernetes")))
          .flatMap(gaps -> gaps)
          .toList();

  private static Stream<KnownGap> ofStorage(String storage) {
    return Stream.of(
        new KnownGap(
            storage + "volumes[].source.persistentVolume.size",
            ObservedEffect.REJECTED,
            "only an increase is applied; the description documents that a decrease is "
                + "rejected"),
        new KnownGap(
            storage + "cleanupThreads",
            ObservedEffect.NOTHING,
            "simulated volumes are initialized instantly"));
  }

  boolean covers(FieldRoundTrip.Result result) {
    return result.variation().leaf().name().startsWith(leaves) && result.effect() == seen;
  }
}
