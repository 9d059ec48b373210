package io.acko.domain.aerospike.validation;

import static io.acko.domain.failure.RuleDescriptor.error;

import io.acko.domain.failure.RuleDescriptor;
import java.util.List;

/**
 * Messages about combinations of values and about Community Edition limits (8.1.2). Where the
 * server has its own error text, the message repeats it.
 */
final class CrossFieldRules {
  static final RuleDescriptor TWO_NODE_IDS =
      error(
          "config-two-node-ids",
          "service.node-id",
          "may not configure both 'node-id' and 'node-id-interface'",
          "remove one or both (the operator assigns a node id to each pod)");

  static final RuleDescriptor SHARED_NODE_ID =
      error(
          "config-shared-node-id",
          "service.node-id",
          "'{}' would be the id of all {} Aerospike nodes, so they could not form a cluster",
          "remove it (the operator assigns a node id to each pod)");

  static final RuleDescriptor MIN_CLUSTER_SIZE =
      error(
          "config-min-cluster-size",
          "service.min-cluster-size",
          "{} exceeds the cluster size of {}, so the cluster would never form",
          "use at most {}, or raise spec.size");

  static final RuleDescriptor MIN_CLUSTER_SIZE_EQUALS_SIZE =
      RuleDescriptor.warning(
          "config-min-cluster-size-of-all",
          "service.min-cluster-size",
          "{} equals the cluster size, so the whole cluster is unavailable while one "
              + "pod restarts",
          "use at most {}, or raise spec.size");

  static final RuleDescriptor ADMIN_ENFORCED =
      error(
          "config-admin-enforced",
          "service.enforce-best-practices",
          "is true, so without a network.admin section the server exits with 'failed "
              + "best-practices checks'",
          "set network.admin.port (such as 3008), or remove enforce-best-practices");

  static final RuleDescriptor HEARTBEAT_TIMES =
      error(
          "config-heartbeat-times",
          "network.heartbeat.connect-timeout-ms",
          "'connect-timeout-ms' must be <= 'interval' * 'timeout' / 3, which is {}, not {}",
          "set connect-timeout-ms to at most {}, or raise interval or timeout");

  static final RuleDescriptor MULTICAST =
      error(
          "config-multicast",
          "network.heartbeat.mode",
          "multicast is not supported, because pods discover each other through mesh seeds",
          "use mesh");

  static final RuleDescriptor MULTICAST_GROUP =
      error(
          "config-multicast-group",
          "network.heartbeat.multicast-group",
          "is not supported in mesh mode, and the server fails to start with it",
          "remove it");

  static final RuleDescriptor FABRIC_RECEIVERS =
      error(
          "config-fabric-receivers",
          "network.fabric.channel-rw-recv-threads",
          "{} is not a multiple of channel-rw-recv-pools ({})",
          "use a multiple of {}");

  static final RuleDescriptor PORT_TAKEN =
      error(
          "config-port-taken",
          "network.*.port",
          "{} is already used as the {} port",
          "use a different port");

  static final RuleDescriptor NAMESPACE_COUNT =
      error(
          "config-namespace-count",
          "namespaces",
          "has {} namespaces, but Community Edition allows only {}",
          "use at most two namespaces");

  static final RuleDescriptor NO_NAMESPACE =
      error(
          "config-no-namespace",
          "namespaces",
          "must configure at least one namespace",
          "add a namespace with a name and a storage-engine");

  static final RuleDescriptor NAMESPACE_REPEATED =
      error(
          "config-namespace-repeated",
          "namespaces[*].name",
          "{{}} duplicate namespace",
          "give each namespace a unique name");

  static final RuleDescriptor REPLICATION_FACTOR =
      error(
          "config-replication-factor",
          "namespaces[*].replication-factor",
          "{} exceeds the cluster size of {}",
          "use at most {}, or raise spec.size");

  static final RuleDescriptor TTL_WITHOUT_NSUP =
      error(
          "config-ttl-without-nsup",
          "namespaces[*].**default-ttl",
          "requires nsup-period (the interval in seconds for removing expired records) "
              + "to be above 0",
          "set nsup-period: 120 in the namespace, or default-ttl: 0 to keep records forever");

  static final RuleDescriptor NO_STORAGE_ENGINE =
      error(
          "config-no-storage-engine",
          "namespaces[*].storage-engine",
          "{{}} must configure 'storage-engine'",
          "add a storage-engine with type memory or device");

  static final RuleDescriptor NO_DATA_SIZE =
      error(
          "config-no-data-size",
          "namespaces[*].storage-engine.data-size",
          "{{}} must configure 'data-size' if not using storage backing",
          "set data-size to at least 512M");

  static final RuleDescriptor DATA_SIZE_WITH_BACKING =
      error(
          "config-data-size-with-backing",
          "namespaces[*].storage-engine.data-size",
          "{{}} can't configure 'data-size' if using storage backing",
          "remove it (the file or device determines the size)");

  static final RuleDescriptor FLUSH_SIZE_WITHOUT_BACKING =
      error(
          "config-flush-size-without-backing",
          "namespaces[*].storage-engine.flush-size",
          "{{}} can't configure 'flush-size' if not using storage backing",
          "remove it");

  static final RuleDescriptor NO_BACKING =
      error(
          "config-no-backing",
          "namespaces[*].storage-engine",
          "{{}} has no devices or files",
          "set file and filesize, or set device");

  static final RuleDescriptor NO_FILESIZE =
      error(
          "config-no-filesize",
          "namespaces[*].storage-engine.filesize",
          "{{}} must configure 'filesize' if using storage files",
          "set filesize to a value from 128M to 2T");

  static final RuleDescriptor FILESIZE_WITHOUT_FILE =
      error(
          "config-filesize-without-file",
          "namespaces[*].storage-engine.filesize",
          "namespace '{}' has a filesize but no file",
          "set file, or remove filesize");

  static final RuleDescriptor PATH_USED_TWICE =
      error(
          "config-path-used-twice",
          "namespaces[*].storage-engine.*",
          "'{}' is used more than once",
          "use a unique path for each file and device");

  static final RuleDescriptor DATA_LIMIT =
      error(
          "config-data-limit",
          "namespaces",
          "Community Edition limit exceeded: the namespaces are sized for {} GiB of "
              + "unique data per Aerospike node, and the limit is 640 GiB",
          "reduce data-size or filesize (unique data is size / (2 x replication-factor))");

  static final List<RuleDescriptor> ALL =
      List.of(
          TWO_NODE_IDS,
          SHARED_NODE_ID,
          MIN_CLUSTER_SIZE,
          MIN_CLUSTER_SIZE_EQUALS_SIZE,
          ADMIN_ENFORCED,
          HEARTBEAT_TIMES,
          MULTICAST,
          MULTICAST_GROUP,
          FABRIC_RECEIVERS,
          PORT_TAKEN,
          NAMESPACE_COUNT,
          NO_NAMESPACE,
          NAMESPACE_REPEATED,
          REPLICATION_FACTOR,
          TTL_WITHOUT_NSUP,
          NO_STORAGE_ENGINE,
          NO_DATA_SIZE,
          DATA_SIZE_WITH_BACKING,
          FLUSH_SIZE_WITHOUT_BACKING,
          NO_BACKING,
          NO_FILESIZE,
          FILESIZE_WITHOUT_FILE,
          PATH_USED_TWICE,
          DATA_LIMIT);

  private CrossFieldRules() {}
}
