package io.acko.domain.disruption;

import io.acko.domain.observation.ClusterResource;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The namespaces for which the user accepts data loss or temporary unavailability.
 *
 * <p>There is no wildcard: an override given for a cache must not cover a namespace that is added
 * later.
 */
public record DataLossOverride(Set<String> namespaces) {
  /** The annotation that lists the namespaces, separated by commas. */
  public static final String ANNOTATION = "acko.io/allow-data-loss";

  public DataLossOverride {
    namespaces = Set.copyOf(namespaces);
  }

  static DataLossOverride of(ClusterResource resource) {
    return in(resource.annotations());
  }

  /** Reads the override from the annotations of an AerospikeCluster. */
  public static DataLossOverride in(Map<String, String> annotations) {
    return new DataLossOverride(
        Arrays.stream(Optional.ofNullable(annotations.get(ANNOTATION)).orElse("").split(","))
            .map(String::strip)
            .filter(name -> !name.isEmpty())
            .collect(Collectors.toCollection(TreeSet::new)));
  }

  public boolean covers(String namespace) {
    return namespaces.contains(namespace);
  }

  /** Returns the message fragment that explains how to set the override for a namespace. */
  public static String hint(String namespace) {
    return "to accept the data loss, add " + namespace + " to the annotation " + ANNOTATION;
  }
}
