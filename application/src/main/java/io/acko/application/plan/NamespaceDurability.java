package io.acko.application.plan;

import io.acko.domain.aerospike.conffile.ConfBlock;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.parameter.ParameterTable;
import io.acko.domain.aerospike.parameter.ServerVersion;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.storage.NamespaceStorage;
import java.util.List;

/**
 * How an Aerospike namespace stores its data, according to the configuration and the volumes.
 *
 * @param replicas the effective replication factor, which is at most the cluster size
 * @param persistent whether the data survives a pod restart
 */
record NamespaceDurability(String namespace, int replicas, boolean persistent) {
  private static final String NAMESPACE = "namespace";
  private static final String FACTOR = "replication-factor";

  static List<NamespaceDurability> of(
      ServerConfig config, ClusterSpec spec, Rack rack, ObjectNames names) {
    return config.validate(names, spec).conf().blocks(NAMESPACE).stream()
        .map(block -> of(block, spec, NamespaceStorage.of(spec, rack, names)))
        .toList();
  }

  /** Returns whether this is the same namespace as {@code before}, with fewer replicas. */
  boolean hasFewerReplicasThan(NamespaceDurability before) {
    return before.namespace().equals(namespace) && replicas < before.replicas();
  }

  private static NamespaceDurability of(
      ConfBlock block, ClusterSpec spec, List<NamespaceStorage> storage) {
    String name = String.join(" ", block.label());
    int factor =
        block
            .values(FACTOR)
            .map(List::getFirst)
            .or(
                () ->
                    ParameterTable.of(ServerVersion.ofImage(spec.image()))
                        .defaultOf(NAMESPACE, FACTOR))
            .map(NamespaceDurability::number)
            .orElse(1);
    return new NamespaceDurability(
        name,
        Math.min(factor, Math.max(1, spec.size())),
        storage.stream()
            .anyMatch(one -> one.name().equals(name) && one.lossOnPlannedRestart().isEmpty()));
  }

  private static int number(String text) {
    return text.matches("\\d{1,4}") ? Integer.parseInt(text) : 1;
  }
}
