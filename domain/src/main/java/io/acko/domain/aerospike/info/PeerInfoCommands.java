package io.acko.domain.aerospike.info;

import java.util.List;
import java.util.stream.Collectors;

/** Info commands for a node's service addresses and for removing former peers. */
public final class PeerInfoCommands {
  /** The access addresses that the server advertises to clients. */
  public static final InfoCommand<List<HostAndPort>> SERVICE_CLEAR_STD =
      new InfoCommand<>("service-clear-std", HostAndPort::readAll);

  /** Clears the list of former cluster members. */
  public static final InfoCommand<OkResponse> SERVICES_ALUMNI_RESET =
      new InfoCommand<>("services-alumni-reset", InfoValueParser::ok);

  private PeerInfoCommands() {}

  /**
   * Returns the command that removes heartbeat seeds. A removed Aerospike node can still rejoin
   * through its own seeds. If one address is not a seed, the command fails but still removes the
   * others.
   */
  public static InfoCommand<OkResponse> tipClear(List<HostAndPort> seeds) {
    return new InfoCommand<>(
        "tip-clear:host-port-list="
            + seeds.stream().map(HostAndPort::text).collect(Collectors.joining(",")),
        InfoValueParser::ok);
  }
}
