package io.acko.adapters.simulation.aerospike.conf;

/** The host properties that affect server startup. The defaults describe a healthy host. */
public interface HostEnvironment {
  /** A healthy host. */
  HostEnvironment GOOD = new HostEnvironment() {};

  /** Returns a healthy host that does not have the given IP address. */
  static HostEnvironment without(String missing) {
    return new HostEnvironment() {
      @Override
      public boolean canBind(String address) {
        return !address.equals(missing);
      }
    };
  }

  /** Returns the open-file limit. */
  default long fileDescriptors() {
    return 1_048_576;
  }

  /** Returns the CPU count, which determines the default thread counts. */
  default int cpus() {
    return 2;
  }

  default boolean hasDirectory(String path) {
    return true;
  }

  default boolean hasBlockDevice(String path) {
    return true;
  }

  /** Returns the size of a raw device, which counts against the limit of Community Edition. */
  default long deviceBytes(String path) {
    return 1L << 30;
  }

  /** Returns whether a configured device is actually a regular file. */
  default boolean isRegularFile(String path) {
    return false;
  }

  default boolean resolves(String host) {
    return true;
  }

  default boolean canBind(String address) {
    return true;
  }

  default boolean hasUser(String name) {
    return true;
  }

  default boolean hasGroup(String name) {
    return true;
  }

  /** Returns the failed host checks, such as {@code max-map-count}, separated by commas. */
  default String failedBestPractices() {
    return "";
  }
}
