package io.acko.adapters.testkit.aerospike;

import io.acko.adapters.simulation.aerospike.conf.HostEnvironment;
import io.acko.adapters.simulation.aerospike.conf.ServerConf;
import io.acko.adapters.simulation.aerospike.server.ServerStartParameters;
import io.acko.adapters.simulation.aerospike.server.VolumeMounts;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The startup parameters of a simulated server.
 *
 * @param nodeId upper-case hexadecimal without leading zeros; the configuration can override it
 * @param build the Aerospike server version
 * @param mesh the name of a group of servers; servers with the same mesh and cluster name form a
 *     cluster
 * @param mounts the volumes for its files and devices
 * @param host the properties of its host
 */
public record ServerLaunchSettings(
    String nodeId,
    String build,
    InetSocketAddress address,
    String mesh,
    ServerConf conf,
    VolumeMounts mounts,
    HostEnvironment host) {

  /** The version of the real server whose measured behaviour the simulation reproduces. */
  public static final String MEASURED_BUILD = ServerStartParameters.MEASURED_BUILD;

  /** The default service port, which peer lists omit. */
  public static final int CONVENTIONAL_PORT = 3000;

  /** Creates the parameters for a healthy host, with storage named after the node id. */
  public ServerLaunchSettings(
      String nodeId, String build, InetSocketAddress address, String mesh, ServerConf conf) {
    this(
        nodeId,
        build,
        address,
        mesh,
        conf,
        VolumeMounts.all(mesh + "/" + nodeId),
        HostEnvironment.GOOD);
  }

  /** Converts these settings to the parameters with which the cluster model starts a server. */
  ServerStartParameters order() {
    String listening = address.getAddress().getHostAddress();
    return new ServerStartParameters(
        conf,
        nodeId,
        build,
        listening,
        address.getPort(),
        new TreeSet<>(List.of(listening)),
        mounts,
        host,
        Optional.of(mesh));
  }
}
