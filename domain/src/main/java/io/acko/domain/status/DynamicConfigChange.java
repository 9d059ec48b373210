package io.acko.domain.status;

/**
 * One parameter of the last dynamic configuration change on a pod.
 *
 * @param path the parameter, such as {@code namespaces.test.default-ttl}
 * @param oldValue the value that the Aerospike node reported before the change
 */
public record DynamicConfigChange(
    String path, String oldValue, String newValue, DynamicConfigStatus result) {

  /** Returns a copy with the result {@code Applied}. */
  public DynamicConfigChange applied() {
    return new DynamicConfigChange(path, oldValue, newValue, DynamicConfigStatus.APPLIED);
  }
}
