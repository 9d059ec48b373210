package io.acko.adapters.simulation.aerospike.server;

import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import java.util.List;

/** Observes what happens to the servers and their storage. Must not change the mesh. */
public interface MeshListener {
  /** Called when a server has loaded its data, before it joins a cluster. */
  default void started(Server server) {}

  /** Called just before a server is killed, while it still has its unflushed writes. */
  default void beforeKill(Server server) {}

  /** Called just before a server is cut off from its peers. */
  default void beforeCutOff(Server server) {}

  /** Called when a server is killed or cut off from its peers. */
  default void failed(Server server) {}

  /** Called with the data that a volume held, after it has been erased. */
  default void erased(String volume, List<NodeNamespace> data) {}

  /** Called when a server has stopped, for any reason. */
  default void stopped(Server server) {}

  /** Called when a network or DNS fault keeps a server from its peers. */
  default void isolated(Server server) {}

  /** Called when pods get late responses or none, until the given time in milliseconds. */
  default void disturbed(long until) {}

  /** Called when a server has made its cluster evict records. */
  default void evicted(Server server) {}

  /** Called at each check that finds a namespace of the server too full for writes. */
  default void full(Server server, StorageUsage usage) {}

  /** Called when a dynamic parameter has been set. */
  default void reconfigured(Server server, String parameter) {}
}
