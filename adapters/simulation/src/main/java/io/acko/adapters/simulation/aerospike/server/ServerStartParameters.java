package io.acko.adapters.simulation.aerospike.server;

import io.acko.adapters.simulation.aerospike.conf.HostEnvironment;
import io.acko.adapters.simulation.aerospike.conf.ServerConf;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Stream;

/**
 * The startup parameters of a server.
 *
 * @param hardwareId the node id, unless the configuration sets one
 * @param port the service port
 * @param names the host names and addresses by which seeds can refer to it
 * @param discoveryGroup a discovery group whose members find each other without seeds
 */
public record ServerStartParameters(
    ServerConf conf,
    String hardwareId,
    String build,
    String address,
    int port,
    SortedSet<String> names,
    VolumeMounts mounts,
    HostEnvironment host,
    Optional<String> discoveryGroup) {

  /** The server version that the model was measured on. */
  public static final String MEASURED_BUILD = "8.1.2.0";

  /** Returns whether a {@code host:port} seed refers to this server. */
  boolean matchesSeed(String seed) {
    int port = conf.heartbeatPort();
    return names.stream().anyMatch(name -> seed.equals(name + ":" + port));
  }

  /**
   * Returns the UID of the server's pod. The simulation uses that UID as the name of the volume
   * that holds all paths without a mount.
   */
  public String podUid() {
    return mounts.otherwise();
  }

  /** Returns the data files of all namespaces, with their shadows. Raw devices are left out. */
  public List<String> dataFiles() {
    return conf.namespaces().stream()
        .flatMap(namespace -> namespace.block("storage-engine").values("file").stream())
        .flatMap(fileAndShadow -> Stream.of(fileAndShadow.split(" ", -1)))
        .toList();
  }
}
