package io.acko.adapters.simulation.aerospike.conf;

/** A host with no open-file limit, which validation cannot know. */
public record UnlimitedHost() implements HostEnvironment {
  @Override
  public long fileDescriptors() {
    return Long.MAX_VALUE;
  }
}
