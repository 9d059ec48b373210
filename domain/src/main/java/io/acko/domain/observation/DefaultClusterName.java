package io.acko.domain.observation;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.status.ClusterStatus;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Selects the Aerospike {@code cluster-name} of a cluster whose spec does not set this parameter
 * (ADR 0072).
 *
 * <p>Two Aerospike clusters with the same name can merge when one cluster reuses a pod IP of the
 * other. A new cluster therefore gets the unique name {@code NAME.NAMESPACE}. An annotation on its
 * StatefulSets, ConfigMaps and PVCs records this choice.
 *
 * <p>If the objects of an existing cluster lack the annotation, the cluster keeps the Go operator's
 * default, {@code NAME}. Renaming a running cluster would split it.
 */
public final class DefaultClusterName {
  /** The annotation on the objects of a cluster that uses the unique name. */
  public static final String ANNOTATION = PersistedKey.UNIQUE_CLUSTER_NAME.key();

  /** The longest cluster name that the server accepts. */
  private static final int MAX_LENGTH = 63;

  private DefaultClusterName() {}

  /**
   * Returns the name for a new cluster. The name is unambiguous, because neither the resource name
   * nor the Kubernetes namespace can contain a dot.
   */
  public static String unique(ClusterKey key) {
    String name = key.name() + "." + key.namespace();
    if (name.length() <= MAX_LENGTH) {
      return name;
    }
    String suffix = "." + JsonDigest.of(name);
    return name.substring(0, MAX_LENGTH - suffix.length()) + suffix;
  }

  /** Returns the default cluster name of an observed cluster. */
  public static String of(ObservedCluster observed) {
    ClusterKey key = observed.resource().key();
    return isUnique(observed, key) ? unique(key) : key.name();
  }

  private static boolean isUnique(ObservedCluster observed, ClusterKey key) {
    ClusterStatus status = observed.status();
    List<String> reported =
        status.pods().values().stream().flatMap(pod -> pod.clusterName().stream()).toList();
    if (reported.contains(unique(key))) {
      return true;
    }

    Optional<Boolean> annotated =
        isAnnotated(observed, Set.of(ObjectKind.STATEFUL_SET, ObjectKind.CONFIG_MAP));
    if (annotated.isPresent()) {
      return annotated.get();
    }
    if (reported.contains(key.name())) {
      return false;
    }

    // PVCs are checked last, because they may be left over from a former cluster.
    return isAnnotated(observed, Set.of(ObjectKind.PERSISTENT_VOLUME_CLAIM))
        .orElseGet(() -> status.appliedSpec().isEmpty());
  }

  /**
   * Returns the default name with which the webhook validates an update. The webhook sees only the
   * AerospikeCluster, and not the annotation on its objects. It therefore looks for {@code
   * NAME.NAMESPACE} or {@code NAME} among the names that the Aerospike nodes have reported, then in
   * the old spec, and then in the new spec. If it finds neither, it uses {@code NAME}.
   *
   * <p>So if no Aerospike node has reported its name yet, the user may set either name explicitly.
   * The reconcile checks later whether that would rename the cluster.
   */
  public static String ofUpdate(ClusterKey key, JsonObject before, JsonObject after) {
    Stream<String> reported =
        before.map("status").map("pods").entries().values().stream()
            .flatMap(pod -> pod.asMap().text("clusterName").stream());
    Stream<String> configured =
        Stream.of(before, after)
            .flatMap(
                one -> one.text("spec", "aerospikeConfig", "service", "cluster-name").stream());
    return Stream.concat(reported, configured)
        .filter(List.of(unique(key), key.name())::contains)
        .findFirst()
        .orElse(key.name());
  }

  /** Returns the annotation if the cluster uses the unique name; otherwise an empty object. */
  public static JsonObject annotations(ClusterResource resource) {
    String unique = unique(resource.key());
    ClusterSpec spec = resource.spec();
    boolean used =
        resource.defaults().clusterName().equals(unique)
            && ServerConfig.ofRacks(spec)
                .flatMap(config -> config.document().stream())
                .flatMap(config -> config.map("service").nonEmptyText("cluster-name").stream())
                .allMatch(unique::equals);
    return used ? JsonObject.of(ANNOTATION, "true") : JsonObject.EMPTY;
  }

  /** Returns whether any object of these kinds has the annotation; empty if there is no object. */
  private static Optional<Boolean> isAnnotated(ObservedCluster observed, Set<ObjectKind> kinds) {
    return observed.objects().values().stream()
        .filter(object -> kinds.contains(object.ref().kind()))
        .map(object -> object.body().at("metadata", "annotations", ANNOTATION).isPresent())
        .reduce(Boolean::logicalOr);
  }
}
