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
 * What a server process was started with: its identity, its address and its configuration file.
 *
 * @param nodeId upper-case hexadecimal without leading zeros; one in the file goes before it
 * @param mesh who can meet whom: servers of one mesh and one cluster name form a cluster
 * @param mounts where its files and devices lie
 * @param host what it finds on its machine
 */
public record ServerProfile(
    String nodeId,
    String build,
    InetSocketAddress address,
    String mesh,
    ServerConf conf,
    VolumeMounts mounts,
    HostEnvironment host) {

  /** The build that was measured. */
  public static final String MEASURED_BUILD = ServerStartParameters.MEASURED_BUILD;

  /** The port that peer lists leave out. */
  public static final int CONVENTIONAL_PORT = 3000;

  /** A server on a machine that lacks nothing, whose storage goes by its node id. */
  public ServerProfile(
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
