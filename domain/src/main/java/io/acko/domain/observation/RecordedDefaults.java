package io.acko.domain.observation;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterDefaults;
import io.acko.domain.spec.ObjectKind;
import java.util.Optional;

/** Records the {@link ClusterDefaults} on a cluster's objects, and reads them back. */
public final class RecordedDefaults {
  private RecordedDefaults() {}

  /**
   * Returns the recorded defaults, or the latest defaults for a new cluster. An existing cluster
   * without recorded defaults gets version 0, which stands for the Go operator's defaults.
   */
  public static ClusterDefaults of(ObservedCluster observed) {
    String name = DefaultClusterName.of(observed);
    // PVCs are checked last, because they may be left over from a former cluster.
    Optional<Integer> recorded =
        version(observed, ObjectKind.STATEFUL_SET)
            .or(() -> version(observed, ObjectKind.CONFIG_MAP))
            .or(() -> version(observed, ObjectKind.PERSISTENT_VOLUME_CLAIM));
    if (recorded.isPresent()) {
      return new ClusterDefaults(name, recorded.get());
    }
    if (observed.status().appliedSpec().isPresent()) {
      return new ClusterDefaults(name, /* version= */ 0);
    }
    return ClusterDefaults.latest(name);
  }

  /**
   * Returns the annotations that record the defaults. The defaults of the Go operator need no
   * annotation.
   */
  public static JsonObject annotations(ClusterResource resource) {
    JsonObject name = DefaultClusterName.annotations(resource);
    int version = resource.defaults().version();
    return version == 0
        ? name
        : name.with(ClusterDefaults.ANNOTATION, JsonValue.of(String.valueOf(version)));
  }

  private static Optional<Integer> version(ObservedCluster observed, ObjectKind kind) {
    return observed
        .objects(kind)
        .map(object -> object.body().map("metadata").map("annotations"))
        .map(annotations -> annotations.integer(ClusterDefaults.ANNOTATION).orElse(0))
        .max(Integer::compare);
  }
}
