package io.acko.domain.disruption;

import io.acko.domain.observation.ClusterResource;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The namespaces whose records the user allows to be lost or out of reach for a while, by name.
 *
 * <p>Nothing stands for all of them: a consent given for a cache must not cover the orders that
 * come to live beside it later.
 */
public record DataLossOverride(Set<String> namespaces) {
  /** The annotation that gives it. */
  public static final String ANNOTATION = "acko.io/allow-data-loss";

  public DataLossOverride {
    namespaces = Set.copyOf(namespaces);
  }

  static DataLossOverride of(ClusterResource resource) {
    return in(resource.annotations());
  }

  /** What the annotations of a cluster say. */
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

  /** How it would be given. */
  public static String how(String namespace) {
    return "naming " + namespace + " in the annotation " + ANNOTATION + " permits it";
  }
}
