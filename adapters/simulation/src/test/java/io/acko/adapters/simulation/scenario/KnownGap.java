package io.acko.adapters.simulation.scenario;

import java.util.List;

/**
 * A known difference between a field's documented and actual effect. The test fails for an obsolete
 * entry.
 *
 * @param leaves the prefix of the field names
 * @param seen the actual effect
 */
record KnownGap(String leaves, ObservedEffect seen, String reason) {

  static final List<KnownGap> ALL =
      List.of(
          ofCleanupThreads("cluster.spec.storage."),
          ofCleanupThreads("cluster.spec.rackConfig.racks[].storage."),
          new KnownGap(
              "cluster.spec.storage.localStorageClasses",
              ObservedEffect.NOTHING,
              "only used with deleteLocalStorageOnRestart, which is tested together with it"),
          new KnownGap(
              "cluster.spec.overrides.aerospikeConfig.network.heartbeat.mode",
              ObservedEffect.REJECTED,
              "there is no other valid value: only mesh works in Kubernetes"),
          new KnownGap(
              "template.spec.aerospikeConfig.network.heartbeat.mode",
              ObservedEffect.REJECTED,
              "there is no other valid value: only mesh works in Kubernetes"));

  private static KnownGap ofCleanupThreads(String storage) {
    return new KnownGap(
        storage + "cleanupThreads",
        ObservedEffect.NOTHING,
        "simulated volumes are initialized instantly");
  }

  boolean covers(FieldRoundTrip.Result result) {
    return result.variation().leaf().name().startsWith(leaves) && result.effect() == seen;
  }
}
