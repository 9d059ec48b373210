package io.acko.domain.server.info;

import java.util.List;
import java.util.stream.Collectors;

/** Info commands for a node's service addresses and for removing former peers. */
public final class PeerCommands {
  /** Where clients of the same network reach this server. */
  public static final Command<List<Endpoint>> SERVICE_CLEAR_STD =
      new Command<>("service-clear-std", Endpoint::readAll);

  /** Lets a node forget those that have left. */
  public static final Command<Acknowledgement> SERVICES_ALUMNI_RESET =
      new Command<>("services-alumni-reset", Texts::ok);

  private PeerCommands() {}

  /**
   * Lets a node forget heartbeat seeds. A node that lists others as its seeds comes back all the
   * same. One that is not among the seeds makes the answer an error, though the others are cleared.
   */
  public static Command<Acknowledgement> tipClear(List<Endpoint> seeds) {
    return new Command<>(
        "tip-clear:host-port-list="
            + seeds.stream().map(Endpoint::text).collect(Collectors.joining(",")),
        Texts::ok);
  }
}
