package io.acko.domain.aerospike.info;

import io.acko.domain.aerospike.diff.SetConfigCommand;
import java.util.List;

/** What a running server can be told to do. Nothing of it survives a restart. */
public sealed interface AdminCommand {

  /**
   * One setting or log level gets another value ({@code set-config}, {@code log-set}). What is done
   * is not what was taken: servers say {@code ok} to some values that they take for 0.
   */
  record SetConfig(SetConfigCommand change) implements AdminCommand {}

  /**
   * Heartbeat seeds are forgotten ({@code tip-clear}), so that nobody looks for a node that has
   * left. Refused where one is not among the seeds; the others are forgotten all the same.
   */
  record TipClear(List<HostAndPort> seeds) implements AdminCommand {
    public TipClear {
      seeds = List.copyOf(seeds);
    }
  }

  /** Nodes that have left are forgotten ({@code services-alumni-reset}). */
  record AlumniReset() implements AdminCommand {}

  /**
   * The cluster rebalances under a new key ({@code recluster}). Only the principal does it; the
   * others refuse with {@link InfoErrorCode#NOT_PRINCIPAL}. Since nobody is sure who it is, all are
   * to be told.
   */
  record Recluster() implements AdminCommand {}

  /** The command that carries it. */
  default InfoCommand<OkResponse> command() {
    return switch (this) {
      case SetConfig(SetConfigCommand change) -> ConfigInfoCommands.change(change);
      case TipClear(List<HostAndPort> seeds) -> PeerInfoCommands.tipClear(seeds);
      case AlumniReset _ -> PeerInfoCommands.SERVICES_ALUMNI_RESET;
      case Recluster _ -> ClusterInfoCommands.RECLUSTER;
    };
  }
}
