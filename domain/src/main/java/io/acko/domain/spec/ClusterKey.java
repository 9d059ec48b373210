package io.acko.domain.spec;

import io.acko.domain.api.PublicApi;

/** The namespace and name of an AerospikeCluster. */
@PublicApi
public record ClusterKey(String namespace, String name) implements Comparable<ClusterKey> {
  @Override
  public int compareTo(ClusterKey other) {
    int byNamespace = namespace.compareTo(other.namespace);
    return byNamespace != 0 ? byNamespace : name.compareTo(other.name);
  }

  @Override
  public String toString() {
    return namespace + "/" + name;
  }
}
