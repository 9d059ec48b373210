package io.acko.domain.aerospike.info;

import java.util.List;
import java.util.stream.Collectors;

/** Info commands for a node's service addresses and for removing former peers. */
public final class PeerInfoCommands {
  /** Where clients of the same network reach this server. */
  public static final InfoCommand<List<HostAndPort>> SERVICE_CLEAR_STD =
      new InfoCommand<>("service-clear-std", HostAndPort::readAll);

  /** Lets a node forget those that have left. */
  public static final InfoCommand<OkResponse> SERVICES_ALUMNI_RESET =
      new InfoCommand<>("services-alumni-reset", InfoValueParser::ok);

  private PeerInfoCommands() {}

  /**
   * Lets a node forget heartbeat seeds. A node that lists others as its seeds comes back all the
   * same. One that is not among the seeds makes the answer an error, though the others are cleared.
   */
  public static InfoCommand<OkResponse> tipClear(List<HostAndPort> seeds) {
    return new InfoCommand<>(
        "tip-clear:host-port-list="
            + seeds.stream().map(HostAndPort::text).collect(Collectors.joining(",")),
        InfoValueParser::ok);
  }
}
