package io.acko.domain.aerospike.validation;

import static io.acko.domain.failure.RuleDescriptor.warning;

import io.acko.domain.failure.RuleDescriptor;
import java.util.List;

/**
 * Warnings about settings that are defaulted, translated or omitted when {@code aerospike.conf} is
 * rendered.
 */
final class ConfigNormalizationRules {
  static final RuleDescriptor SECURITY =
      warning(
          "config-security-ignored",
          "security",
          "is ignored, because Community Edition has no security features",
          "remove it");

  static final RuleDescriptor INFO =
      warning("config-info-ignored", "network.info", "is obsolete and ignored", "remove it");

  static final RuleDescriptor SEEDS =
      warning(
          "config-seeds-ignored",
          "network.heartbeat.*",
          "is ignored, because the operator uses the cluster's pods as mesh seeds",
          "remove it");

  static final RuleDescriptor DEVICES =
      warning(
          "config-devices-translated",
          "namespaces[*].storage-engine.devices",
          "'devices' is not an Aerospike parameter and is treated as 'device'",
          "rename it to device");

  static final RuleDescriptor IN_MEMORY =
      warning(
          "config-data-in-memory-translated",
          "namespaces[*].storage-engine.data-in-memory",
          "is obsolete and treated as type: memory, backed by the same file or device",
          "remove it and set type: memory");

  static final RuleDescriptor NOT_IN_MEMORY =
      warning(
          "config-data-in-memory-ignored",
          "namespaces[*].storage-engine.data-in-memory",
          "is obsolete and ignored",
          "remove it");

  static final RuleDescriptor DATA_SIZE_MOVED =
      warning(
          "config-data-size-moved",
          "namespaces[*].data-size",
          "is not a namespace parameter and is treated as storage-engine.data-size",
          "move it to storage-engine");

  static final RuleDescriptor DATA_SIZE_IGNORED =
      warning(
          "config-data-size-ignored",
          "namespaces[*].data-size",
          "is not a namespace parameter and is ignored",
          "remove it");

  static final RuleDescriptor DATA_SIZE_SMALLEST =
      warning(
          "config-data-size-smallest",
          "namespaces[*].storage-engine.data-size",
          "is not set, so the minimum of {} bytes is used",
          "set the amount of memory that the namespace may use");

  static final List<RuleDescriptor> ALL =
      List.of(
          SECURITY,
          INFO,
          SEEDS,
          DEVICES,
          IN_MEMORY,
          NOT_IN_MEMORY,
          DATA_SIZE_MOVED,
          DATA_SIZE_IGNORED,
          DATA_SIZE_SMALLEST);

  private ConfigNormalizationRules() {}
}
