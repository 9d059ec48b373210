package io.acko.adapters.simulation.aerospike.conf;

/** A machine with as many open files as anybody can ask for, since no file tells its limit. */
public record Roomy() implements HostEnvironment {
  @Override
  public long fileDescriptors() {
    return Long.MAX_VALUE;
  }
}
