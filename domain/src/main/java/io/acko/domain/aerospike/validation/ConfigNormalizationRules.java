package io.acko.domain.aerospike.validation;

import io.acko.domain.failure.RuleDescriptor;

/**
 * Warnings about settings that are defaulted, translated or omitted when {@code aerospike.conf} is
 * rendered.
 */
enum ConfigNormalizationRules implements ConfigRule {
  SECURITY(
      "config-security-ignored",
      "security",
      "is ignored, because Community Edition has no security features",
      "remove it"),
  INFO("config-info-ignored", "network.info", "is obsolete and ignored", "remove it"),
  SEEDS(
      "config-seeds-ignored",
      "network.heartbeat.*",
      "is ignored, because the operator uses the cluster's pods as mesh seeds",
      "remove it"),
  DEVICES(
      "config-devices-translated",
      "namespaces[*].storage-engine.devices",
      "'devices' is not an Aerospike parameter and is treated as 'device'",
      "rename it to device"),
  FILES(
      "config-files-translated",
      "namespaces[*].storage-engine.files",
      "'files' is not an Aerospike parameter and is treated as 'file'",
      "rename it to file"),
  IN_MEMORY(
      "config-data-in-memory-translated",
      "namespaces[*].storage-engine.data-in-memory",
      "is obsolete and treated as type: memory, backed by the same file or device",
      "remove it and set type: memory"),
  NOT_IN_MEMORY(
      "config-data-in-memory-ignored",
      "namespaces[*].storage-engine.data-in-memory",
      "is obsolete and ignored",
      "remove it"),
  DATA_SIZE_MOVED(
      "config-data-size-moved",
      "namespaces[*].data-size",
      "is not a namespace parameter and is treated as storage-engine.data-size",
      "move it to storage-engine"),
  DATA_SIZE_IGNORED(
      "config-data-size-ignored",
      "namespaces[*].data-size",
      "is not a namespace parameter and is ignored",
      "remove it"),
  DATA_SIZE_SMALLEST(
      "config-data-size-smallest",
      "namespaces[*].storage-engine.data-size",
      "is not set, so the minimum of {} bytes is used",
      "set the amount of memory that the namespace may use");

  @SuppressWarnings("ImmutableEnumChecker") // A record of strings and an enum.
  private final RuleDescriptor descriptor;

  ConfigNormalizationRules(String id, String path, String message, String fix) {
    descriptor = RuleDescriptor.warning(id, path, message, fix);
  }

  @Override
  public RuleDescriptor descriptor() {
    return descriptor;
  }
}
