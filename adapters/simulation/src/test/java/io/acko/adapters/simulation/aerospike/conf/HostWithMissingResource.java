package io.acko.adapters.simulation.aerospike.conf;

/** A host on which the named resource is missing. */
public record HostWithMissingResource(String name) implements HostEnvironment {
  @Override
  public long fileDescriptors() {
    return name.equals("descriptors") ? 10_000 : GOOD.fileDescriptors();
  }

  @Override
  public boolean hasDirectory(String path) {
    return !path.equals(name);
  }

  @Override
  public boolean hasBlockDevice(String path) {
    return !path.equals(name);
  }

  @Override
  public boolean isRegularFile(String path) {
    return path.equals("/dev/regular");
  }

  @Override
  public boolean resolves(String host) {
    return !host.equals(name);
  }

  @Override
  public boolean canBind(String address) {
    return !address.equals("10.9.9.9");
  }

  @Override
  public boolean hasUser(String user) {
    return !user.equals(name);
  }

  @Override
  public boolean hasGroup(String group) {
    return !group.equals(name);
  }

  @Override
  public String failedBestPractices() {
    return name.equals("practices") ? "max-map-count,swappiness" : "";
  }
}
