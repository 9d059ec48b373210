package io.acko.adapters.simulation.aerospike.info;

/** A server's connection counters. */
public interface Connections {
  /** Counters for a server without sockets. */
  Connections NONE = new Connections() {};

  default long open() {
    return 0;
  }

  default long opened() {
    return 0;
  }

  default long closed() {
    return 0;
  }

  default long requests() {
    return 0;
  }
}
