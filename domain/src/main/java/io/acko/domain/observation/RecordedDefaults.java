package io.acko.domain.observation;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterDefaults;
import io.acko.domain.spec.ObjectKind;
import java.util.List;

/** Records the {@link ClusterDefaults} on a cluster's objects, and reads them back. */
public final class RecordedDefaults {
  private static final String SINGLE_MACHINE = PersistedKey.SINGLE_MACHINE.key();
  private static final String CLOCKS_AGREED = PersistedKey.CLOCKS_AGREED.key();

  /** PVCs come last, because they may be left over from a former cluster. */
  private static final List<ObjectKind> KINDS =
      List.of(ObjectKind.STATEFUL_SET, ObjectKind.CONFIG_MAP, ObjectKind.PERSISTENT_VOLUME_CLAIM);

  private RecordedDefaults() {}

  /**
   * Returns the recorded defaults, or the latest defaults for a new cluster. An existing cluster
   * without recorded defaults gets version 0, which stands for the Go operator's defaults.
   */
  public static ClusterDefaults of(ObservedCluster observed) {
    String name = DefaultClusterName.of(observed);
    if (isNew(observed)) {
      return new ClusterDefaults(
          name, ClusterDefaults.latest(name).version(), isSingleMachine(observed));
    }
    List<JsonObject> recorded = recorded(observed);
    return new ClusterDefaults(
        name,
        recorded.stream()
            .map(annotations -> annotations.integer(ClusterDefaults.ANNOTATION).orElse(0))
            .max(Integer::compare)
            .orElse(0),
        recorded.stream().anyMatch(annotations -> annotations.has(SINGLE_MACHINE)),
        recorded.stream().anyMatch(annotations -> annotations.has(CLOCKS_AGREED)));
  }

  /**
   * Returns whether the cluster's defaults are still to be chosen. {@link #of} then needs the
   * Kubernetes nodes in the observation.
   */
  public static boolean isNew(ObservedCluster observed) {
    return observed.status().appliedSpec().isEmpty() && recorded(observed).isEmpty();
  }

  /**
   * Returns the annotations that record the defaults. The defaults of the Go operator need no
   * annotation.
   */
  public static JsonObject annotations(ClusterResource resource) {
    JsonObject annotations = DefaultClusterName.annotations(resource);
    ClusterDefaults defaults = resource.defaults();
    if (defaults.version() != 0) {
      annotations =
          annotations.with(
              ClusterDefaults.ANNOTATION, JsonValue.of(String.valueOf(defaults.version())));
    }
    if (defaults.clocksAgreed()) {
      annotations = annotations.with(CLOCKS_AGREED, JsonValue.of("true"));
    }
    return defaults.singleMachine()
        ? annotations.with(SINGLE_MACHINE, JsonValue.of("true"))
        : annotations;
  }

  /**
   * Returns false if the nodes could not be read. A pod may then lack a machine, which the status
   * reports, whereas a wrong exception would endanger the records.
   */
  private static boolean isSingleMachine(ObservedCluster observed) {
    return observed
        .unwatched()
        .nodeAddresses()
        .map(nodes -> nodes.size() == 1 && nodes.getFirst().runsControlPlane())
        .is(true);
  }

  /** Returns the annotations of all objects of the first kind of which the cluster has any. */
  private static List<JsonObject> recorded(ObservedCluster observed) {
    for (ObjectKind kind : KINDS) {
      List<JsonObject> annotations =
          observed.objects(kind).map(one -> one.body().map("metadata").map("annotations")).toList();
      if (!annotations.isEmpty()) {
        return annotations;
      }
    }
    return List.of();
  }
}
