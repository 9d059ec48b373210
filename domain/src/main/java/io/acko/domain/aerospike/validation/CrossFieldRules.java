package io.acko.domain.aerospike.validation;

import io.acko.domain.failure.RuleDescriptor;
import io.acko.domain.failure.Severity;

/**
 * Messages about combinations of values and about Community Edition limits (server 8.1.2). Where
 * the server has its own error text, the message repeats it.
 */
enum CrossFieldRules implements ConfigRule {
  TWO_NODE_IDS(
      "config-two-node-ids",
      "service.node-id",
      "may not configure both 'node-id' and 'node-id-interface'",
      "remove one or both (the operator assigns a node id to each pod)"),
  SHARED_NODE_ID(
      "config-shared-node-id",
      "service.node-id",
      "'{}' would be the id of all {} Aerospike nodes, so they could not form a cluster",
      "remove it (the operator assigns a node id to each pod)"),
  MIN_CLUSTER_SIZE(
      "config-min-cluster-size",
      "service.min-cluster-size",
      "{} exceeds the cluster size of {}, so the cluster would never form",
      "use at most {}, or raise spec.size"),
  MIN_CLUSTER_SIZE_EQUALS_SIZE(
      Severity.WARNING,
      "config-min-cluster-size-of-all",
      "service.min-cluster-size",
      "{} equals the cluster size, so the whole cluster is unavailable while one " + "pod restarts",
      "use at most {}, or raise spec.size"),
  ADMIN_ENFORCED(
      "config-admin-enforced",
      "service.enforce-best-practices",
      "is true, so without a network.admin section the server exits with 'failed "
          + "best-practices checks'",
      "set network.admin.port (such as 3008), or remove enforce-best-practices"),
  HEARTBEAT_TIMES(
      "config-heartbeat-times",
      "network.heartbeat.connect-timeout-ms",
      "'connect-timeout-ms' must be <= 'interval' * 'timeout' / 3, which is {}, not {}",
      "set connect-timeout-ms to at most {}, or raise interval or timeout"),
  MULTICAST(
      "config-multicast",
      "network.heartbeat.mode",
      "multicast is not supported, because pods discover each other through mesh seeds",
      "use mesh"),
  MULTICAST_GROUP(
      "config-multicast-group",
      "network.heartbeat.multicast-group",
      "is not supported in mesh mode, and the server fails to start with it",
      "remove it"),
  FABRIC_RECEIVERS(
      "config-fabric-receivers",
      "network.fabric.channel-rw-recv-threads",
      "{} is not a multiple of channel-rw-recv-pools ({})",
      "use a multiple of {}"),
  PORT_TAKEN(
      "config-port-taken",
      "network.*.port",
      "{} is already used as the {} port",
      "use a different port"),
  NAMESPACE_COUNT(
      "config-namespace-count",
      "namespaces",
      "has {} namespaces, but Community Edition allows only {}",
      "use at most two namespaces"),
  NO_NAMESPACE(
      "config-no-namespace",
      "namespaces",
      "must configure at least one namespace",
      "add a namespace with a name and a storage-engine"),
  NAME_WITH_SEPARATOR(
      Severity.ERROR_UNLESS_RUNNING,
      "config-name-with-separator",
      "**.name",
      "'{}' cannot be used as a name in info commands or backups",
      "use letters, digits, '_' and '-'"),
  NAMESPACE_REPEATED(
      "config-namespace-repeated",
      "namespaces[*].name",
      "duplicate namespace '{}'",
      "give each namespace a unique name"),
  REPLICATION_FACTOR(
      "config-replication-factor",
      "namespaces[*].replication-factor",
      "{} exceeds the cluster size of {}",
      "use at most {}, or raise spec.size"),
  TTL_WITHOUT_NSUP(
      "config-ttl-without-nsup",
      "namespaces[*].**default-ttl",
      "requires nsup-period (the interval in seconds for removing expired records) "
          + "to be above 0",
      "set nsup-period: 120 in the namespace, or default-ttl: 0 to keep records forever"),
  NO_STORAGE_ENGINE(
      "config-no-storage-engine",
      "namespaces[*].storage-engine",
      "namespace '{}' must configure 'storage-engine'",
      "add a storage-engine with type memory or device"),
  NO_DATA_SIZE(
      "config-no-data-size",
      "namespaces[*].storage-engine.data-size",
      "namespace '{}' must configure 'data-size' if not using storage backing",
      "set data-size to at least 512M"),
  DATA_SIZE_WITH_BACKING(
      "config-data-size-with-backing",
      "namespaces[*].storage-engine.data-size",
      "namespace '{}' can't configure 'data-size' if using storage backing",
      "remove it (the file or device determines the size)"),
  FLUSH_SIZE_WITHOUT_BACKING(
      "config-flush-size-without-backing",
      "namespaces[*].storage-engine.flush-size",
      "namespace '{}' can't configure 'flush-size' if not using storage backing",
      "remove it"),
  NO_BACKING(
      "config-no-backing",
      "namespaces[*].storage-engine",
      "namespace '{}' has no devices or files",
      "set file and filesize, or set device"),
  NO_FILESIZE(
      "config-no-filesize",
      "namespaces[*].storage-engine.filesize",
      "namespace '{}' must configure 'filesize' if using storage files",
      "set filesize to a value from 128M to 2T"),
  FILESIZE_WITHOUT_FILE(
      "config-filesize-without-file",
      "namespaces[*].storage-engine.filesize",
      "namespace '{}' has a filesize but no file",
      "set file, or remove filesize"),
  PATH_USED_TWICE(
      "config-path-used-twice",
      "namespaces[*].storage-engine.*",
      "'{}' is used more than once",
      "use a unique path for each file and device"),
  DATA_LIMIT(
      "config-data-limit",
      "namespaces",
      "Community Edition limit exceeded: the namespaces are sized for {} GiB of "
          + "unique data per Aerospike node, and the limit is 640 GiB",
      "reduce data-size or filesize (unique data is size / (2 x replication-factor))");

  @SuppressWarnings("ImmutableEnumChecker") // A record of strings and an enum.
  private final RuleDescriptor descriptor;

  CrossFieldRules(String id, String path, String message, String fix) {
    this(Severity.ERROR, id, path, message, fix);
  }

  CrossFieldRules(Severity severity, String id, String path, String message, String fix) {
    descriptor = new RuleDescriptor(id, severity, path, message, fix);
  }

  @Override
  public RuleDescriptor descriptor() {
    return descriptor;
  }
}
